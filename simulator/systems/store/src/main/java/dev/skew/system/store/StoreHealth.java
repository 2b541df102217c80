package dev.skew.system.store;

import dev.skew.rehearse.meter.HealthCheck;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks whether the replicas of the quorum store agree. */
final class StoreHealth implements HealthCheck {

  /** Replicating a write takes less than this, so a longer difference is divergence. */
  private static final int MIN_DIVERGENCE_SECONDS = 5;

  private final StoreObservation store;
  private final ResurrectionDetector deletions;
  private @Nullable String divergentKey;

  StoreHealth(StoreObservation store, ResurrectionDetector deletions) {
    this.deletions = deletions;
    this.store = store;
  }

  /** Rechecks the last divergent key first, which usually avoids a scan of all keys. */
  @Override
  public boolean isConverged() {
    if (divergentKey == null || !StoreMeters.isDivergent(store, divergentKey)) {
      divergentKey = StoreMeters.divergentKeys(store).findFirst().orElse(null);
    }
    return divergentKey == null;
  }

  @Override
  public boolean isHealthy(long atNanos) {
    return store.drained().isEmpty();
  }

  @Override
  public boolean isExcused(NodeId node) {
    return store.isQuarantined(node);
  }

  @Override
  public IntSupplier watchDivergence() {
    Map<String, Integer> seconds = new HashMap<>(); // only counted
    return () -> {
      Set<String> now = StoreMeters.divergentKeys(store).collect(Collectors.toSet());
      seconds.keySet().retainAll(now);
      return (int)
          now.stream()
              .filter(key -> seconds.merge(key, 1, Integer::sum) >= MIN_DIVERGENCE_SECONDS)
              .count();
    };
  }

  @Override
  public int versions() {
    return VersionMeters.versions(store);
  }

  @Override
  public long estimatedBytes() {
    return deletions.estimatedBytes();
  }
}
