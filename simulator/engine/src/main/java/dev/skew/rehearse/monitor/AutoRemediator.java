package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.AlertTransition;
import dev.skew.rehearse.scenario.Remedy;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.fault.nemesis.Nemesis;
import java.util.List;

/**
 * Runs a scenario's auto-remediation actions when their alerts fire. It always uses the model's
 * rules and the default profile, so that the run does not depend on the listener.
 */
public final class AutoRemediator {

  private static final String ID_PREFIX = "remedy-";

  private final Cluster cluster;
  private final Nemesis nemesis;
  private final List<Remedy> remedies;
  private final AlertIncidents incidents = new AlertIncidents();
  private int actionCount;

  public AutoRemediator(RunRequest request, Cluster cluster, Nemesis nemesis) {
    this.cluster = cluster;
    this.nemesis = nemesis;
    this.remedies = request.scenario().remedies();
  }

  /** Whether an event comes from auto-remediation rather than from an operator. */
  public static boolean isRemediation(FaultEvent event) {
    return event.entry().startsWith(ID_PREFIX);
  }

  /** Subscribes to alerts, but only if the scenario has remediations. */
  public void attach(MonitoringPool pool) {
    if (!remedies.isEmpty()) {
      pool.withDefaults().subscribe(this::onTransition);
    }
  }

  private void onTransition(AlertTransition transition) {
    if (incidents.startsIncident(transition)) {
      String alert = transition.alertName();
      remedies.stream().filter(remedy -> remedy.alert().equals(alert)).forEach(this::schedule);
    }
  }

  private void schedule(Remedy remedy) {
    String id = ID_PREFIX + actionCount++;
    long atNanos = cluster.queue().nowNanos() + remedy.after().toNanos();
    cluster.queue().schedule(atNanos, payload -> nemesis.inject(id, remedy.act()), null);
  }
}
