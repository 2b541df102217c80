package dev.skew.map.trial;

import dev.skew.kernel.SimTime;
import dev.skew.map.trial.TrialOutcome.FaultWindow;
import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.monitor.Packed;
import dev.skew.rehearse.monitor.RunTelemetry;
import dev.skew.world.sampling.UnresolvedLimit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The telemetry and ground truth of a trial, which do not depend on the thresholds of rules.
 *
 * @param simulatedUntilMillis the time from which it is computed
 */
record SimulatedRun(
    RunTelemetry telemetry,
    long nanos,
    long simulatedUntilMillis,
    List<FaultWindow> faultWindows,
    Optional<String> defect,
    RequestCounts requests,
    List<UnresolvedLimit> unresolved,
    Strains strains) {

  /** The resolution at which requests are counted. */
  static final long PERIOD_MILLIS = 10_000;

  /** Reads the result of {@link #toBytes}. Empty if that run was recorded for other metrics. */
  static Optional<SimulatedRun> read(byte[] bytes, TuningTrial trial, Predicate<String> demand) {
    Packed.In in = new Packed.In(bytes);
    return RunTelemetry.read(in, trial.request(), demand).map(telemetry -> read(in, telemetry));
  }

  private static SimulatedRun read(Packed.In in, RunTelemetry telemetry) {
    SimulatedRun run =
        new SimulatedRun(
            telemetry,
            in.number(),
            in.number(),
            in.list(() -> new FaultWindow(in.number(), in.number(), in.number())),
            in.optional(in::text),
            new RequestCounts(PERIOD_MILLIS),
            in.list(() -> new UnresolvedLimit(in.text(), in.number(), in.number())),
            Strains.read(in));
    for (long at = 0; at <= run.millis(); at += PERIOD_MILLIS) {
      run.requests.add(at, new RequestCounts.Count(in.number(), in.number(), in.number()));
    }
    return run;
  }

  byte[] toBytes() {
    Packed.Out out = new Packed.Out();
    telemetry.write(out);
    out.number(nanos).number(simulatedUntilMillis);
    out.list(
        faultWindows,
        each ->
            out.number(each.startMillis())
                .number(each.clearedMillis())
                .number(each.recoveredMillis()));
    out.optional(defect, out::text);
    out.list(
        unresolved,
        each -> out.text(each.resource()).number(each.firstNanos()).number(each.lastNanos()));
    strains.write(out);
    for (long at = 0; at <= millis(); at += PERIOD_MILLIS) {
      RequestCounts.Count count = requests.between(at, at + PERIOD_MILLIS);
      out.number(count.total()).number(count.failed()).number(count.slow());
    }
    return out.toBytes();
  }

  long millis() {
    return nanos / SimTime.MILLISECOND;
  }
}
