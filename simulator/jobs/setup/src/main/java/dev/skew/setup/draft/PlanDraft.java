package dev.skew.setup.draft;

import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.map.plan.TuningPlan;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.adopt.AlertGroup;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.PlannedScenario;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Drafts from rules alone: the scenario of their automatic plan, under the names they select. */
final class PlanDraft {

  private PlanDraft() {}

  /** The scenario with a fault for the most alerts of a group; empty if the plan has none. */
  static Optional<String> scenario(List<RuleGroup> rules, AlertGroup group, Notes notes) {
    Set<Rule> own = Collections.newSetFromMap(new IdentityHashMap<>());
    group.alerts().forEach(each -> own.add(each.rule()));
    List<RuleGroup> kept = rules.stream().map(each -> only(each, own)).toList();
    RuleSet ruleSet = RuleSet.of(kept, Routing.usual());
    TuningPlan plan =
        TuningPlan.of(
            ruleSet,
            Optional.empty(),
            MonitoringProfile.DEFAULT,
            Model.DEFAULT,
            /* adopts= */ true);
    List<List<PlannedFault>> aims = ruleSet.alerts().stream().map(plan::aimedAt).toList();
    Function<List<PlannedFault>, Long> alertsOf =
        faults -> aims.stream().filter(each -> !Collections.disjoint(each, faults)).count();
    Optional<PlannedScenario> best =
        plan.scenarios().stream()
            .filter(each -> !each.faults().isEmpty())
            .max(Comparator.comparing(each -> alertsOf.apply(each.faults())));
    if (best.isEmpty()) {
      return Optional.empty();
    }
    PlannedScenario chosen = best.get();
    plan.scenarios().stream()
        .filter(each -> !each.name().equals(chosen.name()))
        .forEach(
            each -> notes.omit("Other plans for these rules, which skew tune runs", each.name()));
    notes.assume(
        "Rules do not describe a topology, so this is that of the automatic plan " + chosen.name());
    plan.adoption()
        .plannedStack()
        .filter(each -> chosen.topology().contains("runtime: "))
        .ifPresent(
            each ->
                notes.assume(
                    "The runtime is %s, because of the metric %s; the workers and the pool are guesses"
                        .formatted(each.stack().runtime(), each.text())));
    PlannedFault fault =
        chosen.faults().stream()
            .max(
                Comparator.comparing((PlannedFault each) -> alertsOf.apply(List.of(each)))
                    .thenComparing(PlannedFault::hurtsUsers)
                    .thenComparing(PlannedFault::size)
                    .thenComparing(each -> -chosen.faults().indexOf(each)))
            .orElseThrow();
    return Optional.of(text(chosen.only(List.of(fault.name()))));
  }

  private static RuleGroup only(RuleGroup group, Set<Rule> alerts) {
    return group.only(each -> each instanceof Rule.Recording || alerts.contains(each));
  }

  private static String text(PlannedScenario planned) {
    boolean callsServices = planned.topology().contains("target: services");
    Object healthy =
        Entries.of(
            "measure", callsServices ? "request-success" : "write-availability",
            "comparator", "at-least",
            "value", "95%",
            "start", "20s",
            "end", Durations.format(planned.timing().warmUpMillis()));
    return new YamlWriter()
        .source(planned.text())
        .comment("Requests succeed until the fault. Add an entry such as { alert: NAME } for each")
        .comment("alert that it should fire.")
        .begin("expect")
        .source(YamlText.compactItems(List.of(healthy)))
        .end()
        .toString();
  }
}
