package dev.skew.world.service;

import dev.skew.world.application.Application;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The services and their calls: the configuration of all instances, as one value that a control
 * plane replaces atomically.
 *
 * @param services the first is the entry service
 * @param instances the ordered instances of each service, at least one
 * @param admitted the fraction of users that is admitted
 * @param cordoned instances that callers avoid while there are others; never iterated
 */
public record ServiceGraph(
    List<ServiceSettings> services,
    List<EdgeSettings> edges,
    Map<String, List<NodeId>> instances,
    Propagation propagation,
    double admitted,
    Set<NodeId> cordoned,
    Application application) {

  /** A graph of services that only call each other. */
  public ServiceGraph(
      List<ServiceSettings> services,
      List<EdgeSettings> edges,
      Map<String, List<NodeId>> instances,
      Propagation propagation,
      double admitted,
      Set<NodeId> cordoned) {
    this(services, edges, instances, propagation, admitted, cordoned, Application.NONE);
  }

  public ServiceGraph {
    services = List.copyOf(services);
    edges = List.copyOf(edges);
    Map<String, List<NodeId>> ordered = new LinkedHashMap<>();
    instances.forEach((name, nodes) -> ordered.put(name, List.copyOf(nodes)));
    instances = Collections.unmodifiableMap(ordered);
    cordoned = Set.copyOf(cordoned);
    for (ServiceSettings service : services) {
      if (instances.getOrDefault(service.name(), List.of()).isEmpty()) {
        throw new IllegalArgumentException(service.name() + " has no instances");
      }
    }
    if (!(admitted >= 0 && admitted <= 1)) {
      throw new IllegalArgumentException("admitted share must be in [0, 1], got " + admitted);
    }
  }

  /**
   * The signals that a caller propagates to its callee.
   *
   * @param deadlines whether a call carries its remaining time (gRPC deadline propagation), so that
   *     expired work is not started
   * @param cancellation whether a caller that gives up cancels its call
   */
  public record Propagation(boolean deadlines, boolean cancellation) {}

  /** The service that users call. */
  public String entry() {
    return services.get(0).name();
  }

  public ServiceSettings serviceOf(NodeId node) {
    for (ServiceSettings service : services) {
      if (instancesOf(service.name()).contains(node) && !application.isRole(service.name())) {
        return service;
      }
    }
    throw new IllegalArgumentException(node + " is not an instance of any service");
  }

  ServiceSettings settingsOf(String service) {
    return services.stream().filter(each -> each.name().equals(service)).findFirst().orElseThrow();
  }

  /** The instances of a service; for a further role of a server, those of that server. */
  public List<NodeId> instancesOf(String service) {
    return instances.getOrDefault(service, List.of());
  }

  /** The instances that are not cordoned, or all if every one is. */
  public List<NodeId> balancedInstancesOf(String service) {
    List<NodeId> all = instancesOf(service);
    if (cordoned.isEmpty()) {
      return all;
    }
    List<NodeId> left = all.stream().filter(node -> !cordoned.contains(node)).toList();
    return left.isEmpty() ? all : left;
  }

  /** A service's outgoing edges, in call order. */
  public List<EdgeSettings> edgesFrom(String service) {
    return edges.stream().filter(edge -> edge.name().from().equals(service)).toList();
  }

  /** Whether a service is the bottom tier: stateful or, if no service is, without dependencies. */
  public boolean isBottom(String service) {
    boolean anyStateful = false;
    for (ServiceSettings each : services) {
      if (each.stateful() && each.name().equals(service)) {
        return true;
      }
      anyStateful |= each.stateful();
    }
    return !anyStateful && edges.stream().noneMatch(edge -> edge.name().from().equals(service));
  }

  /** A copy with one service changed. */
  public ServiceGraph withService(String name, UnaryOperator<ServiceSettings> change) {
    List<ServiceSettings> changed = new ArrayList<>();
    for (ServiceSettings service : services) {
      changed.add(service.name().equals(name) ? change.apply(service) : service);
    }
    return new ServiceGraph(
        changed, edges, instances, propagation, admitted, cordoned, application);
  }

  /** A copy with one edge changed. */
  public ServiceGraph withEdge(EdgeName name, UnaryOperator<EdgeSettings> change) {
    List<EdgeSettings> changed = new ArrayList<>();
    for (EdgeSettings edge : edges) {
      changed.add(edge.name().equals(name) ? change.apply(edge) : edge);
    }
    return new ServiceGraph(
        services, changed, instances, propagation, admitted, cordoned, application);
  }

  public ServiceGraph withAdmitted(double share) {
    return new ServiceGraph(services, edges, instances, propagation, share, cordoned, application);
  }

  public ServiceGraph withPropagation(Propagation other) {
    return new ServiceGraph(services, edges, instances, other, admitted, cordoned, application);
  }

  public ServiceGraph withCordoned(Set<NodeId> nodes) {
    return new ServiceGraph(services, edges, instances, propagation, admitted, nodes, application);
  }

  /** A copy with a changed application. */
  public ServiceGraph withApplication(UnaryOperator<Application> change) {
    return new ServiceGraph(
        services, edges, instances, propagation, admitted, cordoned, change.apply(application));
  }
}
