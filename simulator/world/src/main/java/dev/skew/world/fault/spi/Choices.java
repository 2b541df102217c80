package dev.skew.world.fault.spi;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Reason;
import dev.skew.kernel.ReasonCode;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.FaultTargets.Member;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.NodeSelector.Group;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.SelectionRefusedException;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The node selections of one line, so that equal selectors in its commands select the same nodes.
 */
public final class Choices {

  private final FaultScope scope;
  private final RandomSource random;
  private final Map<NodeSelector, List<NodeId>> chosen = new HashMap<>();
  private final List<NodeSelector> leadersWithoutRole = new ArrayList<>();

  public Choices(FaultScope scope, RandomSource random) {
    this.scope = scope;
    this.random = random;
  }

  public FaultScope scope() {
    return scope;
  }

  /** The nodes of a command, as its declaration selects them. */
  public List<NodeId> of(FaultCommand command) {
    List<NodeId> nodes =
        FaultTypes.of(command.fault()).nodes(command.fault(), command.nodes(), this);
    NodeSelector.require(command.require(), nodes, scope.members());
    return nodes;
  }

  /** Selects among all members, once per line. */
  public List<NodeId> of(NodeSelector selector) {
    return chosen.computeIfAbsent(selector, absent -> among(scope.members(), selector));
  }

  public List<NodeId> among(List<Member> candidates, NodeSelector selector) {
    List<String> roles = candidates.stream().map(Member::role).distinct().toList();
    String role = selector.role() == null && roles.size() == 1 ? roles.get(0) : selector.role();
    if (role == null && isRelativeToLeader(selector)) {
      leadersWithoutRole.add(selector);
    }
    return selector.choose(candidates, role == null ? scope.leader() : scope.leader(role), random);
  }

  /** Selects among the eligible members, and rejects any other that is named. */
  public List<NodeId> only(
      List<Member> eligible, NodeSelector selector, Function<Member, Reason> refusal) {
    boolean named = selector.amount() instanceof NodeSelector.Named;
    String role = selector.role();
    boolean isShared =
        scope.sharesSelections() && role != null && eligible.equals(scope.withRole(role));
    List<NodeId> nodes =
        isShared ? of(selector) : among(named ? scope.members() : eligible, selector);
    for (Member member : scope.members()) {
      if (nodes.contains(member.id()) && !eligible.contains(member)) {
        throw new SelectionRefusedException(refusal.apply(member));
      }
    }
    return nodes;
  }

  /**
   * Selects among the members of a role.
   *
   * @param ifNone takes the role
   * @param ifOther takes the name and role of a named node that has another role
   */
  public List<NodeId> ofRole(
      String role, NodeSelector selector, ReasonCode ifNone, ReasonCode ifOther) {
    return only(require(role, ifNone), selector, other -> ifOther.with(other.id(), other.role()));
  }

  /** Selects among the members of a role, and refuses with generic messages. */
  public List<NodeId> ofRole(String role, NodeSelector selector) {
    return only(
        require(role, Refusal.NO_NODES_OF_ROLE),
        selector,
        other -> Refusal.WRONG_ROLE.with(other.id(), other.role(), role));
  }

  /** The members of a role; rejects the command if there are none. */
  public List<Member> require(String role, ReasonCode ifNone) {
    List<Member> members = scope.withRole(role);
    if (members.isEmpty()) {
      throw new SelectionRefusedException(ifNone.with(role));
    }
    return members;
  }

  /** Whether a selection can fail with one leader and succeed with another. */
  public static boolean dependsOnLeader(NodeSelector nodes) {
    return isRelativeToLeader(nodes) && nodes.region() != null;
  }

  private static boolean isRelativeToLeader(NodeSelector nodes) {
    return nodes.amount() == Group.LEADER
        || nodes.amount() == Group.FOLLOWER
        || nodes.amount() == Group.FOLLOWERS;
  }

  /** The selectors so far that needed a leader, of a role that neither they nor a command gave. */
  public List<NodeSelector> leadersWithoutRole() {
    return List.copyOf(leadersWithoutRole);
  }
}
