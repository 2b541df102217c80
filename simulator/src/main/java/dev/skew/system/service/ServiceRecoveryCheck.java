package dev.skew.system.service;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.world.service.CircuitBreaker;
import dev.skew.world.service.EdgeSettings;
import dev.skew.world.service.EffectLedger;
import dev.skew.world.service.LoadShedding;
import dev.skew.world.service.ReadCache;
import dev.skew.world.service.ServiceEvent;
import dev.skew.world.service.ServiceGraph;
import dev.skew.world.service.ServiceSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Services have recovered when no write is applied twice and no emergency measure remains. Changed
 * timeouts, retries, budgets and idempotency are repairs, and may stay.
 */
final class ServiceRecoveryCheck implements RecoveryCheck {

  /** Duplicates are random, so a few seconds without one prove nothing. */
  private static final long DUPLICATE_MEMORY_NANOS = 10 * SimTime.SECOND;

  private final ServiceDeployment services;
  private final ServiceGraph configured;
  private final Map<String, EffectLedger> applied = new TreeMap<>();
  private final Map<String, Long> duplicatedNanos = new TreeMap<>();

  ServiceRecoveryCheck(ServiceDeployment services, Cluster cluster) {
    this.services = services;
    this.configured = services.configured();
    cluster.trace().on(ServiceEvent.EffectApplied.class, this::onEffect);
  }

  private void onEffect(long atNanos, ServiceEvent.EffectApplied effect) {
    EffectLedger seen = applied.computeIfAbsent(effect.service(), service -> new EffectLedger());
    if (seen.has(effect.request())) {
      duplicatedNanos.put(effect.service(), atNanos);
    }
    seen.add(effect.request());
  }

  @Override
  public List<RecoveryProblem> problems(long atNanos) {
    List<RecoveryProblem> problems = new ArrayList<>();
    duplicatedNanos.forEach(
        (service, nanos) -> {
          if (atNanos - nanos <= DUPLICATE_MEMORY_NANOS) {
            problems.add(RecoveryProblem.state(service + " applies retried writes more than once"));
          }
        });
    ServiceGraph current = services.current();
    if (current.admitted() < configured.admitted()) {
      problems.add(
          RecoveryProblem.measure(
              "only %d%% of users are admitted".formatted(Math.round(100 * current.admitted()))));
    }
    for (int i = 0; i < current.services().size(); i++) {
      checkShedding(current.services().get(i), configured.services().get(i), problems);
    }
    for (int i = 0; i < current.edges().size(); i++) {
      checkEdge(current.edges().get(i), configured.edges().get(i), problems);
    }
    return problems;
  }

  private static void checkShedding(
      ServiceSettings now, ServiceSettings before, List<RecoveryProblem> problems) {
    if (now.shedding().policy() != LoadShedding.Policy.NONE
        && now.shedding().policy() != before.shedding().policy()) {
      problems.add(RecoveryProblem.measure("load shedding is still on at " + now.name()));
    }
  }

  private static void checkEdge(
      EdgeSettings now, EdgeSettings before, List<RecoveryProblem> problems) {
    CircuitBreaker.Mode breaker = now.breaker().mode();
    if (breaker != CircuitBreaker.Mode.AUTO && breaker != before.breaker().mode()) {
      String state = breaker == CircuitBreaker.Mode.FORCED_OPEN ? "open" : "closed";
      problems.add(
          RecoveryProblem.measure(
              "the circuit breaker of %s is forced %s".formatted(now.name(), state)));
    }
    if (now.cache().mode() == ReadCache.Mode.SERVE_STALE
        && before.cache().mode() != ReadCache.Mode.SERVE_STALE) {
      problems.add(
          RecoveryProblem.measure("the cache of %s serves stale entries".formatted(now.name())));
    }
  }
}
