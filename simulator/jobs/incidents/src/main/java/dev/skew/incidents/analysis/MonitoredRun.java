package dev.skew.incidents.analysis;

import dev.skew.incidents.change.ReplayRouting;
import dev.skew.incidents.document.Documents;
import dev.skew.incidents.document.Incident;
import dev.skew.incidents.document.TimelineChange;
import dev.skew.map.replay.ReplayedFaults;
import dev.skew.rehearse.incident.ImpactRecorder;
import dev.skew.rehearse.incident.RecordedImpact;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.monitor.AlertAudit;
import dev.skew.rehearse.monitor.AlertDelivery;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.RuleErrors;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.StepRole;
import dev.skew.rehearse.scenario.Story;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.rehearse.whatif.ServedRequests;
import dev.skew.runs.report.RunOverview;
import dev.skew.runs.result.DisplayText;
import dev.skew.world.fault.TimelineEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A finished, monitored run. */
record MonitoredRun(
    Report report,
    Monitoring monitoring,
    RunOverview overview,
    AlertAudit audit,
    ImpactRecorder impact,
    ServedRequests served,
    RunRequest request) {

  /** Runs an incident with the built-in rules. */
  static MonitoredRun of(Incident incident, RunRequest request, SimulationRunner runner) {
    AlertingConfig rules = AlertingConfig.of(request.scenario().builtInRules());
    return of(incident.document().recorded(), request, rules, runner);
  }

  static MonitoredRun of(
      Optional<RecordedImpact> recorded,
      RunRequest request,
      AlertingConfig alerting,
      SimulationRunner runner) {
    ImpactRecorder impact = new ImpactRecorder(recorded, Draft.routineEntries(request.scenario()));
    Monitoring monitoring = new Monitoring(request, alerting.rules());
    RunOverview overview = RunOverview.reading(request, monitoring);
    RuleErrors errors = new RuleErrors(monitoring);
    RunListener errorWatch =
        new RunListener() {
          @Override
          public List<Onlooker> onlookers(Cluster cluster) {
            return List.of(errors);
          }
        };
    ServedRequests served = new ServedRequests();
    Report report =
        runner.run(
            request, new Listeners(List.of(monitoring, errorWatch, overview, impact, served)));
    AlertingConfig routed = ReplayRouting.routed(alerting, request.scenario());
    AlertAudit audit = new AlertAudit(monitoring, routed, errors, report.virtualNanos());
    return new MonitoredRun(report, monitoring, overview, audit, impact, served, request);
  }

  /** May simulate once more. */
  StoryCheck checkStory(SimulationRunner runner) {
    return StoryCheck.of(request, report, monitoring.ruleGroups(), runner);
  }

  /** How much later than at the earliest the step at an index happened; 0 if it did not. */
  long waitedNanos(int index) {
    Scenario scenario = request.scenario();
    Instant earliest = scenario.start().plus(scenario.story().earliestTimes().get(index));
    return report.steps().stream()
        .filter(each -> each.name().equals(scenario.story().nameAt(index)))
        .flatMap(each -> each.simulated().stream())
        .mapToLong(time -> Duration.between(earliest, time).toNanos())
        .sum();
  }

  /** The delivered pages that began at or after a time, in order. */
  List<AlertDelivery> pagesFrom(long nanos) {
    return audit.pages().stream()
        .filter(each -> each.notifiedMillis().isPresent())
        .filter(each -> nanosAt(each.episode().activeAtMillis()) >= nanos)
        .sorted(Comparator.comparingLong(each -> each.notifiedMillis().orElseThrow()))
        .toList();
  }

  double secondsTo(AlertDelivery page, long fromNanos) {
    return Documents.seconds(nanosAt(page.notifiedMillis().orElseThrow()) - fromNanos);
  }

  /** When the first fault of the run's scenario began, which a step that waits leaves open. */
  long faultNanos() {
    Story story = request.scenario().story();
    boolean anyWaits =
        story.positionsOfWaitingCommands().stream()
            .anyMatch(index -> story.steps().get(index).role() == StepRole.FAULT);
    long earliestNanos = TimelineChange.requireFault(request.scenario());
    return !anyWaits
        ? earliestNanos
        : report.steps().stream()
            .filter(each -> each.role() == StepRole.FAULT && !each.command().isEmpty())
            .flatMapToLong(each -> each.times().dueNanos().stream())
            .filter(nanos -> nanos >= earliestNanos)
            .min()
            .orElse(earliestNanos);
  }

  /** The faults of the run's scenario that it has reached, as the judge of tunings sees them. */
  ReplayedFaults faults(Scenario scenario) {
    List<TimelineEntry> entries = new ArrayList<>(scenario.timeline());
    Story story = scenario.story();
    for (int index : story.positionsOfWaitingCommands()) {
      if (hasHappened(story.nameAt(index))) {
        entries.add(story.steps().get(index).command().orElseThrow());
      }
    }
    entries.removeAll(Draft.routineEntries(scenario));
    return ReplayedFaults.of(monitoring, scenario.withTimeline(entries));
  }

  private boolean hasHappened(String step) {
    return report.steps().stream()
        .anyMatch(each -> each.name().equals(step) && each.simulated().isPresent());
  }

  /** Describes failed commands and an early stop. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    impact.failedCommands().forEach(each -> warnings.add("Command failed: " + each));
    if (report.virtualNanos() < overview.durationNanos()) {
      String last =
          report.violations().stream()
              .reduce((earlier, later) -> later)
              .map(it -> " (" + it.invariant() + "): " + it.detail())
              .orElse("");
      String at = DisplayText.shortClock(report.virtualNanos());
      warnings.add("The run stopped at " + at + " on an invariant violation" + last);
    }
    return warnings;
  }

  /** Converts a timestamp of the monitoring system to virtual time. */
  long nanosAt(long millis) {
    return (millis - monitoring.millisAt(0)) * 1_000_000;
  }
}
