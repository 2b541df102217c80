package dev.skew.system.pekko;

import dev.skew.rehearse.tune.PlannedSystem;
import dev.skew.rehearse.tune.TuningSupport;
import java.util.List;

/** How {@code skew tune} exercises a Pekko cluster. */
interface PekkoTuning extends TuningSupport {

  @Override
  default List<PlannedSystem> plans() {
    return List.of(PlannedSystem.ofCatalog(this, name()));
  }

  /** Membership does not depend on the load, but shards and entities start with a request. */
  @Override
  default String loadMetrics() {
    return "pekko_cluster_sharding_.*";
  }

  /** If one of two nodes crashes, the split brain resolver may down the other. */
  @Override
  default int redundantSize() {
    return 3;
  }
}
