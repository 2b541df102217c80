package dev.skew.system.service;

import dev.skew.world.fault.ServiceFault;
import dev.skew.world.service.Backoff;
import dev.skew.world.service.CircuitBreaker;
import dev.skew.world.service.EdgeSettings;
import dev.skew.world.service.LoadShedding;
import dev.skew.world.service.ReadCache;
import dev.skew.world.service.RetryBudget;
import dev.skew.world.service.ServiceGraph;
import dev.skew.world.service.ServiceSettings;
import dev.skew.world.service.Status;
import dev.skew.world.service.Trouble;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The control plane, which applies faults and operator actions to a call graph. Each is a pure
 * transformation, so it leaves no state behind when it ends.
 */
final class ServiceControl {

  private ServiceControl() {}

  private static ServiceGraph onServices(
      ServiceGraph graph, String name, UnaryOperator<ServiceSettings> change) {
    ServiceGraph changed = graph;
    for (ServiceSettings service : graph.services()) {
      if (name.isEmpty() || service.name().equals(name)) {
        changed = changed.withService(service.name(), change);
      }
    }
    return changed;
  }

  private static ServiceGraph onDegradation(
      ServiceGraph graph, String name, UnaryOperator<Trouble> change) {
    return onServices(graph, name, service -> service.withTrouble(change.apply(service.trouble())));
  }

  private static ServiceGraph onEdges(
      ServiceGraph graph, String name, UnaryOperator<EdgeSettings> change) {
    ServiceGraph changed = graph;
    for (EdgeSettings edge : graph.edges()) {
      if (name.isEmpty() || edge.name().toString().equals(name)) {
        changed = changed.withEdge(edge.name(), change);
      }
    }
    return changed;
  }

  static ServiceGraph slow(ServiceGraph graph, ServiceFault.Slow fault) {
    return onDegradation(
        graph,
        fault.service(),
        old ->
            new Trouble(
                old.slowness() * fault.factor(),
                old.failShare(),
                old.failsAs(),
                old.extraPerSecond()));
  }

  static ServiceGraph fail(ServiceGraph graph, ServiceFault.Fail fault) {
    Status status = fault.as() == ServiceFault.FailureKind.INVALID ? Status.INVALID : Status.ERROR;
    return onDegradation(
        graph,
        fault.service(),
        old -> new Trouble(old.slowness(), fault.share(), status, old.extraPerSecond()));
  }

  static ServiceGraph overload(ServiceGraph graph, ServiceFault.Overload fault) {
    return onDegradation(
        graph,
        fault.service(),
        old ->
            new Trouble(
                old.slowness(),
                old.failShare(),
                old.failsAs(),
                old.extraPerSecond() + fault.perSecond()));
  }

  static ServiceGraph breaker(ServiceGraph graph, ServiceFault.Breaker action) {
    CircuitBreaker.Mode mode =
        switch (action.state()) {
          case OPEN -> CircuitBreaker.Mode.FORCED_OPEN;
          case CLOSED -> CircuitBreaker.Mode.DISABLED;
          case AUTO -> CircuitBreaker.Mode.AUTO;
        };
    return onEdges(graph, action.edge(), edge -> edge.withBreaker(edge.breaker().withMode(mode)));
  }

  static ServiceGraph retries(ServiceGraph graph, ServiceFault.Retries action) {
    return onEdges(
        graph,
        action.edge(),
        edge -> {
          Backoff old = edge.retry();
          return edge.withRetry(
              new Backoff(action.count(), old.baseNanos(), old.capNanos(), old.jitter()));
        });
  }

  static ServiceGraph budget(ServiceGraph graph, ServiceFault.Budget action) {
    return onEdges(
        graph,
        action.edge(),
        edge ->
            edge.withBudget(
                new RetryBudget.Settings(
                    true, action.share(), action.minPerSecond(), edge.budget().ttlNanos())));
  }

  static ServiceGraph timeout(ServiceGraph graph, ServiceFault.Timeout action) {
    long nanos = action.to().isZero() ? EdgeSettings.NO_TIMEOUT_NANOS : action.to().toNanos();
    return onEdges(graph, action.edge(), edge -> edge.withTimeout(nanos));
  }

  static ServiceGraph scaleTimeout(ServiceGraph graph, ServiceFault.Patience action) {
    return onEdges(
        graph,
        action.edge(),
        edge -> edge.withTimeout((long) (edge.timeoutNanos() * action.factor())));
  }

  /** Edges lead to later services, so iterating in reverse sets downstream timeouts first. */
  static ServiceGraph timeoutBudget(ServiceGraph graph, ServiceFault.TimeoutBudget action) {
    ServiceGraph changed = graph;
    List<ServiceSettings> services = graph.services();
    for (int i = services.size() - 1; i >= 0; i--) {
      String callee = services.get(i).name();
      long downstreamNanos =
          changed.edgesFrom(callee).stream().mapToLong(EdgeSettings::timeoutNanos).sum();
      for (EdgeSettings edge : changed.edges()) {
        boolean isSelected =
            action.edge().isEmpty() || edge.name().toString().equals(action.edge());
        if (isSelected && downstreamNanos > 0 && edge.name().to().equals(callee)) {
          long total = (long) (downstreamNanos * (1 + action.margin()));
          changed = changed.withEdge(edge.name(), each -> each.withTimeout(total));
        }
      }
    }
    return changed;
  }

  static ServiceGraph deadlines(ServiceGraph graph, ServiceFault.Deadlines action) {
    return graph.withPropagation(
        new ServiceGraph.Propagation(
            action.state() == ServiceFault.Switch.ON, graph.propagation().cancellation()));
  }

  static ServiceGraph shed(ServiceGraph graph, ServiceFault.Shed action) {
    LoadShedding.Policy policy =
        switch (action.by()) {
          case NONE -> LoadShedding.Policy.NONE;
          case QUEUE_LENGTH -> LoadShedding.Policy.QUEUE_LENGTH;
          case CODEL -> LoadShedding.Policy.CODEL;
          case NON_CRITICAL -> LoadShedding.Policy.NON_CRITICAL;
        };
    return onServices(
        graph,
        action.service(),
        service ->
            service.withShedding(
                new LoadShedding(
                    policy,
                    action.limit(),
                    service.shedding().targetNanos(),
                    service.shedding().intervalNanos())));
  }

  static ServiceGraph admit(ServiceGraph graph, ServiceFault.Admit action) {
    return graph.withAdmitted(action.share());
  }

  static ServiceGraph cache(ServiceGraph graph, ServiceFault.Cache action) {
    ReadCache.Mode mode =
        switch (action.mode()) {
          case OFF -> ReadCache.Mode.OFF;
          case ON -> ReadCache.Mode.READ_THROUGH;
          case STALE -> ReadCache.Mode.SERVE_STALE;
        };
    return onEdges(
        graph,
        action.edge(),
        edge ->
            edge.withCache(
                new ReadCache.Settings(
                    mode,
                    edge.cache().ttlNanos(),
                    edge.cache().capacity(),
                    action.onError() == ServiceFault.OnError.DELETE)));
  }

  static ServiceGraph idempotency(ServiceGraph graph, ServiceFault.Idempotency action) {
    return onServices(
        graph,
        action.service(),
        service -> service.withIdempotency(action.state() == ServiceFault.Switch.ON));
  }
}
