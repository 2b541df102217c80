package dev.skew.system.store;

import dev.skew.rehearse.meter.HealthCheck;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Omission;
import dev.skew.rehearse.simulation.RecoveryCheck;
import dev.skew.rehearse.simulation.RecoveryProblem;
import dev.skew.world.fault.spi.FaultClass;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * The quorum store has recovered when its replicas agree, hold no deleted row and run one version.
 */
final class StoreRecoveryCheck implements RecoveryCheck {

  private final StoreDeployment store;
  private final HealthCheck health;
  private final IntSupplier divergentKeys;
  private final Meter resurrectedRows;
  private final long configuredVersions;
  private final boolean excusesRemoved;
  private final StoreOmissions omissions;

  StoreRecoveryCheck(StoreDeployment store, Cluster cluster, Meter resurrectedRows) {
    this.resurrectedRows = resurrectedRows;
    this.store = store;
    this.omissions = new StoreOmissions(store, cluster);
    this.excusesRemoved = ModelFeature.REMOVED_NODES.isIn(cluster.scenario().model());
    this.health = store.health();
    this.divergentKeys = health.watchDivergence();
    this.configuredVersions =
        cluster.scenario().topology().withRole(StoreSystem.ROLE).stream()
            .map(node -> node.version())
            .distinct()
            .count();
  }

  @Override
  public List<RecoveryProblem> problems(long atNanos) {
    List<RecoveryProblem> problems = new ArrayList<>();
    int keys = divergentKeys.getAsInt();
    if (keys > 0) {
      problems.add(
          RecoveryProblem.state("store replicas differ on " + Sentences.count(keys, "key")));
    }
    double rows = resurrectedRows.value(atNanos); // NaN without a storage engine
    if (rows > 0) {
      problems.add(
          RecoveryProblem.state(
              "the store again holds " + Sentences.count((long) rows, "deleted row")));
    }
    int versions = health.versions();
    if (versions > Math.max(1, configuredVersions)) {
      problems.add(
          RecoveryProblem.state("store nodes run %d different versions".formatted(versions))
              .causedBy(FaultClass.VERSIONS));
    }
    store
        .store()
        .drained()
        .forEach(
            node ->
                problems.add(
                    RecoveryProblem.measure(
                        node
                            + (store.software(node).mustStream()
                                ? " is still joining"
                                : " is drained"))));
    store.members().stream()
        .filter(this::isHandoffDisabled)
        .forEach(
            node ->
                problems.add(RecoveryProblem.measure("hinted handoff is still off at " + node)));
    return problems;
  }

  @Override
  public List<Omission> omissions() {
    return omissions.all();
  }

  /** Until the rows of a removed node have been copied, their replicas differ. */
  @Override
  public boolean isInService(NodeId node) {
    return !excusesRemoved || !store.plan().ring().isRemoved(node);
  }

  @Override
  public boolean remembersWrongTime() {
    return true;
  }

  private boolean isHandoffDisabled(NodeId member) {
    StoreNode node = store.store().node(member);
    return node != null
        && store.plan().settings().repair().hints().windowNanos() > 0
        && !node.status().isHandoffEnabled();
  }
}
