package dev.skew.alerts.history;

/** Where recorded history comes from. */
public sealed interface HistorySource permits HistorySource.Server, OpenMetricsDump {

  /** A server with the query API of Prometheus. */
  record Server(PrometheusClient client) implements HistorySource {}
}
