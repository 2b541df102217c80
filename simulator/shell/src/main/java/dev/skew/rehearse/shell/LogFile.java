package dev.skew.rehearse.shell;

import dev.skew.observe.log.LogLine;

/** A file in which a server repeats its journal entries. */
public record LogFile(String path, Format format) {

  /** The layout of a line, without its line break. */
  @FunctionalInterface
  public interface Format {

    /** The line for a message that was written at a date on the server's clock. */
    String line(LogLine.Level level, long dateNanos, String message);
  }
}
