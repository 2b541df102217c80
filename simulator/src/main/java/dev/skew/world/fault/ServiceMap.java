package dev.skew.world.fault;

import dev.skew.kernel.Reason;
import java.util.List;
import java.util.Optional;

/**
 * The names of a service call graph, as far as commands need them.
 *
 * @param edges as {@code svc-order:database}
 */
public record ServiceMap(List<String> services, List<String> edges) {

  /** There are no services. */
  public static final ServiceMap EMPTY = new ServiceMap(List.of(), List.of());

  public ServiceMap {
    services = List.copyOf(services);
    edges = List.copyOf(edges);
  }

  /** Why a fault cannot be done to these services; empty when it can. */
  Optional<Reason> refusal(ServiceFault fault) {
    if (services.isEmpty()) {
      return Optional.of(Refusal.NO_SERVICES.with());
    }
    String service = fault.service();
    if (!service.isEmpty() && !services.contains(service)) {
      return Optional.of(Refusal.unknown("service", service, services));
    }
    String edge = fault.edge();
    if (!edge.isEmpty() && !edges.contains(edge)) {
      return Optional.of(Refusal.unknown("edge", edge, edges));
    }
    return Optional.empty();
  }
}
