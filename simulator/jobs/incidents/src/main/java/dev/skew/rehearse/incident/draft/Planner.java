package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.incident.Row;
import dev.skew.rehearse.incident.draft.Draft.Origin;
import dev.skew.rehearse.incident.draft.SystemTerms.Setting;
import dev.skew.rehearse.incident.impact.Cause;
import dev.skew.rehearse.incident.impact.Impact;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Combines a draft's inputs into a plan. */
final class Planner {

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
    DraftPlan plan = metrics == null ? fromRows() : fromMetrics(metrics);
    int before = rejected.size();
    for (DraftEntry entry : plan.entries()) {
      if (entry.row() >= 0
          && plan.decisions().get(entry.row()).origin() == Origin.SUGGESTED
          && plan.decisions().get(entry.row()).parts().size() == 1) {
        Schedule.downTarget(entry, plan.entries())
            .ifPresent(node -> reject(entry.row(), node + " is down at that time"));
      }
    }
    return rejected.size() == before ? plan : plan();
  }

  private DraftPlan fromRows() {
    rejectUnrelated();
    List<RowDecision> decisions = decisions(inputs.suggestions());
    ImpactPlanner impact = new ImpactPlanner(inputs, decisions);
    List<DraftEntry> entries = new ArrayList<>(impact.rowEntries());
    dropOrphanedEnds(decisions, entries);
    ImpactReplay replay = impact.replay();
    replay.entry().ifPresent(entries::add);
    DraftAssumptions assumptions =
        new DraftAssumptions(inputs)
            .addImpact(replay)
            .addRows(decisions, entries)
            .addRejected(rejected.keySet(), decisions);
    impact.showIn(decisions);
    IncidentWindow window = IncidentWindow.of(rows, entries, replay);
    DraftInventory inventory = impact.inventory();
    TeamScenario team = inputs.team();
    Optional<ApplicationText> application = impact.application(inventory);
    ClusterText cluster = new ClusterText(inventory, application, window.duration());
    ClusterText drill = new ClusterText(inventory, application, DrillText.NOMINAL_DURATION);
    return new DraftPlan(
        inputs.name(),
        inputs.timeline().start().orElse(null),
        rows,
        decisions,
        Schedule.shiftActions(entries, inputs.sooner()),
        setup(inventory),
        window,
        inventory,
        team == null ? cluster::write : team::write,
        team == null ? drill::write : team::write,
        replay,
        inputs.sooner().isZero() ? ImpactExpectations.of(replay, window, team == null) : List.of(),
        assumptions
            .add(team == null ? cluster.assumptions() : team.assumptions(window.duration()))
            .list());
  }

  /** Leaves out the suggestions that are far from the stated impact, or that the user declined. */
  private void rejectUnrelated() {
    Impact impact = inputs.impact();
    boolean isSymptomOnly =
        impact
            .cause()
            .filter(each -> each.isConfirmed() && each.value() == Cause.UNKNOWN)
            .isPresent();
    long from =
        impact.start().map(each -> each.value() - ImpactReplay.LEAD_NANOS).orElse(Long.MIN_VALUE);
    long to =
        impact.end().map(each -> each.value() + ImpactReplay.LEAD_NANOS).orElse(Long.MAX_VALUE);
    List<RowDecision> decisions = decisions(inputs.suggestions());
    for (DraftEntry entry : Schedule.alignedWith(impact, Schedule.entries(rows, decisions))) {
      boolean isOver = entry.end() != null || !Commands.canEnd(entry.command());
      boolean isOutside = entry.atNanos() > to || (isOver && entry.lastNanos() < from);
      if (decisions.get(entry.row()).origin() != Origin.SUGGESTED) {
        continue;
      }
      if (isSymptomOnly) {
        reject(entry.row(), "only the symptom is replayed");
      } else if (isOutside && impact.severity().isPresent()) {
        reject(entry.row(), "it is more than an hour outside the impact");
      }
    }
  }

  private DraftPlan fromMetrics(AlignedMetrics metrics) {
    MetricsMerge merge =
        new MetricsMerge(metrics, inputs.impact(), Schedule.entries(rows, inputs.suggestions()));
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
    TeamScenario team = inputs.team();
    DraftInventory recorded = metrics.inventory(inputs.inventory().hosts().keySet());
    DraftInventory inventory = team == null ? recorded : team.inventory(recorded);
    ImpactReplay replay = metrics.replay(inputs.impact(), !entries.isEmpty(), team);
    Consumer<YamlWriter> cluster = team == null ? metrics::writeCluster : team::write;
    return new DraftPlan(
        inputs.name(),
        metrics.start(),
        rows,
        decisions,
        Schedule.shiftActions(entries, inputs.sooner()),
        metrics.setup(window, inventory),
        window,
        inventory,
        cluster,
        team != null || metrics.hasServices()
            ? cluster
            : new ClusterText(inventory, Optional.empty(), DrillText.NOMINAL_DURATION)::write,
        replay,
        inputs.sooner().isZero() ? ImpactExpectations.of(replay, window, false) : List.of(),
        new DraftAssumptions(inputs)
            .addImpact(replay)
            .addRows(decisions, entries)
            .addRejected(rejected.keySet(), decisions)
            .add(recorded.assumptions())
            .add(team == null ? List.of() : metrics.standIns())
            .add(team == null ? List.of() : team.assumptions(window.duration()))
            .list());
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
}
