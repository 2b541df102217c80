package dev.skew.serve.sandbox;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.runs.report.AlertWarnings;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Parsed {@link MonitoringFiles}.
 *
 * @param routing empty unless the user gave one
 */
public record MonitoringSetup(
    MonitoringFiles files,
    RuleFile rules,
    Optional<Routing> routing,
    List<String> profileWarnings) {

  /** These rules with the default routing. */
  static MonitoringSetup of(List<RuleGroup> groups) {
    return new MonitoringSetup(
        MonitoringFiles.NONE,
        new RuleFile(MonitoringFiles.UNNAMED, groups),
        Optional.empty(),
        List.of());
  }

  public AlertingConfig alerting() {
    return new AlertingConfig(
        rules.groups(), rules.skipped(), routing, Set.copyOf(files.ignoredAlerts()));
  }

  /** A new monitoring system for a run. */
  public Monitoring monitoring(RunRequest request) {
    Monitoring monitoring = new Monitoring(request, rules.groups());
    Optional.ofNullable(files.missedScrape()).ifPresent(missed -> missed.applyTo(monitoring));
    return monitoring;
  }

  public MonitoringNotes notes() {
    List<String> notes = new ArrayList<>(rules.notes());
    if (alerting().alerts().isEmpty()) {
      notes.add(rules.name() + ": no alerting rules, so no alert can fire");
    }
    // Positions would refer to the copy without credentials.
    routing.ifPresent(
        given -> given.notes().forEach(note -> notes.add("routing: " + note.message())));
    notes.addAll(profileWarnings);
    return new MonitoringNotes(notes, rules.skipped());
  }

  /** A note for each of the team's alerts that reads series which a scenario does not have. */
  public List<String> untestableIn(Scenario scenario) {
    List<RuleGroup> builtIn = scenario.builtInRules();
    if (alerting().alerts().stream().allMatch(alert -> RuleSet.contains(builtIn, alert))) {
      return List.of();
    }
    Adoption asWritten = Adoption.onSystem(rules.groups(), List.of(), scenario, false);
    IdentityHashMap<Rule, String> reasons = new IdentityHashMap<>(); // never iterated
    asWritten.alerts().stream()
        .filter(each -> !each.coverage().isTestable() && !RuleSet.contains(builtIn, each.rule()))
        .forEach(each -> reasons.put(each.rule(), each.reason(rules.skipped())));
    return AlertWarnings.untested(alerting(), rule -> Optional.ofNullable(reasons.get(rule)));
  }
}
