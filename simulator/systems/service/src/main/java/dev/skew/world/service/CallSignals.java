package dev.skew.world.service;

import dev.skew.world.application.Kind;
import dev.skew.world.meter.Signal;
import dev.skew.world.meter.Signals;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/** Records the attempts of an instance in the signals that its kind of component has. */
final class CallSignals {
  private CallSignals() {}

  /**
   * Records some requests of an attempt that ended in the same way.
   *
   * @param instance null for a data store
   */
  static void record(
      ServiceContext context,
      String peer,
      @Nullable NodeId instance,
      OutgoingCall call,
      Result result,
      long elapsedNanos,
      int count) {
    Signals signals = context.signals;
    Kind caller = context.application().kindOf(context.service().name());
    if (instance == null) {
      String operation = call.request.write() ? "write" : "read";
      String error = result.isResponse() && result.isFailure() ? "error" : error(result);
      signals.durations(Signal.QUERY_DURATION, peer, operation, error).observe(elapsedNanos, count);
    } else if (caller instanceof Kind.Ingress) {
      if (result.isResponse()) {
        signals.add(
            Signal.INGRESS_SERVER_RESPONSES, count, peer, instance.name(), result.codeText());
      }
    } else if (caller instanceof Kind.Plain) {
      // A cache miss is an answer like any other.
      boolean isMiss = call.envelope.purpose() == Envelope.Purpose.CACHE_LOOKUP;
      Result shown = isMiss && result.equals(Result.ABSENT) ? Result.OK : result;
      String status = shown.isResponse() ? shown.codeText() : "";
      signals
          .durations(Signal.CALL_DURATION, peer, status, error(shown))
          .observe(elapsedNanos, count);
    }
  }

  /** Records calls to a service without endpoints, whose address refuses connections. */
  static void recordRefused(ServiceContext context, String peer, int count) {
    if (context.application().kindOf(context.service().name()) instanceof Kind.Plain) {
      context
          .signals
          .durations(Signal.CALL_DURATION, peer, "", error(Result.UNREACHABLE))
          .observe(0, count);
    }
  }

  /** Records calls that have failed for good, with their last attempt at an instance. */
  static void recordFailure(
      ServiceContext context, String peer, NodeId instance, Result result, int count) {
    if (result.equals(Result.UNREACHABLE)
        && context.application().kindOf(context.service().name()) instanceof Kind.Ingress) {
      context.signals.add(Signal.INGRESS_SERVER_CONNECTION_ERRORS, count, peer, instance.name());
    }
  }

  private static String error(Result result) {
    if (result.isResponse()) {
      return "";
    }
    if (result.equals(Result.TIMEOUT)) {
      return "timeout";
    }
    return result.equals(Result.UNRESOLVED) ? "dns" : "connection";
  }
}
