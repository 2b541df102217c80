package dev.skew.world.fault;

import dev.skew.kernel.Reason;
import dev.skew.kernel.ReasonCode;
import dev.skew.kernel.text.Nearest;
import java.util.Collection;

/** Why a fault command was refused or a deploy stopped. */
enum Refusal implements ReasonCode {
  NO_DISK("{0} has no disk; only stateful services have one"),
  CLIENT_WITHOUT_HOST("{0} is a client; node faults apply only to servers"),
  NO_STORE("the topology has no quorum store"),
  UNKNOWN_NAME("unknown {0} \"{1}\"{2}"),
  NEAREST_NAME("; did you mean {0}?"),
  KNOWN_NAMES("; expected one of {0}"),
  NO_SERVICES("no services: the topology has no nodes of role service"),
  ALREADY_DEPLOYED("the selected nodes already run {0}"),
  NO_ROLLBACK("no previous version to roll back to"),
  NO_NEXT_RELEASE("no release is newer than {0}; available releases: {1}"),
  UNKNOWN_RELEASE("unknown release \"{0}\"; expected one of {1}"),
  MIX_NEEDS_TWO("a mixed deploy requires at least 2 store nodes, got 1"),
  MIX_LEAVES_NONE(
      "ratio {0} leaves none of the {1} store nodes on the old version; use"
          + " 1:{2} to keep one"),
  DEPLOY_NODE_DOWN("{0} is down; use --force to deploy anyway"),
  DEPLOY_NODE_NOT_READY("{0} did not become ready"),
  DEPLOY_STOPPED("stopped after step {0} of {1}: {2}"),
  NO_MYSQL("no MySQL servers: the topology has no nodes of role {0}"),
  NO_CLAIMANT("no member reports itself as leader"),
  NO_CONSENSUS_GROUP("no consensus group: the topology has no nodes of role {0}"),
  NOT_A_VOTER("{0} has role {1}; only members of the consensus group can vote twice"),
  NO_STORES_TO_LIE("Byzantine responses require nodes of role {0}; the topology has none"),
  NO_STORES_TO_QUARANTINE("quarantine requires nodes of role {0}; the topology has none"),
  NO_STORES_TO_DEPLOY("a deploy requires nodes of role {0}; the topology has none"),
  CANNOT_LIE("{0} has role {1}; only store nodes can send Byzantine responses"),
  CANNOT_QUARANTINE("{0} has role {1}; only store nodes can be quarantined"),
  CANNOT_REPLICATE("{0} has role {1}; replication commands apply only to MySQL servers"),
  NOT_A_MEMBER("{0} has role {1} and is not a member of the consensus group"),
  CANNOT_JOIN("{0} has role {1} and cannot join the consensus group"),
  NO_PEERS("all nodes are selected, which leaves no peers; select fewer nodes"),
  NO_LEADER("the cluster has no leader"),
  TOO_FEW_NODES("cannot select {0} nodes: found only {1}{2}"),
  REST_OUTSIDE_LINK("the selector \"rest\" is valid only for --peers"),
  NO_ELIGIBLE_NODES("the topology has no nodes that this command applies to"),
  NO_MATCHING_NODES("found no nodes{0}"),
  LEADER_DOES_NOT_MATCH("the leader {0} is not a node{1}"),
  NO_FOLLOWERS("the leader {0} has no followers{1}"),
  CANNOT_FORM_SIDE("cannot select {0} of the {1} {2} nodes{3} to form a {4}"),
  ROLE_FILTER(" of role {0}"),
  REGION_FILTER(" in region {0}"),
  NODE_FILTER("{0}{1}"),
  NOT_A_MINORITY("{0} of {1} {2} nodes is not a minority; select at most {3}"),
  NOT_A_MAJORITY("{0} of {1} {2} nodes is not a majority; select at least {3}");

  private final String template;

  Refusal(String template) {
    this.template = template;
  }

  /** An unknown name, with the nearest known one or a list of them. */
  static Reason unknown(String kind, String name, Collection<String> known) {
    Reason hint =
        Nearest.of(name, known)
            .map(NEAREST_NAME::with)
            .or(() -> Nearest.listing(known).map(KNOWN_NAMES::with))
            .orElse(Reason.NONE);
    return UNKNOWN_NAME.with(kind, name, hint);
  }

  @Override
  public String template() {
    return template;
  }
}
