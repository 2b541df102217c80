package dev.skew.rehearse.incident.metrics;

import java.util.LinkedHashMap;
import java.util.Map;

/** Requests per second, by the name of the operation in a workload mix. */
public final class RequestRates {
  final String source;
  final Map<String, Double> byOperation = new LinkedHashMap<>();

  /** Starts rates that come from a metric. If no server has it, a rate of writes is assumed. */
  public RequestRates(String source) {
    this.source = source;
  }

  public RequestRates add(String operation, double rate) {
    byOperation.put(operation, rate);
    return this;
  }
}
