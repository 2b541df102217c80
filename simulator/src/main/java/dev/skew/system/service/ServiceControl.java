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
 * The control plane: what faults and operators make of a call graph. Each of them is a change of
 * one value into another, so that whatever ends leaves nothing behind.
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

  private static ServiceGraph onTrouble(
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
    return onTrouble(
        graph,
        fault.service(),
        had ->
            new Trouble(
                had.slowness() * fault.factor(),
                had.failShare(),
                had.failsAs(),
                had.extraPerSecond()));
  }

  static ServiceGraph fail(ServiceGraph graph, ServiceFault.Fail fault) {
    Status as = fault.as() == ServiceFault.FailureKind.INVALID ? Status.INVALID : Status.ERROR;
    return onTrouble(
        graph,
        fault.service(),
        had -> new Trouble(had.slowness(), fault.share(), as, had.extraPerSecond()));
  }

  static ServiceGraph overload(ServiceGraph graph, ServiceFault.Overload fault) {
    return onTrouble(
        graph,
        fault.service(),
        had ->
            new Trouble(
                had.slowness(),
                had.failShare(),
                had.failsAs(),
                had.extraPerSecond() + fault.perSecond()));
  }

  static ServiceGraph breaker(ServiceGraph graph, ServiceFault.Breaker act) {
    CircuitBreaker.Mode mode =
        switch (act.state()) {
          case OPEN -> CircuitBreaker.Mode.FORCED_OPEN;
          case CLOSED -> CircuitBreaker.Mode.DISABLED;
          case AUTO -> CircuitBreaker.Mode.AUTO;
        };
    return onEdges(graph, act.edge(), edge -> edge.withBreaker(edge.breaker().withMode(mode)));
  }

  static ServiceGraph retries(ServiceGraph graph, ServiceFault.Retries act) {
    return onEdges(
        graph,
        act.edge(),
        edge -> {
          Backoff had = edge.retry();
          return edge.withRetry(
              new Backoff(act.count(), had.baseNanos(), had.capNanos(), had.jitter()));
        });
  }

  static ServiceGraph budget(ServiceGraph graph, ServiceFault.Budget act) {
    return onEdges(
        graph,
        act.edge(),
        edge ->
            edge.withBudget(
                new RetryBudget.Settings(
                    true, act.share(), act.minPerSecond(), edge.budget().ttlNanos())));
  }

  static ServiceGraph timeout(ServiceGraph graph, ServiceFault.Timeout act) {
    long nanos = act.to().isZero() ? EdgeSettings.NO_TIMEOUT_NANOS : act.to().toNanos();
    return onEdges(graph, act.edge(), edge -> edge.withTimeout(nanos));
  }

  static ServiceGraph patience(ServiceGraph graph, ServiceFault.Patience act) {
    return onEdges(
        graph, act.edge(), edge -> edge.withTimeout((long) (edge.timeoutNanos() * act.factor())));
  }

  /** An edge leads to a later service of the graph, so that the last one's callers come first. */
  static ServiceGraph timeoutBudget(ServiceGraph graph, ServiceFault.TimeoutBudget act) {
    ServiceGraph changed = graph;
    List<ServiceSettings> services = graph.services();
    for (int i = services.size() - 1; i >= 0; i--) {
      String callee = services.get(i).name();
      long below = changed.edgesFrom(callee).stream().mapToLong(EdgeSettings::timeoutNanos).sum();
      for (EdgeSettings edge : changed.edges()) {
        boolean meant = act.edge().isEmpty() || edge.name().toString().equals(act.edge());
        if (meant && below > 0 && edge.name().to().equals(callee)) {
          long total = (long) (below * (1 + act.margin()));
          changed = changed.withEdge(edge.name(), each -> each.withTimeout(total));
        }
      }
    }
    return changed;
  }

  static ServiceGraph deadlines(ServiceGraph graph, ServiceFault.Deadlines act) {
    return graph.withPropagation(
        new ServiceGraph.Propagation(
            act.state() == ServiceFault.Switch.ON, graph.propagation().cancellation()));
  }

  static ServiceGraph shed(ServiceGraph graph, ServiceFault.Shed act) {
    LoadShedding.Policy policy =
        switch (act.by()) {
          case NONE -> LoadShedding.Policy.NONE;
          case QUEUE_LENGTH -> LoadShedding.Policy.QUEUE_LENGTH;
          case CODEL -> LoadShedding.Policy.CODEL;
          case NON_CRITICAL -> LoadShedding.Policy.NON_CRITICAL;
        };
    return onServices(
        graph,
        act.service(),
        service ->
            service.withShedding(
                new LoadShedding(
                    policy,
                    act.limit(),
                    service.shedding().targetNanos(),
                    service.shedding().intervalNanos())));
  }

  static ServiceGraph admit(ServiceGraph graph, ServiceFault.Admit act) {
    return graph.withAdmitted(act.share());
  }

  static ServiceGraph cache(ServiceGraph graph, ServiceFault.Cache act) {
    ReadCache.Mode mode =
        switch (act.mode()) {
          case OFF -> ReadCache.Mode.OFF;
          case ON -> ReadCache.Mode.READ_THROUGH;
          case STALE -> ReadCache.Mode.SERVE_STALE;
        };
    return onEdges(
        graph,
        act.edge(),
        edge ->
            edge.withCache(
                new ReadCache.Settings(
                    mode,
                    edge.cache().ttlNanos(),
                    edge.cache().capacity(),
                    act.onError() == ServiceFault.OnError.DELETE)));
  }

  static ServiceGraph idempotency(ServiceGraph graph, ServiceFault.Idempotency act) {
    return onServices(
        graph,
        act.service(),
        service -> service.withIdempotency(act.state() == ServiceFault.Switch.ON));
  }
}
