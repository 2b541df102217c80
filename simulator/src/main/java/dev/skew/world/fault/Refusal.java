package dev.skew.world.fault;

import dev.skew.kernel.Reason;
import dev.skew.kernel.ReasonCode;
import dev.skew.kernel.text.Nearest;
import java.util.Collection;

/** Why a fault command was refused or a deploy stopped. */
enum Refusal implements ReasonCode {
  NO_DISK("{0} keeps nothing on disk; of services only stateful ones do"),
  CLIENT_WITHOUT_HOST("{0} is a client; node faults apply only to servers"),
  NO_STORE("there is no store"),
  UNKNOWN_NAME("there is no {0} {1}{2}"),
  NEAREST_NAME("; did you mean {0}?"),
  KNOWN_NAMES("; known are {0}"),
  NO_SERVICES("there are no services, the topology has no nodes of role service"),
  ALREADY_DEPLOYED("they have {0} already"),
  NO_ROLLBACK("there is nothing to roll back to"),
  NO_NEXT_RELEASE("there is no release after {0}, only {1}"),
  UNKNOWN_RELEASE("there is no release {0}, only {1}"),
  MIX_NEEDS_TWO("a mix needs two stores, there is one"),
  MIX_LEAVES_NONE("a ratio of {0} leaves none of {1} stores with its version; 1:{2} leaves one"),
  DEPLOY_NODE_DOWN("{0} is down; --force deploys nevertheless"),
  DEPLOY_NODE_NOT_READY("{0} has not come up"),
  DEPLOY_STOPPED("stopped after step {0} of {1}: {2}"),
  NO_MYSQL("there are no MySQL servers, the topology has no nodes of role {0}"),
  NO_CLAIMANT("no member believes that it leads"),
  NO_CONSENSUS_GROUP("there is no consensus group, the topology has no nodes of role {0}"),
  NOT_A_VOTER("{0} is a {1}, only members of the consensus group can lie about votes"),
  NO_STORES_TO_LIE("there are no nodes of role {0}, which alone can lie"),
  NO_STORES_TO_QUARANTINE("there are no nodes of role {0}, which alone can be in quarantine"),
  NO_STORES_TO_DEPLOY("there are no nodes of role {0}, which deploys are for"),
  CANNOT_LIE("{0} is a {1}, only stores can lie"),
  CANNOT_QUARANTINE("{0} is a {1}, only stores can be in quarantine"),
  CANNOT_REPLICATE("{0} is a {1}, only MySQL servers replicate"),
  NOT_A_MEMBER("{0} is a {1} and no member of the consensus group"),
  CANNOT_JOIN("{0} is a {1} and can be no member"),
  NO_PEERS("every node is chosen, there is nobody at the other end of a link"),
  NO_LEADER("the cluster has no leader"),
  TOO_FEW_NODES("{0} nodes are wanted, there are {1}{2}"),
  REST_OUTSIDE_LINK("rest is for the other end of links only"),
  NO_ELIGIBLE_NODES("there is no node here of the kind that this is for"),
  NO_MATCHING_NODES("there are no nodes{0}"),
  LEADER_DOES_NOT_MATCH("the leader {0} is none{1}"),
  NO_FOLLOWERS("the leader {0} has no followers{1}"),
  CANNOT_FORM_SIDE("{0} of the {1} {2} nodes{3} cannot be taken to make a {4}"),
  ROLE_FILTER(" of role {0}"),
  REGION_FILTER(" in region {0}"),
  NODE_FILTER("{0}{1}"),
  NOT_A_MINORITY("{0} of {1} {2} nodes are no minority; at most {3} would be one"),
  NOT_A_MAJORITY("{0} of {1} {2} nodes are no majority; at least {3} would be one");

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
