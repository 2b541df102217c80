package dev.skew.audit.change;

import dev.skew.audit.finding.AlertName;
import dev.skew.monitoring.evidence.Origin;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the files of rules that a change deletes as a whole. Deleting one rule among others is
 * deliberate, and so is a deletion that comes with new rules or with the end of a workload.
 */
record RemovedRules(Comparison comparison) {

  List<Loss> all() {
    Set<String> names =
        comparison.now().alerts().stream()
            .map(each -> each.name().name())
            .collect(Collectors.toSet());
    List<Answers.Alert> removed =
        comparison.alerts().removed().stream()
            .filter(each -> each.isWired().isPossible() && !names.contains(each.name().name()))
            .toList();
    Set<String> remainingFiles =
        comparison.before().alerts().stream()
            .filter(
                each ->
                    names.contains(each.name().name())
                        || comparison.alerts().successorOf(each).isPresent())
            .map(each -> each.name().origin().source())
            .collect(Collectors.toSet());
    boolean isReorganized =
        !comparison.alerts().added().isEmpty() || !comparison.workloads().removed().isEmpty();
    return removed.stream()
        .filter(
            each ->
                isUnread(each)
                    || (!isReorganized && !remainingFiles.contains(each.name().origin().source())))
        .map(this::loss)
        .toList();
  }

  private boolean isUnread(Answers.Alert removed) {
    String path = comparison.before().revision().pathOf(removed.name().origin());
    return comparison.now().wiring().unread().stream()
        .anyMatch(each -> comparison.now().revision().pathOf(each.origin()).equals(path));
  }

  private Loss loss(Answers.Alert removed) {
    AlertName earlier = removed.name();
    Origin place =
        comparison.now().revision().placeOf(earlier.origin(), comparison.before().revision());
    return new Loss(
        Loss.Kind.REGRESSION,
        isUnread(removed)
            ? "makes the rules of " + Loss.ALERTS + " unreadable"
            : "removes " + Loss.ALERTS + ", but no workload",
        earlier.name(),
        List.of(new AlertName(earlier.name(), place)),
        List.of(),
        List.of(),
        List.of(earlier.origin()),
        List.of());
  }
}
