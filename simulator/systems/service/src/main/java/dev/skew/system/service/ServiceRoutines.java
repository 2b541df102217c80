package dev.skew.system.service;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.tune.CatalogEvent;
import dev.skew.rehearse.tune.RoutineCatalog;
import dev.skew.rehearse.tune.RoutineCatalog.Action;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.Mitigation;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.ServiceFault;
import dev.skew.world.fault.grammar.ChaosLine;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Causes the harmless conditions that {@code application-routine.yaml} and {@code routine.yaml}
 * list.
 */
final class ServiceRoutines {

  private static final ChaosLine FAIL_ONCE =
      chaos(SingleFailure.class).with("service", "${service}");

  /** The variable of a service that serves requests, and does not only consume a queue. */
  private static final String REQUESTS = "requests";

  private ServiceRoutines() {}

  static List<CatalogEvent> all() {
    return Stream.concat(ofApplications().stream(), ofServices().stream()).toList();
  }

  private static List<CatalogEvent> ofApplications() {
    // One instance of each tier is left, so that the errors share a series.
    Action builtInQuietHour =
        quietHour("0.005").after(cordon("gateway-1,web-1").then(pauseProbes("15m")));
    Action firstError =
        Action.of("a single request fails, the first since the instance started", FAIL_ONCE);
    return new RoutineCatalog(ServiceRoutines.class, "application-routine.yaml", "application")
        .onBuiltInSystem("quiet-hour", builtInQuietHour.needing(REQUESTS))
        .onOwnSystems("quiet-hour", quietHour("${quiet}").needing(REQUESTS))
        .onBuiltInSystem("idle-endpoint", idleEndpoint().after(pauseProbes("10m")))
        .onOwnSystems("idle-endpoint", idleEndpoint().needing(REQUESTS, "quiet"))
        // In the built-in system, quiet-hour begins with a first error.
        .onOwnSystems("first-error", firstError.needing(REQUESTS))
        .onAllSystems("failed-probe", Action.of("a single probe fails", FAIL_ONCE))
        .onBuiltInSystem("latency-spike", latencySpike(3_000).needing(REQUESTS))
        .onOwnSystems("latency-spike", latencySpike(600).needing(REQUESTS))
        .events();
  }

  private static List<CatalogEvent> ofServices() {
    return new RoutineCatalog(ServiceRoutines.class, "routine.yaml", "services")
        .onBuiltInSystem("quiet-hour", quietHour("0.01").after(cordon("api-gw-1")))
        .onBuiltInSystem("idle-endpoint", idleEndpoint())
        .onBuiltInSystem("latency-spike", latencySpike(2_000))
        .events();
  }

  /**
   * The first error creates its series, and so is in no rate. The other two come once a window of
   * 5m has only the low traffic. Longer windows keep their normal traffic, and no share over 5m
   * stays high for 10m.
   */
  private static Action quietHour(String trafficFactor) {
    return Action.of(
        "two requests fail while there are only a few in 5m",
        FAIL_ONCE
            .then(
                Duration.ofSeconds(10), scaleTraffic(trafficFactor).lasting(Duration.ofMinutes(15)))
            .then(Duration.ofSeconds(320), FAIL_ONCE)
            .then(Duration.ofSeconds(150), FAIL_ONCE));
  }

  private static Action idleEndpoint() {
    return Action.of(
        "an endpoint gets no request for 10m", scaleTraffic("0").with("duration", "${duration}"));
  }

  /** The latency must stay within the timeouts of the service's callers, or requests would fail. */
  private static Action latencySpike(long latencyMillis) {
    String factor = "${" + latencyMillis + "/work}";
    return Action.of(
        "requests take " + Durations.format(latencyMillis) + " for 10s",
        chaos(ServiceFault.Slow.class)
            .with("service", "${service}")
            .with("factor", factor)
            .with("waiting", true)
            .with("duration", "${duration}"));
  }

  private static ChaosLine scaleTraffic(String factor) {
    return chaos(Fault.Workload.class).with("factor", factor);
  }

  private static ChaosLine cordon(String nodes) {
    return chaos(Mitigation.Cordon.class).on(nodes).lasting(Duration.ofMinutes(15));
  }

  /** At low traffic, the probes of the built-in application would outnumber its users. */
  private static ChaosLine pauseProbes(String duration) {
    return chaos(NodeFault.Pause.class).on("prober-0").with("duration", duration);
  }
}
