package dev.skew.rehearse.scenario;

import java.time.Duration;
import java.util.List;

/** A distribution of non-negative durations, in tc-netem's terms. */
public sealed interface Distribution {

  /** A fixed duration. */
  record Constant(Duration value) implements Distribution {}

  /**
   * A distribution around a mean.
   *
   * @param jitter the half-width for the uniform shape, otherwise the standard deviation
   */
  record Spread(Shape shape, Duration mean, Duration jitter) implements Distribution {}

  /** A uniform choice among samples. */
  record Empirical(List<Duration> samples) implements Distribution {

    public Empirical {
      samples = List.copyOf(samples);
    }
  }

  /** The type of a spread. */
  enum Shape implements Labelled.ByName {
    UNIFORM,
    NORMAL,
    PARETO,
    PARETONORMAL,
    LOGNORMAL
  }
}
