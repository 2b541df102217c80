package dev.skew.system.store;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.EventTarget;
import dev.skew.kernel.Reason;
import dev.skew.rehearse.scenario.StoreSettings;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.store.StorageAction.Compact;
import dev.skew.system.store.StorageAction.Flush;
import dev.skew.system.store.StorageAction.Repair;
import dev.skew.system.store.StorageAction.ResumeCompaction;
import dev.skew.system.store.StorageAction.Wipe;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.quorum.StoreOrder;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/** The declarations of the {@link StorageAction}s. */
final class StorageFaults {

  /**
   * A setting that slows compaction down. It survives restarts, unless the store is like Cassandra.
   */
  sealed interface Restriction extends Fault {}

  /** {@code nodetool setcompactionthroughput}; of several, the lowest applies. */
  record ThrottleCompaction(long bytesPerSecond) implements Restriction {

    ThrottleCompaction {
      if (bytesPerSecond < 1) {
        throw new IllegalArgumentException(
            "throughput must be at least 1B; use chaos store disable-compaction to stop compaction");
      }
    }
  }

  /** {@code nodetool disableautocompaction}. */
  record DisableCompaction() implements Restriction {}

  private static final Flag<String> KEYSPACE = Flag.name("keyspace", "only this keyspace");
  private static final Flag<Boolean> PRIMARY =
      Flag.toggle("primary-range", "only the ranges of which a node is the first replica");

  static final List<FaultType<?>> COMPACTION =
      onStores(
          FaultType.of("store", "throttle-compaction", ThrottleCompaction.class)
              .with(
                  Flag.size("throughput", null, "bytes per second, such as 1KiB"),
                  ThrottleCompaction::bytesPerSecond)
              .makeRecord("limit the throughput of compaction, so that SSTables accumulate")
              .phrase("throttle compaction to {throughput} per second")
              .validate(StorageFaults::requireEngine)
              .reconcile(StorageFaults::updateCompaction),
          FaultType.of("store", "disable-compaction", DisableCompaction.class)
              .makeRecord("turn automatic compaction off")
              .validate(StorageFaults::requireEngine)
              .reconcile(StorageFaults::updateCompaction),
          FaultType.of("store", "resume-compaction", ResumeCompaction.class)
              .onAllNodes()
              .atOnce()
              .makeRecord("restore automatic compaction and its configured throughput")
              .validate(StorageFaults::requireEngine)
              .apply(active -> removeRestrictions(active, Restriction.class)));

  static final List<FaultType<?>> MAINTENANCE =
      onStores(
          FaultType.of("store", "flush", Flush.class)
              .onAllNodes()
              .atOnce()
              .makeRecord("write the memtables to SSTables")
              .validate(StorageFaults::requireEngine)
              .refuse(StorageFaults::requireUp)
              .apply(active -> sendOrder(active, new StoreOrder.Flush())),
          FaultType.of("store", "compact", Compact.class)
              .onAllNodes()
              .atOnce()
              .with(KEYSPACE, Compact::keyspace)
              .makeRecord("merge all SSTables and purge expired tombstones")
              .phrase("merge all SSTables[ of {keyspace}]")
              .validate(
                  (compact, scope) ->
                      requireEngine(compact, scope)
                          .or(() -> checkKeyspace(compact.keyspace(), scope)))
              .refuse(StorageFaults::requireUp)
              .apply(
                  active -> sendOrder(active, new StoreOrder.Compact(active.fault().keyspace()))),
          FaultType.of("store", "repair", Repair.class)
              .onAllNodes()
              .atOnce()
              .with(KEYSPACE, Repair::keyspace)
              .with(PRIMARY, Repair::isPrimaryOnly)
              .makeRecord("synchronize the token ranges of nodes with their other replicas")
              .phrase("repair the[{primary-range} primary] token ranges[ of {keyspace}]")
              .validate((repair, scope) -> checkKeyspace(repair.keyspace(), scope))
              .refuse(StorageFaults::requireUp)
              .apply(
                  active ->
                      sendOrder(
                          active,
                          new StoreOrder.Repair(
                              active.fault().keyspace(), active.fault().isPrimaryOnly()))),
          FaultType.of("store", "wipe", Wipe.class)
              .atOnce()
              .makeRecord("delete the data of stopped nodes, so that they start empty")
              .refuse(StorageFaults::requireStopped)
              .apply(OperatorFaults::wipe));

  private StorageFaults() {}

  /** Makes each command select among the store nodes. */
  static List<FaultType<?>> onStores(FaultType<?>... types) {
    for (FaultType<?> type : types) {
      type.select((fault, selector, choices) -> choices.ofRole(StoreSystem.ROLE, selector));
    }
    return List.of(types);
  }

  static Optional<Reason> requireEngine(Fault fault, FaultScope scope) {
    return scope
        .find(StoreSettings.class)
        .filter(settings -> !settings.storage().enabled())
        .map(settings -> StoreReason.NO_STORAGE_ENGINE.with());
  }

  private static Optional<Reason> checkKeyspace(String keyspace, FaultScope scope) {
    return Refusal.ifUnknown("keyspace", keyspace, StoreSystem.keyspaceNames(scope));
  }

  static Optional<Reason> requireUp(ActiveFault<?> active) {
    return active.nodes().stream()
        .filter(node -> !active.get(Cluster.class).isUp(node))
        .findFirst()
        .map(StoreReason.NODE_DOWN::with);
  }

  private static Optional<Reason> requireStopped(ActiveFault<?> active) {
    return active.nodes().stream()
        .filter(node -> active.get(Cluster.class).isUpOrBooting(node))
        .findFirst()
        .map(StoreReason.NODE_RUNNING::with);
  }

  static void sendOrder(ActiveFault<?> active, StoreOrder order) {
    active.nodes().forEach(node -> active.get(Cluster.class).deliverLocally(node, order));
  }

  static void removeRestrictions(ActiveFault<?> active, Class<? extends Restriction> kind) {
    active.active(kind).forEach(each -> each.release(active.nodes()));
    updateCompaction(active);
  }

  static void updateCompaction(ActiveFault<?> active) {
    for (NodeId node : active.nodes()) {
      active
          .get(StoreDeployment.class)
          .configureCompaction(
              node,
              active.activeOn(node, DisableCompaction.class).isEmpty(),
              active.activeOn(node, ThrottleCompaction.class).stream()
                  .mapToLong(ThrottleCompaction::bytesPerSecond)
                  .min());
      if (active.get(StoreDeployment.class).isLikeCassandra()) {
        resetAtStart(active, node);
      }
    }
  }

  /** Cassandra keeps the changes of nodetool only in memory. */
  private static void resetAtStart(ActiveFault<?> active, NodeId node) {
    StoreDeployment store = active.get(StoreDeployment.class);
    EventQueue queue = active.get(Cluster.class).queue();
    EventTarget reset =
        payload -> {
          store.resetThroughput(node);
          active.active(Restriction.class).forEach(each -> each.release(List.of(node)));
        };
    store
        .software(node)
        .resetCompactionAtStart(() -> queue.schedule(queue.nowNanos(), reset, null));
  }
}
