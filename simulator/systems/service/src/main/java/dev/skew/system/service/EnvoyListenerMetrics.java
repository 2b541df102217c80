package dev.skew.system.service;

import dev.skew.kernel.SimTime;
import dev.skew.observe.exporter.MetricGroup;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.world.service.ProxyCounters;
import dev.skew.world.service.ServiceCounters;
import dev.skew.world.service.ServiceNode;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Envoy's statistics of the server and of its one listener, which takes the instance's calls. */
final class EnvoyListenerMetrics {

  static final Metric LIVE =
      Metric.gauge(
          "envoy_server_live",
          "Whether the server is not draining; 1, because it exits without draining.");
  static final Metric UPTIME =
      Metric.gauge("envoy_server_uptime", "Seconds since the process started.");

  private static final MetricGroup TRAFFIC = new MetricGroup();

  static final Metric SERVER_CONNECTIONS =
      TRAFFIC.gauge("envoy_server_total_connections", "Number of open downstream connections.");

  static final Metric LISTENER_CONNECTIONS =
      TRAFFIC.counter(
          "envoy_listener_downstream_cx_total", "Total number of accepted connections.");
  static final Metric LISTENER_ACTIVE =
      TRAFFIC.gauge("envoy_listener_downstream_cx_active", "Number of open connections.");
  static final Metric LISTENER_DESTROYED =
      TRAFFIC.counter(
          "envoy_listener_downstream_cx_destroy", "Total number of connections that ended.");

  static final Metric CONNECTIONS =
      TRAFFIC.counter("envoy_http_downstream_cx_total", "Total number of accepted connections.");
  static final Metric CONNECTIONS_ACTIVE =
      TRAFFIC.gauge("envoy_http_downstream_cx_active", "Number of open connections.");
  static final Metric DESTROYED =
      TRAFFIC.counter(
          "envoy_http_downstream_cx_destroy", "Total number of connections that ended.");
  static final Metric RECEIVED =
      TRAFFIC.counter("envoy_http_downstream_cx_rx_bytes_total", "Total number of bytes received.");
  static final Metric SENT =
      TRAFFIC.counter("envoy_http_downstream_cx_tx_bytes_total", "Total number of bytes sent.");

  static final Metric REQUESTS =
      TRAFFIC.counter("envoy_http_downstream_rq_total", "Total number of requests received.");
  static final Metric ACTIVE =
      TRAFFIC.gauge("envoy_http_downstream_rq_active", "Number of requests in progress or queued.");
  static final Metric COMPLETED =
      TRAFFIC.counter("envoy_http_downstream_rq_completed", "Total number of responses.");
  static final Metric BY_CLASS =
      TRAFFIC.counter("envoy_http_downstream_rq_xx", "Total number of responses, by class.");
  static final Metric RESETS =
      TRAFFIC.counter(
          "envoy_http_downstream_rq_rx_reset",
          "Total number of requests that the caller canceled.");
  static final Metric TIME =
      TRAFFIC.histogram(
          "envoy_http_downstream_rq_time",
          "Time from request to response or cancellation in milliseconds.");

  private static final double[] BOUNDS_MILLIS = ProxyCounters.boundsMillis();
  private static final Labels LISTENER = Labels.of("envoy_listener_address", "0.0.0.0_8080");
  private static final Labels HTTP = Labels.of("envoy_http_conn_manager_prefix", "ingress_http");
  private static final List<Labels> CLASSES =
      Stream.of("2", "3", "4", "5")
          .map(digit -> HTTP.with("envoy_response_code_class", digit))
          .toList();

  private EnvoyListenerMetrics() {}

  static void collect(MetricWriter page, ServiceServer server) {
    page.flag(LIVE, true);
    page.count(UPTIME, server.uptimeNanos() / SimTime.SECOND);
    if (TRAFFIC.isNeededBy(page.sink())) {
      collectConnections(page, server.connections().downstream());
      collectRequests(page, server.node());
    }
  }

  private static void collectConnections(MetricWriter page, Connections.Pool pool) {
    page.count(SERVER_CONNECTIONS, pool.active());
    page.count(LISTENER_CONNECTIONS, LISTENER, pool.opened);
    page.count(LISTENER_ACTIVE, LISTENER, pool.active());
    page.count(LISTENER_DESTROYED, LISTENER, pool.closed());
    page.count(CONNECTIONS, HTTP, pool.opened);
    page.count(CONNECTIONS_ACTIVE, HTTP, pool.active());
    page.count(DESTROYED, HTTP, pool.closed());
    page.count(RECEIVED, HTTP, pool.receivedBytes);
    page.count(SENT, HTTP, pool.sentBytes);
  }

  private static void collectRequests(MetricWriter page, ServiceNode node) {
    ServiceCounters counters = node.counters();
    ProxyCounters proxy = counters.proxyCounters();
    long requests = counters.firstAttempts() + counters.retries() + counters.external();
    SortedMap<Integer, Long> byClass = ResponseCodes.byClass(proxy.responsesByCode());
    long completed = byClass.values().stream().mapToLong(each -> each).sum();
    page.count(REQUESTS, HTTP, requests);
    page.count(ACTIVE, HTTP, node.unanswered());
    page.count(COMPLETED, HTTP, completed);
    for (int digit = 2; digit <= 5; digit++) {
      if (digit == 2 || digit == 5 || byClass.containsKey(digit)) {
        page.count(BY_CLASS, CLASSES.get(digit - 2), byClass.getOrDefault(digit, 0L));
      }
    }
    page.count(RESETS, HTTP, proxy.resets());
    page.sink()
        .histogram(TIME, HTTP, BOUNDS_MILLIS, proxy.timeBuckets(), (double) proxy.totalMillis());
  }
}
