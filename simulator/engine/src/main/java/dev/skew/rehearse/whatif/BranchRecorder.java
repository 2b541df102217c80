package dev.skew.rehearse.whatif;

import dev.skew.kernel.TraceListener;
import dev.skew.observe.pager.Silence;
import dev.skew.rehearse.monitor.AlertAudit;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.RuleErrors;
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

/** Runs one branch of a fork and records the data to compare. */
final class BranchRecorder implements RunListener {

  /** More than occur at one virtual time; checkpoints detect later differences. */
  private static final int MAX_EVENTS = 10_000;

  private final RunRequest request;
  private final long firstChangeNanos;
  private final AlertingConfig alerting;
  private final List<Silence> silences;
  private final @Nullable Monitoring monitoring;
  private final Supplier<Consumer<Checkpoint>> progressFactory;
  private final List<Checkpoint> checkpoints = new ArrayList<>();
  private final ServedRequests served = new ServedRequests();
  private Consumer<Checkpoint> progress = checkpoint -> {};
  private TraceListener trace = (atNanos, event) -> {};
  private List<Onlooker> onlookers = List.of();
  private int events;
  private @Nullable Branch branch;

  /**
   * @param firstChangeNanos the time from which events are compared
   */
  BranchRecorder(
      RunRequest request,
      long firstChangeNanos,
      AlertingConfig alerting,
      List<Silence> silences,
      Supplier<Consumer<Checkpoint>> progressFactory) {
    this.request = request;
    this.firstChangeNanos = firstChangeNanos;
    this.monitoring = alerting.rules().isEmpty() ? null : new Monitoring(request, alerting.rules());
    this.alerting = alerting;
    this.silences = silences;
    this.progressFactory = progressFactory;
  }

  void run(SimulationRunner runner, TraceListener listener) {
    trace = listener;
    progress = progressFactory.get();
    if (monitoring == null) {
      Report report = runner.run(request, new Listeners(List.of(served, this)));
      branch = new Branch(report, AlertHistory.NONE, Optional.empty(), served);
      return;
    }
    RuleErrors errors = new RuleErrors(monitoring);
    onlookers = List.of(errors);
    Report report = runner.run(request, new Listeners(List.of(monitoring, alerting, served, this)));
    long endNanos = report.virtualNanos();
    branch =
        new Branch(
            report,
            monitoring.alerts(alerting.routingFor(request.scenario()), silences, endNanos),
            Optional.of(new AlertAudit(monitoring, alerting, errors, endNanos)),
            served);
  }

  Branch branch() {
    return Objects.requireNonNull(branch, "the branch has not run yet");
  }

  List<Checkpoint> checkpoints() {
    return checkpoints;
  }

  @Override
  public List<Onlooker> onlookers(Cluster cluster) {
    return onlookers;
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
          if (atNanos >= firstChangeNanos && events < MAX_EVENTS) {
            events++;
            trace.onTraceEvent(atNanos, event);
          }
        });
  }
}
