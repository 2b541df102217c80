package dev.skew.rehearse.incident.draft;

import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.draft.Draft.Origin;
import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Combines a draft's inputs into a plan. */
final class Planner {

  private static final int MAX_LISTED = 10;

  private final DraftInputs inputs;
  private final List<Row> rows;

  /** By row, why the scenario cannot run its command. */
  private final SortedMap<Integer, String> rejected = new TreeMap<>();

  Planner(DraftInputs inputs) {
    this.inputs = inputs;
    this.rows = inputs.timeline().rows();
  }

  /** Makes a row an annotation in later plans. */
  void reject(int row, String reason) {
    rejected.put(row, reason);
  }

  DraftPlan plan() {
    AlignedMetrics metrics = inputs.metrics();
    return metrics == null ? fromRows() : fromMetrics(metrics);
  }

  private DraftPlan fromRows() {
    List<RowDecision> decisions = decisions(inputs.suggestions());
    List<DraftEntry> entries = Schedule.entries(rows, decisions);
    dropOrphanedEnds(decisions, entries);
    IncidentWindow window = IncidentWindow.of(rows, entries);
    DraftInventory inventory =
        inputs.inventory().including(entries.stream().map(DraftEntry::command).toList());
    ClusterText cluster = new ClusterText(inventory, window.duration());
    return new DraftPlan(
        inputs.name(),
        inputs.timeline().start().orElse(null),
        rows,
        decisions,
        Schedule.shiftActions(entries, inputs.sooner()),
        setup(inventory),
        window,
        inventory,
        cluster::write,
        assumptions(cluster.assumptions(), decisions, entries, window));
  }

  private DraftPlan fromMetrics(AlignedMetrics metrics) {
    MetricsMerge merge = new MetricsMerge(metrics, Schedule.entries(rows, inputs.suggestions()));
    List<RowDecision> revised = new ArrayList<>(inputs.suggestions());
    for (int row = 0; row < rows.size(); row++) {
      revised.set(row, merge.revise(revised.get(row), row, rows.get(row).offsetNanos()));
    }
    Schedule.entries(rows, decisions(revised)).stream()
        .filter(
            entry ->
                !metrics.isNear(entry.atNanos())
                    && revised.get(entry.row()).origin() != Origin.METRICS)
        .forEach(entry -> reject(entry.row(), "it is more than an hour outside the metrics"));
    List<RowDecision> decisions = decisions(revised);
    List<DraftEntry> stated = Schedule.entries(rows, decisions);
    dropOrphanedEnds(decisions, stated);
    List<DraftEntry> entries = merge.apply(stated, Schedule.entries(rows, revised));
    IncidentWindow window = metrics.window(entries);
    DraftInventory inventory = metrics.inventory(inputs.inventory().hosts().keySet());
    return new DraftPlan(
        inputs.name(),
        metrics.start(),
        rows,
        decisions,
        Schedule.shiftActions(entries, inputs.sooner()),
        metrics.setup(window),
        window,
        inventory,
        metrics::writeCluster,
        assumptions(inventory.assumptions(), decisions, entries, window));
  }

  /**
   * The suggestions with the user's changes, and with rejected commands turned into annotations.
   */
  private List<RowDecision> decisions(List<RowDecision> suggestions) {
    List<RowDecision> decisions = new ArrayList<>(suggestions);
    inputs.overrides().forEach(decisions::set);
    for (int row : rejected.keySet()) {
      String reason =
          "cannot run `%s`: %s".formatted(decisions.get(row).command(), rejected.get(row));
      decisions.set(row, RowDecision.annotation(reason));
    }
    return decisions;
  }

  /** A suggested recovery disappears with its fault. */
  private static void dropOrphanedEnds(List<RowDecision> decisions, List<DraftEntry> entries) {
    Set<String> ended =
        entries.stream()
            .filter(entry -> entry.end() != null)
            .map(DraftEntry::id)
            .collect(Collectors.toSet());
    decisions.replaceAll(
        decision ->
            decision.origin() == Origin.SUGGESTED
                    && decision.parts().size() == 1
                    && Commands.isEnd(decision.command())
                    && Collections.disjoint(ended, Commands.ended(decision.command()))
                ? RowDecision.annotation(Suggester.NOTHING_TO_END)
                : decision);
  }

  private static List<DraftPlan.Setup> setup(DraftInventory inventory) {
    String leader = inventory.leader();
    if (leader.isEmpty()) {
      return List.of();
    }
    String command = SystemTerms.of(DraftInventory.groupOf(leader)).text(Setting.LEADER);
    String reason = "the rows call this member the leader";
    return List.of(new DraftPlan.Setup(Duration.ofSeconds(110), command + " " + leader, reason));
  }

  /** The draft's assumptions and the gaps in the rows. */
  private List<String> assumptions(
      List<String> clusterAssumptions,
      List<RowDecision> decisions,
      List<DraftEntry> entries,
      IncidentWindow window) {
    List<String> gaps = new ArrayList<>(clusterAssumptions);
    List<DraftEntry> faults = entries.stream().filter(entry -> !entry.part().isAction()).toList();
    if (faults.isEmpty()) {
      gaps.add(
          "No fault was recognized, so the run is healthy. Add faults to the timeline (docs/faults.md).");
    }
    List<String> endless =
        faults.stream()
            .filter(entry -> entry.end() == null && Commands.canEnd(entry.command()))
            .map(DraftEntry::id)
            .limit(MAX_LISTED)
            .toList();
    if (!endless.isEmpty()) {
      gaps.add(
          "These faults last to the end of the run, because no row ends them: "
              + String.join(", ", endless)
              + ".");
    }
    long outside = rows.stream().filter(row -> !window.contains(row.offsetNanos())).count();
    if (outside > 0) {
      gaps.add(
          "Rows outside the run, which covers %s: %d."
              .formatted(
                  inputs.metrics() == null ? "a week from the first command" : "the metrics",
                  outside));
    }
    if (!inputs.sooner().isZero()) {
      gaps.add(
          "Operator actions are up to "
              + Quantities.duration(inputs.sooner())
              + " earlier than in the rows.");
    }
    rejected.keySet().stream()
        .limit(MAX_LISTED)
        .forEach(row -> gaps.add("Row %d: %s.".formatted(row + 1, decisions.get(row).reason())));
    if (decisions.stream()
        .anyMatch(decision -> decision.reason().equals(Suggester.LIMIT_REACHED))) {
      gaps.add("Later rows are annotations, because " + Suggester.LIMIT_REACHED + ".");
    }
    return List.copyOf(gaps);
  }
}
