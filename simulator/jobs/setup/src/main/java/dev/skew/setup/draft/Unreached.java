package dev.skew.setup.draft;

import dev.skew.kernel.Searches;
import dev.skew.kernel.text.Listing;
import dev.skew.rehearse.init.Notes;
import dev.skew.setup.question.Weights;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the nodes that no request or job reaches, and asks what uses them. */
final class Unreached {
  private Unreached() {}

  /**
   * Marks the nodes. A job that is only guessed does not vouch for what an unreached service also
   * uses, since the requests of that service would be the ones to suffer. Such a job is marked too,
   * until the user confirms it.
   *
   * @param order each node before those that it calls, starting with an ingress
   * @param origins the nodes at which requests, messages or jobs are known to start
   */
  static void mark(List<Node> order, Collection<Node> origins, Notes notes) {
    Set<Node> certain = usedBy(origins);
    List<Node> jobs = order.stream().filter(each -> each.isBackground).toList();
    Set<Node> scheduled = usedBy(jobs);
    Set<Node> unreached =
        usedBy(
            order.stream()
                .filter(each -> !certain.contains(each) && !scheduled.contains(each))
                .toList());
    unreached.removeAll(certain);
    List<Node> roots = new ArrayList<>(unreached);
    Set<Node> doubted =
        usedBy(
            jobs.stream()
                .filter(
                    each ->
                        !certain.contains(each)
                            && !Collections.disjoint(usedBy(List.of(each)), unreached))
                .toList());
    doubted.removeAll(certain);
    Stream.concat(unreached.stream(), doubted.stream()).forEach(each -> each.isReached = false);
    roots.removeIf(
        each -> unreached.stream().anyMatch(other -> usedDirectly(other).anyMatch(each::equals)));
    roots.sort(Comparator.comparing(Node::isAuxiliary).thenComparing(each -> -each.reach().size()));
    roots.forEach(each -> ask(each, order, notes));
  }

  private static Set<Node> usedBy(Collection<Node> starts) {
    return Searches.reachable(starts, Unreached::usedDirectly);
  }

  private static Stream<Node> usedDirectly(Node node) {
    return Stream.concat(
        node.calls().stream()
            .flatMap(each -> Stream.concat(Stream.of(each.to), Stream.ofNullable(each.cache))),
        node.usedSystems.stream());
  }

  private static void ask(Node node, List<Node> order, Notes notes) {
    Set<Node> used = usedBy(List.of(node));
    List<Node> callers =
        order.stream()
            .filter(each -> each.isReached && each.role() == Node.Role.APPLICATION)
            .filter(each -> !each.isAuxiliary() && !used.contains(each))
            .toList();
    List<String> behind =
        used.stream()
            .filter(each -> each != node && !each.isReached)
            .map(each -> each.ownName)
            .toList();
    String others =
        node.role() == Node.Role.APPLICATION
            ? ", --set %s=required, --set %s=job".formatted(order.get(0).pair(node), node.ownName)
            : "";
    notes.ask(
        Weights.UNREACHED,
        "No request or job reaches these, so their failures are not tested",
        "--set CALLER:%s=required%s, or --set %1$s=none".formatted(node.ownName, others),
        Decisions.unreached(node, order.get(0), callers),
        behind.isEmpty()
            ? node.ownName
            : "%s (with %s)".formatted(node.ownName, Listing.of(behind, 3)));
  }
}
