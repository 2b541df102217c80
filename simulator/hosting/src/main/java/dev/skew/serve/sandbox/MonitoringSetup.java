package dev.skew.serve.sandbox;

import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Parsed {@link MonitoringFiles}.
 *
 * @param routing empty unless the user gave one
 * @param remarks further notes, such as the warnings about the profile
 */
public record MonitoringSetup(
    MonitoringFiles files, RuleFile rules, Optional<Routing> routing, List<String> remarks) {

  /** These rules with the default routing. */
  static MonitoringSetup of(List<RuleGroup> groups) {
    return new MonitoringSetup(
        MonitoringFiles.NONE,
        new RuleFile(MonitoringFiles.UNNAMED, groups),
        Optional.empty(),
        List.of());
  }

  public MonitoringSetup withRemarks(List<String> others) {
    return new MonitoringSetup(
        files, rules, routing, Stream.concat(remarks.stream(), others.stream()).toList());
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
    notes.addAll(remarks);
    return new MonitoringNotes(notes, rules.skipped());
  }
}
