package dev.skew.serve.cli.input;

import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.serve.cli.console.BadInputException;

/**
 * What queries read.
 *
 * @param firstMillis when the oldest sample was taken, since the epoch
 * @param lastMillis when the newest one was
 */
public record Telemetry(SeriesSource series, long firstMillis, long lastMillis) {

  /** Where telemetry comes from: a file, a recording that is lived through again. */
  @FunctionalInterface
  public interface Input {

    Telemetry open() throws BadInputException;
  }
}
