package dev.skew.world.service;

/** The clock with which a caller measures the latency of its callees. */
public enum LatencyClock {
  /** No measurement; instances are called round-robin. */
  NONE,
  /** The wall clock, which can be stepped or repeat a second. */
  WALL,
  /** The monotonic clock. */
  MONOTONIC
}
