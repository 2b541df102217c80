package dev.skew.rehearse.simulation;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scenario.Workload;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.BitSet;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Attributes operations, and the work and violations that they cause, to one workload or to all.
 */
final class WorkloadScope {

  static final WorkloadScope ALL = new WorkloadScope(null);

  private final @Nullable Set<NodeId> clients; // never iterated

  private WorkloadScope(@Nullable Set<NodeId> clients) {
    this.clients = clients;
  }

  static WorkloadScope of(Scenario scenario, @Nullable String workload) {
    if (workload == null) {
      return ALL;
    }
    return new WorkloadScope(
        scenario.topology().ofRole(Topology.Role.CLIENT).stream()
            .map(node -> ClientBuilder.clientId(workload, node.id()))
            .collect(Collectors.toSet()));
  }

  boolean includes(Invocation invocation) {
    return clients == null || clients.contains(invocation.client());
  }

  /** Starts to track the service requests in scope, by the ID that service events carry. */
  LongPredicate trackRequests(Cluster cluster) {
    if (clients == null) {
      return request -> true;
    }
    BitSet requests = new BitSet();
    cluster
        .history(Workload.Target.SERVICES)
        .observe(
            new HistoryObserver() {
              @Override
              public void onInvoked(Invocation invocation) {
                requests.set(Math.toIntExact(invocation.id()), includes(invocation));
              }
            });
    return request -> request >= 0 && requests.get(Math.toIntExact(request));
  }
}
