package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.draft.CauseSchedule.Timed;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Names the members that the faults of a chain take out of one cluster. Each command would
 * otherwise select its own, whether or not they are already down.
 */
final class LostMembers {

  private static final Set<String> LOSSES = Set.of("crash", "pause", "partition");
  private static final String NODES = "--nodes";

  private final Topology topology;
  private final Set<String> causes = new HashSet<>();
  private final Set<String> hit = new HashSet<>();

  /** The members that stay down until the impact ends. */
  private final Set<String> down = new HashSet<>();

  private LostMembers(Topology topology) {
    this.topology = topology;
  }

  static List<Timed> assign(List<Timed> chain, Topology topology) {
    List<String> clusters =
        chain.stream()
            .map(Timed::mechanism)
            .filter(LostMembers::isLoss)
            .map(Mechanism::component)
            .toList();
    LostMembers lost = new LostMembers(topology);
    List<Timed> assigned = new ArrayList<>();
    for (Timed link : chain) {
      boolean sharesCluster =
          isLoss(link.mechanism())
              && Collections.frequency(clusters, link.mechanism().component()) > 1;
      assigned.add(sharesCluster ? lost.take(link) : link);
    }
    return assigned;
  }

  private static boolean isLoss(Mechanism fault) {
    CommandWords words = fault.words();
    return LOSSES.contains(words.verb())
        && words.has(NODES)
        && !words.has("&&")
        && !words.has("--peers")
        && fault.every().isEmpty();
  }

  private Timed take(Timed link) {
    Mechanism fault = link.mechanism();
    List<String> victims = victims(fault);
    if (victims.isEmpty()) {
      return link;
    }
    causes.add(fault.name());
    hit.addAll(victims);
    if (link.length().isEmpty()) {
      down.addAll(victims);
    }
    return new Timed(fault.withFlag(NODES, String.join(",", victims)), link.lead(), link.length());
  }

  /**
   * Returns an empty list if the selection stays, as that of the leader or of a whole zone does.
   */
  private List<String> victims(Mechanism fault) {
    List<String> members = membersFromLast(fault.component());
    var amount = FaultGrammar.selector(fault.words().value(NODES).orElseThrow()).amount();
    if (amount instanceof NodeSelector.Named named) {
      boolean isRepeated = causes.contains(fault.name()) && down.containsAll(named.names());
      return isRepeated ? first(named.names().size(), members, hit) : named.names();
    }
    if (!(amount instanceof NodeSelector.Count count)) {
      return amount == NodeSelector.Group.FOLLOWER ? first(1, members, hit) : List.of();
    }
    if (count.number() <= members.size() / 2) {
      return first(count.number(), members, hit);
    }
    long missingForMajority = count.number() - members.stream().filter(down::contains).count();
    return first(Math.max(1, missingForMajority), members, down);
  }

  /** The first member of a database is its primary. */
  private List<String> membersFromLast(String component) {
    return topology.nodes().stream()
        .filter(node -> !node.spare() && node.id().kind().equals(component))
        .map(node -> node.id().name())
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  private static List<String> first(long count, List<String> members, Set<String> except) {
    return members.stream().filter(each -> !except.contains(each)).limit(count).toList();
  }
}
