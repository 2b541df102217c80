package dev.skew.serve.cli.console;

import dev.skew.runs.input.RunOptions;
import dev.skew.world.fault.Quantities;
import java.time.Duration;

/** A virtual time given by the user, from the start of a run. */
public record Until(Duration sinceStart) {

  public long nanos() {
    return sinceStart.toNanos();
  }

  /** Rejects a time outside the scenario, naming the option in the error. */
  public void requireWithin(Duration duration, String option) {
    RunOptions.requireWithin(sinceStart, duration, option);
  }

  /** The option value. */
  @Override
  public String toString() {
    return Quantities.duration(sinceStart);
  }

  /** Reads {@code 90s} or {@code 1h30m}. */
  public static Until parse(String text) {
    return new Until(Quantities.duration(text));
  }
}
