package dev.skew.rehearse.scenario;

import java.time.Duration;

/** Factories for the distributions in default settings. */
final class Distributions {

  private Distributions() {}

  static Distribution micros(long micros) {
    return new Distribution.Constant(Duration.ofNanos(micros * 1_000));
  }

  static Distribution lognormalMicros(long mean, long deviation) {
    return new Distribution.Spread(
        Distribution.Shape.LOGNORMAL,
        Duration.ofNanos(mean * 1_000),
        Duration.ofNanos(deviation * 1_000));
  }
}
