package dev.skew.rehearse.whatif;

import dev.skew.kernel.TraceListener;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lives through one of two futures and keeps of it what is compared. */
final class Witness implements RunListener {

  /** More than happens at one instant; a difference that comes later is left to the checkpoints. */
  private static final int EVENTS_MAX = 10_000;

  private final RunRequest request;
  private final long partsNanos;
  private final AlertingConfig alerting;
  private final @Nullable Monitoring monitoring;
  private final Supplier<Consumer<Checkpoint>> watchers;
  private final List<Checkpoint> checkpoints = new ArrayList<>();
  private Consumer<Checkpoint> progress = checkpoint -> {};
  private TraceListener trace = (atNanos, event) -> {};
  private int events;
  private @Nullable Future future;

  /**
   * Will live through {@code request}.
   *
   * @param partsNanos from when on events are of interest
   */
  Witness(
      RunRequest request,
      long partsNanos,
      AlertingConfig alerting,
      Supplier<Consumer<Checkpoint>> watchers) {
    this.request = request;
    this.partsNanos = partsNanos;
    this.monitoring = alerting.rules().isEmpty() ? null : new Monitoring(request, alerting.rules());
    this.alerting = alerting;
    this.watchers = watchers;
  }

  void live(SimulationRunner runner, TraceListener listener) {
    trace = listener;
    progress = watchers.get();
    Report report =
        runner.run(request, monitoring == null ? this : new Listeners(List.of(this, alerting)));
    AlertHistory alerts =
        monitoring == null ? AlertHistory.NONE : monitoring.alerts(alerting, report.virtualNanos());
    future = new Future(report, alerts);
  }

  Future future() {
    return Objects.requireNonNull(future, "not lived through yet");
  }

  List<Checkpoint> checkpoints() {
    return checkpoints;
  }

  @Override
  public void onCheckpoint(Checkpoint checkpoint) {
    checkpoints.add(checkpoint);
    progress.accept(checkpoint);
  }

  @Override
  public Optional<TraceListener> traceListener() {
    return Optional.of(
        (atNanos, event) -> {
          if (atNanos >= partsNanos && events < EVENTS_MAX) {
            events++;
            trace.onTraceEvent(atNanos, event);
          }
        });
  }

  @Override
  public List<Onlooker> onlookers(Cluster cluster) {
    return monitoring == null ? List.of() : monitoring.onlookers(cluster);
  }

  @Override
  public List<RuleGroup> ruleGroups() {
    return monitoring == null ? List.of() : monitoring.ruleGroups();
  }
}
