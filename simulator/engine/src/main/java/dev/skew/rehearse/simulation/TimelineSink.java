package dev.skew.rehearse.simulation;

/** Receives the lines of a report's timeline. */
@FunctionalInterface
public interface TimelineSink {
  void add(long atNanos, Report.Level level, String text);
}
