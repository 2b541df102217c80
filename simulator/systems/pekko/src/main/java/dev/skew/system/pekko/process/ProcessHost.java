package dev.skew.system.pekko.process;

/** The simulated machine, as the code inside a node reaches it. */
public interface ProcessHost {

  /** The machine's monotonic clock. */
  long monotonicNanos();

  /** The machine's wall clock, since the epoch. */
  long wallNanos();

  /** Asks for a step at a time of the monotonic clock, in place of any earlier request. */
  void wakeAt(long monotonicNanos);

  /** Receives a line of the application's log. */
  void log(LogRecord line);
}
