package dev.skew.system.service;

import dev.skew.observe.exporter.MachineClock;
import dev.skew.observe.exporter.MetricGroup;
import dev.skew.observe.exporter.MetricWriter;
import dev.skew.observe.exporter.ProcessMetrics;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.world.application.Kind;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.service.CallCounters;
import dev.skew.world.service.CallCounters.Counter;
import dev.skew.world.service.CircuitBreaker;
import dev.skew.world.service.Dependency;
import dev.skew.world.service.ServiceGraph;
import java.util.HashMap;
import java.util.Map;

/**
 * Exports the metrics of a service instance whose names are fixed: those of its process and, for an
 * application server, of Envoy for its traffic and resilience4j (through Micrometer) for its
 * breakers.
 */
final class ServiceExporter implements Exporter {

  private static final MetricGroup BREAKER = new MetricGroup();

  static final Metric BREAKER_STATE =
      BREAKER.gauge(
          "resilience4j_circuitbreaker_state", "Circuit breaker state; 1 for the current state.");
  static final Metric BREAKER_RATE =
      BREAKER.gauge(
          "resilience4j_circuitbreaker_failure_rate",
          "Failure rate in percent; -1 until the minimum number of calls is reached.");
  static final Metric BREAKER_BUFFERED =
      BREAKER.gauge(
          "resilience4j_circuitbreaker_buffered_calls",
          "Number of calls in the sliding window, by outcome.");
  static final Metric BREAKER_CALLS =
      BREAKER.counter(
          "resilience4j_circuitbreaker_calls_seconds_count",
          "Total number of completed calls, by outcome.");
  static final Metric BREAKER_NOT_PERMITTED =
      BREAKER.counter(
          "resilience4j_circuitbreaker_not_permitted_calls_total",
          "Total number of calls rejected by the circuit breaker.");

  private static final String[] STATES = {
    "closed", "open", "half_open", "disabled", "forced_open", "metrics_only"
  };

  private final NodeHandle handle;
  private final ServiceGraph graph;
  private final ProcessMetrics process;
  private final MachineClock clock;
  private final Map<String, Callee> callees = new HashMap<>(); // never iterated

  /** The label sets of one callee's metrics. */
  private static final class Callee {

    final EnvoyClusterMetrics envoy;
    final Labels breaker;
    final Labels failed;
    final Labels successful;
    final Labels notPermitted;
    final Labels[] states = new Labels[STATES.length];

    Callee(String name) {
      envoy = new EnvoyClusterMetrics(name);
      breaker = Labels.of("name", name);
      failed = breaker.with("kind", "failed");
      successful = breaker.with("kind", "successful");
      notPermitted = breaker.with("kind", "not_permitted");
      for (int i = 0; i < STATES.length; i++) {
        states[i] = breaker.with("state", STATES[i]);
      }
    }
  }

  ServiceExporter(NodeHandle handle, MachineClock clock, ServiceGraph graph) {
    this.graph = graph;
    this.handle = handle;
    this.clock = clock;
    this.process = new ProcessMetrics(handle, clock);
  }

  @Override
  public void collect(MetricSink sink) {
    if (handle.process() instanceof ServiceServer server) {
      MetricWriter page = new MetricWriter(sink);
      process.collect(page);
      if (graph.application().kindOf(server.node().service()) instanceof Kind.Plain) {
        collectTraffic(page, server);
      }
    }
  }

  private void collectTraffic(MetricWriter page, ServiceServer server) {
    EnvoyListenerMetrics.collect(page, server);
    if (server.node().dependencies().isEmpty()) {
      return;
    }
    boolean needsProxy = EnvoyClusterMetrics.ALL.isNeededBy(page.sink());
    boolean needsBreaker = BREAKER.isNeededBy(page.sink());
    for (Dependency dependency : server.node().dependencies()) {
      String name = dependency.settings().name().to();
      Callee callee = callees.computeIfAbsent(name, Callee::new);
      // A data store has no instances in the graph, and its driver bypasses the proxy.
      if (needsProxy && !graph.instancesOf(name).isEmpty()) {
        callee.envoy.collect(page, dependency, server.connections(), clock.virtualNanos());
      }
      if (needsBreaker) {
        collectBreaker(page, callee, dependency);
      }
    }
  }

  private static void collectBreaker(MetricWriter page, Callee callee, Dependency dependency) {
    CircuitBreaker breaker = dependency.breaker();
    String state = state(breaker);
    for (int i = 0; i < STATES.length; i++) {
      page.flag(BREAKER_STATE, callee.states[i], STATES[i].equals(state));
    }
    double failureRatio = breaker.failureShare();
    page.value(BREAKER_RATE, callee.breaker, failureRatio < 0 ? -1 : 100 * failureRatio);
    page.count(BREAKER_BUFFERED, callee.failed, breaker.failed());
    page.count(BREAKER_BUFFERED, callee.successful, breaker.recorded() - breaker.failed());
    CallCounters counters = dependency.counters();
    page.count(BREAKER_CALLS, callee.failed, counters.get(Counter.FAILED));
    page.count(BREAKER_CALLS, callee.successful, counters.get(Counter.SUCCEEDED));
    page.count(BREAKER_NOT_PERMITTED, callee.notPermitted, counters.get(Counter.NOT_PERMITTED));
  }

  private static String state(CircuitBreaker breaker) {
    return switch (breaker.mode()) {
      case DISABLED -> "disabled";
      case FORCED_OPEN -> "forced_open";
      case AUTO -> breaker.state().label().replace('-', '_');
    };
  }
}
