package dev.skew.rehearse.scenario;

import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A server's use of a data store as a client.
 *
 * @param client the server's node, or a stand-in beyond the topology for a {@link Placed} program
 * @param store the role of the store's nodes, whose system has a {@link WorkloadTarget}
 * @param keyPrefix the start of all keys that it uses. A slash keeps them apart from the keys of
 *     workloads.
 */
public record StoreUse(NodeId client, String store, String keyPrefix) {

  /** The uses that the systems of a scenario declare. */
  public static List<StoreUse> in(Scenario scenario) {
    return SystemSchema.all().stream().flatMap(each -> each.storeUses(scenario).stream()).toList();
  }

  public static List<StoreUse> of(String store, Scenario scenario) {
    return in(scenario).stream().filter(each -> each.store.equals(store)).toList();
  }

  /** The uses through which the requests of a workload can reach a store. */
  public static List<StoreUse> behind(Workload workload, Scenario scenario) {
    return SystemSchema.of(WorkloadTarget.named(workload.targetName()).role()).storeUses(scenario);
  }

  /**
   * The target whose checkers see the data of a workload. Empty means all targets: for the null
   * name, and for a workload that reaches several stores.
   */
  public static Optional<String> checkedTarget(@Nullable String workloadName, Scenario scenario) {
    Optional<Workload> workload = scenario.workload(workloadName);
    List<String> stores =
        workload.stream()
            .flatMap(each -> behind(each, scenario).stream())
            .map(use -> use.target().name())
            .distinct()
            .toList();
    if (stores.isEmpty()) {
      return workload.map(Workload::targetName);
    }
    return stores.size() == 1 ? Optional.of(stores.get(0)) : Optional.empty();
  }

  /** The roles of the stores that count only a sample of their real requests. */
  public static List<String> sampledStores(Scenario scenario) {
    return behindSamples(scenario).stream()
        .filter(store -> !countsWeights(store, scenario.model()))
        .toList();
  }

  /** Whether a store accounts for the weight of a request. */
  public static boolean countsWeights(String store, Model model) {
    return ModelFeature.WEIGHTED_STORES.isIn(model)
        && SystemSchema.of(store)
            .target()
            .orElseThrow()
            .features()
            .contains(WorkloadTarget.Feature.WEIGHTS);
  }

  /** The roles of the stores that sampled workloads reach. */
  public static List<String> behindSamples(Scenario scenario) {
    return scenario.workloads().stream()
        .filter(Workload::isSampled)
        .flatMap(each -> behind(each, scenario).stream())
        .map(StoreUse::store)
        .distinct()
        .toList();
  }

  /** Whether the client stands for instances that come and go. */
  public boolean isPlaced(Topology topology) {
    return client.index() >= topology.nodes().size();
  }

  /** The machines from which servers can use a store. */
  public static List<NodeId> machines(String store, Scenario scenario) {
    Topology topology = scenario.topology();
    return of(store, scenario).stream()
        .flatMap(
            use -> use.isPlaced(topology) ? Placed.hosts(topology).stream() : Stream.of(use.client))
        .distinct()
        .toList();
  }

  public WorkloadTarget target() {
    return SystemSchema.of(store).target().orElseThrow();
  }
}
