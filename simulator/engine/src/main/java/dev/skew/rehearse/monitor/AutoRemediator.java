package dev.skew.rehearse.monitor;

import dev.skew.rehearse.scenario.AwaitedRules;
import dev.skew.rehearse.scenario.GeneratedIds;
import dev.skew.rehearse.scenario.Remedy;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.fault.nemesis.Nemesis;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs a scenario's auto-remediation actions when their alerts fire. Built-in alerts always use the
 * default profile, and others the scenario's team rules, so that the run does not depend on the
 * listener.
 */
public final class AutoRemediator {

  private static final String ID_PREFIX = GeneratedIds.REMEDY;

  private final Cluster cluster;
  private final Nemesis nemesis;
  private final Scenario scenario;
  private int actionCount;

  public AutoRemediator(RunRequest request, Cluster cluster, Nemesis nemesis) {
    this.cluster = cluster;
    this.nemesis = nemesis;
    this.scenario = request.scenario();
  }

  /** Whether an event comes from auto-remediation rather than from an operator. */
  public static boolean isRemediation(FaultEvent event) {
    return event.entry().startsWith(ID_PREFIX);
  }

  /** Subscribes to alerts, but only if the scenario has remediations. */
  public void attach(MonitoringPool pool) {
    List<Remedy> own = AwaitedRules.ownRemedies(scenario);
    List<Remedy> builtIn =
        scenario.remedies().stream().filter(each -> !own.contains(each)).toList();
    if (!builtIn.isEmpty()) {
      follow(pool.withDefaults(), builtIn);
    }
    if (!own.isEmpty() && !scenario.teamRules().isEmpty()) {
      Set<String> alerts = own.stream().map(Remedy::alert).collect(Collectors.toSet());
      follow(pool.separate(scenario.teamRules(), alerts), own);
    }
  }

  private void follow(Monitoring monitoring, List<Remedy> remedies) {
    AlertIncidents incidents = new AlertIncidents();
    monitoring.subscribe(
        transition -> {
          if (incidents.startsIncident(transition)) {
            String alert = transition.alertName();
            remedies.stream().filter(each -> each.alert().equals(alert)).forEach(this::schedule);
          }
        });
  }

  /** A result that fails the run for each remedy that could never act. */
  public static List<ExpectationResult> unknownAlerts(Scenario scenario) {
    return AwaitedRules.ownRemedies(scenario).stream()
        .map(Remedy::alert)
        .distinct()
        .flatMap(
            alert ->
                AwaitedRules.unknownAlert(scenario, alert)
                    .map(
                        reason ->
                            ExpectationResult.notTested(
                                "remedy for alert " + alert, reason, Report.Scope.EVERY_SEED))
                    .stream())
        .toList();
  }

  private void schedule(Remedy remedy) {
    String id = ID_PREFIX + actionCount++;
    long atNanos = cluster.queue().nowNanos() + remedy.after().toNanos();
    cluster.queue().schedule(atNanos, payload -> nemesis.inject(id, remedy.act()), null);
  }
}
