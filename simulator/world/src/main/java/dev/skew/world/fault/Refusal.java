package dev.skew.world.fault;

import dev.skew.kernel.Reason;
import dev.skew.kernel.ReasonCode;
import dev.skew.kernel.text.Suggestions;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The reasons for rejecting a fault command. */
public enum Refusal implements ReasonCode {
  NO_DISK("{0} has no disk; only stateful services have one"),
  CLIENT_WITHOUT_HOST("{0} is a client; node faults apply only to servers"),
  UNKNOWN_NAME("unknown {0} \"{1}\"{2}"),
  NEAREST_NAME("; did you mean {0}?"),
  KNOWN_NAMES("; expected one of {0}"),
  NO_KNOWN_NAMES("; there is none"),
  NO_SERVICES("no services: the topology has no nodes of role service"),
  NOT_A_MEMBER("{0} has role {1} and is not a member of the consensus group"),
  CANNOT_JOIN("{0} has role {1} and cannot join the consensus group"),
  WRITES_ALREADY_FROZEN("writes{0} are already frozen"),
  WRITES_NOT_FROZEN("writes{0} are not frozen"),
  NO_NODES_OF_ROLE("the topology has no nodes of role {0}"),
  WRITE_TARGET(" to target {0}"),
  WRONG_ROLE("{0} has role {1}; this command applies only to nodes of role {2}"),
  NO_PEERS("all nodes are selected, which leaves no peers; select fewer nodes"),
  NO_LEADER("the cluster has no leader"),
  NOTHING_TO_END("no lasting fault has started with the ID \"{0}\""),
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
        Suggestions.closest(name, known)
            .map(NEAREST_NAME::with)
            .or(() -> Suggestions.listing(known).map(KNOWN_NAMES::with))
            .orElse(known.isEmpty() ? NO_KNOWN_NAMES.with() : Reason.NONE);
    return UNKNOWN_NAME.with(kind, name, hint);
  }

  /** Rejects an unknown name; an empty name or list accepts anything. */
  public static Optional<Reason> ifUnknown(String kind, String name, List<String> known) {
    return ifUnknown(kind, name, known, /* isComplete= */ false);
  }

  /**
   * Rejects an unknown name, given a list that can be empty in a valid scenario.
   *
   * @param isComplete whether an empty list rejects every name
   */
  public static Optional<Reason> ifUnknown(
      String kind, String name, List<String> known, boolean isComplete) {
    return name.isEmpty() || (known.isEmpty() && !isComplete) || known.contains(name)
        ? Optional.empty()
        : Optional.of(unknown(kind, name, known));
  }

  /** All are, except those that depend on the state of the run. */
  @Override
  public boolean isUnsupported() {
    return switch (this) {
      case WRITES_ALREADY_FROZEN, WRITES_NOT_FROZEN, NOTHING_TO_END -> false;
      case NO_LEADER, LEADER_DOES_NOT_MATCH, NO_FOLLOWERS -> false;
      // Some commands select among the nodes in a certain state. For the topology alone, a
      // selection is checked before the run.
      case TOO_FEW_NODES, NO_ELIGIBLE_NODES, NO_MATCHING_NODES, CANNOT_FORM_SIDE -> false;
      default -> true;
    };
  }

  @Override
  public String template() {
    return template;
  }
}
