package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.AlertTransition;
import dev.skew.rehearse.scenario.Remedy;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.fault.nemesis.Nemesis;
import java.util.List;

/**
 * Carries out what a scenario lets follow its alerts. It always uses the model's rules and the
 * default profile, so that the history does not depend on the listener.
 */
public final class RemedyDesk {

  private static final String NAME = "remedy-";

  private final Cluster cluster;
  private final Nemesis nemesis;
  private final List<Remedy> remedies;
  private final Incidents incidents = new Incidents();
  private int acts;

  public RemedyDesk(RunRequest request, Cluster cluster, Nemesis nemesis) {
    this.cluster = cluster;
    this.nemesis = nemesis;
    this.remedies = request.scenario().remedies();
  }

  /** Whether it was a remedy that did something, and no operator. */
  public static boolean hasDone(FaultEvent event) {
    return event.entry().startsWith(NAME);
  }

  /** Nobody looks where no remedy waits for what is seen. */
  public void attach(MonitoringPool pool) {
    if (!remedies.isEmpty()) {
      pool.withDefaults().subscribe(this::onTransition);
    }
  }

  private void onTransition(AlertTransition transition) {
    if (incidents.beginsWith(transition)) {
      String alert = transition.alertName();
      remedies.stream().filter(remedy -> remedy.alert().equals(alert)).forEach(this::carryOut);
    }
  }

  private void carryOut(Remedy remedy) {
    String id = NAME + acts++;
    long atNanos = cluster.queue().nowNanos() + remedy.after().toNanos();
    cluster.queue().schedule(atNanos, payload -> nemesis.inject(id, remedy.act()), null);
  }
}
