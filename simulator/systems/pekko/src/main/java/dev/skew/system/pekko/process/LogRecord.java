package dev.skew.system.pekko.process;

/**
 * A line that Pekko or the application has logged.
 *
 * @param logger usually the name of a class
 */
public record LogRecord(Level level, String logger, String message) {

  /** The levels that are kept. */
  public enum Level {
    INFO,
    WARN,
    ERROR
  }
}
