package dev.skew.rehearse.drill;

import dev.skew.rehearse.scenario.StoreUse;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.DataRecovery;
import dev.skew.world.check.AcknowledgedWrite;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.topology.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the writes of one store that only failed servers have, so that any failover loses them. A
 * server has failed if it is stopped or frozen, or if no client reaches it.
 *
 * <p>The set is not updated while the latest failure is the responders' own doing. Stopping a
 * healthy primary therefore excuses nothing, and fencing a failed one costs nothing.
 */
final class StrandedWrites {

  private final Cluster cluster;
  private final DrillIncidents incidents;
  private final JudgedStore store;
  private final StoreActions actions;
  private final List<NodeId> clients;
  private final Set<NodeId> failedByResponders = new HashSet<>(); // never iterated

  private List<NodeId> working = List.of();
  private Set<AcknowledgedWrite> stranded = Set.of(); // never iterated

  StrandedWrites(
      Cluster cluster, DrillIncidents incidents, JudgedStore store, StoreActions actions) {
    this.cluster = cluster;
    this.incidents = incidents;
    this.store = store;
    this.actions = actions;
    this.clients = clientsOf(store.role(), cluster);
  }

  private static List<NodeId> clientsOf(String role, Cluster cluster) {
    List<NodeId> users = StoreUse.machines(role, cluster.scenario());
    boolean hasWorkload =
        cluster.scenario().workloads().stream()
            .anyMatch(each -> WorkloadTarget.named(each.targetName()).role().equals(role));
    return users.isEmpty() || hasWorkload
        ? Stream.concat(users.stream(), cluster.withRole(Topology.CLIENT).stream()).toList()
        : users;
  }

  /** Notices the servers that have failed or returned. Call it each second and before a command. */
  void checkServers(long atNanos) {
    List<NodeId> before = working;
    working = workingServers();
    working.forEach(failedByResponders::remove);
    List<NodeId> failed = before.stream().filter(server -> !working.contains(server)).toList();
    if (failed.stream().anyMatch(server -> actions.explainChange(server, atNanos))) {
      failedByResponders.addAll(failed);
    } else if (!failed.isEmpty()) {
      failedByResponders.clear();
      update();
    }
  }

  /** Compares the writes with the servers that work now. Call it before each action. */
  void update() {
    if (!hasServerFailedByResponders()) {
      stranded = new HashSet<>(working.isEmpty() && canResumeServer() ? List.of() : missing());
    }
  }

  boolean contains(AcknowledgedWrite write) {
    return stranded.contains(write);
  }

  boolean hasServerFailedByResponders() {
    return !failedByResponders.isEmpty();
  }

  private List<AcknowledgedWrite> missing() {
    Optional<DataRecovery> recovery = store.recovery();
    if (recovery.isEmpty()) {
      return store.ledger().outOfReach();
    }
    List<Function<String, List<String>>> copies =
        working.stream().map(recovery.get()::recoverableFrom).toList();
    return store.ledger().missingFrom(key -> copies.stream().map(each -> each.apply(key)).toList());
  }

  /** Without a server to fail over to, the repair is to start or continue an intact one. */
  private boolean canResumeServer() {
    return incidents.all().stream()
        .filter(StrandedWrites::leavesDataIntact)
        .anyMatch(each -> store.servers().stream().map(NodeId::name).anyMatch(each::selects));
  }

  private static boolean leavesDataIntact(DrillIncident incident) {
    return incident.faultClass().equals(FaultClass.PAUSE)
        || (incident.fault() instanceof NodeFault.Crash crash
            && crash.kind() == NodeFault.CrashKind.KILL);
  }

  /** If clients reach no server at all, a failover cannot help, so none has failed for that. */
  private List<NodeId> workingServers() {
    List<NodeId> running = store.servers().stream().filter(this::runs).toList();
    List<NodeId> reachable = running.stream().filter(this::isReachable).toList();
    return reachable.isEmpty() ? running : reachable;
  }

  private boolean runs(NodeId server) {
    NodeHandle handle = cluster.handle(server);
    return handle != null
        && handle.isUp()
        && !handle.isPaused()
        && store.recovery().map(each -> each.isRunning(server)).orElse(true);
  }

  private boolean isReachable(NodeId server) {
    return clients.stream().anyMatch(client -> cluster.isLinked(client, server));
  }

  int size() {
    return stranded.size();
  }
}
