package dev.skew.observe.promql;

/** The Prometheus version whose semantics apply. */
public enum Mode {
  /** Prometheus 2.42: closed windows, naive sums. */
  V2,
  /** Prometheus 3: left-open windows, compensated sums, numbers as durations. */
  V3;

  boolean isLeftOpen() {
    return this == V3;
  }
}
