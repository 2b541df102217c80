package dev.skew.observe.dashboard;

/** The unit of a figure; values are in the base unit, and the renderer formats them. */
public enum Unit {
  /** A count: 13. */
  COUNT,
  /** A fraction from 0 to 1: 0.3 %. */
  SHARE,
  SECONDS,
  /** Seconds that may be negative: +23 ms. */
  OFFSET_SECONDS,
  PER_SECOND,
  /** A multiplier: 3.1x. */
  FACTOR,
  /** Seconds per second: 50 ppm. */
  RATE
}
