package dev.skew.rehearse.incident.sheet;

/** What a series of a service measures. */
public enum Quantity {
  ERRORS("error ratio", 0),
  FAILURES("failed requests", 0),
  LATENCY("latency", 0),
  P50("p50 latency", 0.5),
  P75("p75 latency", 0.75),
  P90("p90 latency", 0.9),
  P95("p95 latency", 0.95),
  P99("p99 latency", 0.99),
  P999("p99.9 latency", 0.999),
  TRAFFIC("traffic", 0),
  CPU("CPU", 0),
  MEMORY("memory", 0);

  private final String label;
  private final double rank;

  Quantity(String label, double rank) {
    this.label = label;
    this.rank = rank;
  }

  public String label() {
    return label;
  }

  /** The rank of a percentile, from 0 to 1; 0 for any other quantity. */
  public double rank() {
    return rank;
  }

  public boolean isLatency() {
    return this == LATENCY || rank > 0;
  }

  public boolean isError() {
    return this == ERRORS || this == FAILURES;
  }

  public boolean isResource() {
    return this == CPU || this == MEMORY;
  }
}
