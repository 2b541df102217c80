package dev.skew.serve.http.jaeger;

import dev.skew.kernel.SimTime;
import dev.skew.observe.trace.RequestTrace;
import dev.skew.observe.trace.TraceSpan;
import dev.skew.serve.sandbox.SandboxRun;
import java.util.List;

/**
 * A trace as Jaeger and OTLP present it. It is moved as a whole to the wall time at which its
 * request ended, so that durations and clock skew stay as they are.
 */
record WallTrace(String id, List<TraceSpan> spans, long shiftNanos) {

  static WallTrace of(RequestTrace trace, SandboxRun run) {
    long endMillis = run.monitoring().millisAt(trace.root().span().endNanos());
    return new WallTrace(
        trace.id(), trace.spans(), (run.wallMillisOf(endMillis) - endMillis) * SimTime.MILLISECOND);
  }

  long startMicros(TraceSpan span) {
    return Math.floorDiv(startNanos(span), 1_000);
  }

  long startNanos(TraceSpan span) {
    return span.span().startWallNanos() + shiftNanos;
  }

  long endNanos(TraceSpan span) {
    return startNanos(span) + span.span().durationNanos();
  }
}
