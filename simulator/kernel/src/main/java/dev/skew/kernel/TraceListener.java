package dev.skew.kernel;

/** Receives trace events. A listener must not affect the simulation. */
@FunctionalInterface
public interface TraceListener {

  void onTraceEvent(long atNanos, TraceEvent event);
}
