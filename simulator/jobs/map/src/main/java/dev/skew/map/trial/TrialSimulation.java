package dev.skew.map.trial;

import dev.skew.kernel.SimTime;
import dev.skew.map.trial.TrialOutcome.FaultWindow;
import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.meter.RequestCounts.Count;
import dev.skew.rehearse.monitor.Calibration;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.RunTelemetry;
import dev.skew.rehearse.monitor.SteadyTelemetry;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.world.sampling.UnresolvedLimit;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** Simulates one trial, or as much of it as its {@link Shortcut} requires. */
final class TrialSimulation {

  private final TuningTrial part;
  private final long skippedMillis;

  /** The requests that fill the skipped warm-up, by period. */
  private final List<Count> healthy;

  private final Monitoring monitoring;
  private final RunTelemetry.Recorder recorder;
  private final TrialListener listener;

  /**
   * A finished simulation.
   *
   * @param continuedFor if it ended early, gives the same run for a trial of a longer duration
   */
  record Finished(SimulatedRun run, Optional<Function<Duration, SimulatedRun>> continuedFor) {}

  private TrialSimulation(
      TuningTrial part, long skippedMillis, List<Count> healthy, Predicate<String> demand) {
    this.part = part;
    this.skippedMillis = skippedMillis;
    this.healthy = healthy;
    this.monitoring = part.monitoring();
    this.recorder = new RunTelemetry.Recorder(part.request(), monitoring, demand);
    this.listener = new TrialListener(part, monitoring);
  }

  /**
   * A system that keeps changing even without a fault has no history that could replace its
   * warm-up, so it gets no shortcut.
   *
   * @param demand selects the metrics to keep
   */
  static Finished run(
      TuningTrial trial, Predicate<String> demand, SharedInputs shared, SimulationRunner runner) {
    if (trial.shortcut().isPresent()) {
      Shortcut shortcut = trial.shortcut().get();
      TuningTrial part = shortcut.applyTo(trial);
      Calibration calibration = Calibration.of(part.scenario(), part.seed(), runner);
      if (calibration.isSteady()) {
        TrialSimulation simulation =
            new TrialSimulation(
                part, shortcut.skippedMillis(), calibration.requestsBySlot(), demand);
        simulation.recorder.restrictHistory();
        return shortcut.end().isPresent()
            ? simulation.untilSteady(
                shortcut, calibration, shared.scrapeMillisByJob(trial.scenario()), runner)
            : simulation.toEnd(runner);
      }
    }
    return new TrialSimulation(trial, 0, List.of(), demand).toEnd(runner);
  }

  private Finished toEnd(SimulationRunner runner) {
    if (part.variant().isPresent()) { // nothing reads the recovery of a rerun
      listener.expectFaultUntil(part.scenario().duration().toMillis());
    }
    return new Finished(
        asSimulated(runner.run(part.simulatedRequest(), listener).virtualNanos()),
        Optional.empty());
  }

  private Finished untilSteady(
      Shortcut shortcut,
      Calibration calibration,
      Map<String, Long> scrapeMillisByJob,
      SimulationRunner runner) {
    long jobCycleMillis = shortcut.end().orElseThrow().jobCycleMillis();
    SteadyEnd end =
        new SteadyEnd(
            part,
            shortcut,
            new SteadyRequests(
                listener.requests(), healthy.stream().reduce(new Count(0, 0, 0), Count::plus)),
            listener::awaitsJob,
            () ->
                new SteadyTelemetry(
                    monitoring, calibration, recorder.isRead(), scrapeMillisByJob, jobCycleMillis));
    listener.expectFaultUntil(end.latestMillis());

    long nanos =
        runner.run(part.simulatedRequest(), new Listeners(List.of(listener, end))).virtualNanos();
    if (!end.hasEndedRun()) {
      return new Finished(asSimulated(nanos), Optional.empty());
    }
    return new Finished(
        continued(end, nanos, part.scenario().duration()),
        Optional.of(longer -> continued(end, nanos, longer.minusMillis(skippedMillis))));
  }

  private SimulatedRun asSimulated(long nanos) {
    Optional<String> defect =
        nanos >= part.scenario().duration().toNanos()
            ? part.event().flatMap(each -> listener.defect(each, nanos))
            : part.event().map(each -> "an invariant was violated");
    long millis = nanos / SimTime.MILLISECOND;
    return new SimulatedRun(
        recorder.finish(skippedMillis, RunTelemetry.Continuation.NONE),
        nanos + skippedNanos(),
        millis + skippedMillis,
        listener.faultWindows().stream().map(each -> each.later(skippedMillis)).toList(),
        defect,
        afterWarmUp(listener.requests(), millis),
        unresolvedLimits(),
        listener.strains());
  }

  /** A recovery cannot be computed, so the series of a fault end with it. */
  private SimulatedRun continued(SteadyEnd end, long nanos, Duration duration) {
    long untilMillis = duration.toMillis() - part.recoveryMillis();
    return new SimulatedRun(
        recorder.finish(skippedMillis, end.seriesUntil(untilMillis)),
        duration.toNanos() + skippedNanos(),
        nanos / SimTime.MILLISECOND + skippedMillis,
        listener.faultWindows().stream()
            .map(
                each ->
                    new FaultWindow(each.startMillis(), untilMillis, Long.MAX_VALUE)
                        .later(skippedMillis))
            .toList(),
        part.event().flatMap(each -> listener.defect(each, nanos)),
        afterWarmUp(end.requestsUntil(untilMillis), untilMillis),
        unresolvedLimits(),
        listener.strains());
  }

  /**
   * Puts healthy requests before those of the simulation, and in the place of those of its start.
   */
  private RequestCounts afterWarmUp(RequestCounts simulated, long millis) {
    if (skippedMillis == 0) {
      return simulated;
    }
    long period = SimulatedRun.PERIOD_MILLIS;
    RequestCounts all = new RequestCounts(period);
    for (long at = 0; at <= skippedMillis + millis; at += period) {
      long own = at - skippedMillis;
      boolean isStarting = own < Calibration.LATEST_START.toMillis();
      all.add(
          at,
          isStarting
              ? healthy.get((int) (at / period % healthy.size()))
              : simulated.between(own, own + period));
    }
    return all;
  }

  private List<UnresolvedLimit> unresolvedLimits() {
    return listener.unresolvedLimits().stream()
        .map(
            each ->
                new UnresolvedLimit(
                    each.resource(),
                    each.firstNanos() + skippedNanos(),
                    each.lastNanos() + skippedNanos()))
        .toList();
  }

  private long skippedNanos() {
    return skippedMillis * SimTime.MILLISECOND;
  }
}
