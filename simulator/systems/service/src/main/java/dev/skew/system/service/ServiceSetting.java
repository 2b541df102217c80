package dev.skew.system.service;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.ServiceFault;
import dev.skew.world.service.ServiceGraph;
import dev.skew.world.service.ServiceSettings;
import java.util.List;
import java.util.stream.Stream;

/** A setting that operators change, with the commands that affect it. */
enum ServiceSetting implements Keyword {
  TIMEOUT(
      Scope.EDGE,
      ServiceFault.Timeout.class,
      ServiceFault.Patience.class,
      ServiceFault.TimeoutBudget.class),
  RETRIES(Scope.EDGE, ServiceFault.Retries.class),
  RETRY_BUDGET(Scope.EDGE, ServiceFault.Budget.class),
  CIRCUIT_BREAKER(Scope.EDGE, ServiceFault.Breaker.class),
  CACHE(Scope.EDGE, ServiceFault.Cache.class),
  POOL(Scope.EDGE, SettingFaults.PoolSize.class),
  LOAD_SHEDDING(Scope.SERVICE, ServiceFault.Shed.class),
  IDEMPOTENCY(Scope.SERVICE, ServiceFault.Idempotency.class),
  ADMIT(Scope.GRAPH, ServiceFault.Admit.class),
  DEADLINE_PROPAGATION(Scope.GRAPH, ServiceFault.Deadlines.class);

  /** The level at which a setting is configured. */
  enum Scope {
    EDGE,
    SERVICE,
    GRAPH;

    /**
     * The names of the edges or services that a command changes; one empty name for the graph.
     *
     * @param only empty for all, which leaves out caches, queues, probers and external services
     */
    List<String> targets(ServiceGraph graph, String only) {
      if (this == GRAPH || !only.isEmpty()) {
        return List.of(only);
      }
      return graph.services().stream()
          .map(ServiceSettings::name)
          .filter(service -> ServiceScope.servesRequests(graph.application().kindOf(service)))
          .flatMap(
              service ->
                  this == SERVICE
                      ? Stream.of(service)
                      : graph.edgesFrom(service).stream().map(edge -> edge.name().toString()))
          .toList();
    }
  }

  private final Scope scope;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
  private final List<Class<?>> commands;

  ServiceSetting(Scope scope, Class<?>... commands) {
    this.scope = scope;
    this.commands = List.of(commands);
  }

  Scope scope() {
    return scope;
  }

  boolean isChangedBy(Fault fault) {
    return commands.contains(fault.getClass());
  }

  /** The edge or service that a command names; empty for all. */
  static String targetOf(Fault command) {
    return command instanceof ServiceFault fault
        ? fault.edge() + fault.service()
        : ((SettingFaults.PoolSize) command).edge();
  }
}
