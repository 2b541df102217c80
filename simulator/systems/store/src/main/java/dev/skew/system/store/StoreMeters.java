package dev.skew.system.store;

import dev.skew.kernel.TraceEvent;
import dev.skew.rehearse.cluster.ClusterClocks;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.Quantiles;
import dev.skew.world.clock.HybridTimestamp;
import dev.skew.world.quorum.OpenConflict;
import dev.skew.world.quorum.Row;
import dev.skew.world.quorum.StoreEvent;
import dev.skew.world.quorum.StoreEvent.ConflictMerged.By;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.topology.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongBinaryOperator;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Meters for replica divergence, conflicts and clocks. */
final class StoreMeters {

  private static final double SECONDS_PER_NANO = 1e-9;

  private StoreMeters() {}

  /** The keys whose live replicas currently differ. */
  static Stream<String> divergentKeys(StoreObservation store) {
    return store.keys().stream().filter(key -> isDivergent(store, key));
  }

  static boolean isDivergent(StoreObservation store, String key) {
    List<NodeId> owners = store.owners(key);
    for (int i = 1; i < owners.size(); i++) {
      if (store.rowHash(owners.get(i), key) != store.rowHash(owners.get(0), key)
          && !store.values(owners.get(i), key).equals(store.values(owners.get(0), key))) {
        return true;
      }
    }
    return false;
  }

  /** The number of keys with siblings that match a filter. */
  static long conflicts(StoreObservation store, Predicate<OpenConflict> filter) {
    return openConflicts(store).filter(filter).map(OpenConflict::entity).distinct().count();
  }

  static Stream<OpenConflict> openConflicts(StoreObservation store) {
    return store.liveNodes().flatMap(node -> node.openConflicts().stream());
  }

  static boolean isMergedByPolicy(TraceEvent event) {
    return event instanceof StoreEvent.ConflictMerged merged && merged.by() == By.POLICY;
  }

  /** The largest number of versions of a key on any live replica. */
  private static int versions(StoreObservation store, String key) {
    int max = 0;
    for (NodeId owner : store.owners(key)) {
      StoreNode node = store.node(owner);
      Optional<Row> row = node == null ? Optional.empty() : node.row(key);
      max = Math.max(max, row.map(Row::versionCount).orElse(0));
    }
    return max;
  }

  /** Counts the distinct conflicts queued for an operator. */
  static Meter queued() {
    return new Meter.OfRecords(StoreEvent.ConflictQueued.class) {
      private final TreeSet<String> tickets = new TreeSet<>();

      @Override
      public void onTrace(long atNanos, TraceEvent event) {
        if (event instanceof StoreEvent.ConflictQueued queued) {
          tickets.add(queued.ticket());
        }
      }

      @Override
      public double value(long atNanos) {
        return tickets.size();
      }
    };
  }

  /** The fraction of the window's conflicts that were resolved without an operator. */
  static Meter resolved(StoreObservation store) {
    return new Meter.OfRecords(StoreEvent.ConflictDetected.class, StoreEvent.ConflictMerged.class) {
      private final Set<String> keys = new HashSet<>(); // only counted
      private long detected;
      private long mergedByOperator;

      @Override
      public void onTrace(long atNanos, TraceEvent event) {
        if (event instanceof StoreEvent.ConflictDetected conflict) {
          detected++;
          keys.add(conflict.key());
        } else if (event instanceof StoreEvent.ConflictMerged merged
            && merged.by() == By.OPERATOR) {
          mergedByOperator++;
        }
      }

      @Override
      public double value(long atNanos) {
        long open = keys.stream().filter(key -> versions(store, key) > 1).count();
        return detected == 0
            ? Double.NaN
            : Math.max(0, 1 - (double) (open + mergedByOperator) / detected);
      }

      @Override
      public String excuse() {
        return "no conflicts";
      }
    };
  }

  /** A quantile of commit-wait, in seconds. */
  static Meter commitWait(double quantile, int exactSamples) {
    return new Meter.OfRecords(StoreEvent.CommitWaited.class) {
      private final Quantiles waits = new Quantiles(exactSamples);

      @Override
      public void onTrace(long atNanos, TraceEvent event) {
        if (event instanceof StoreEvent.CommitWaited waited) {
          waits.add(waited.waitedNanos());
        }
      }

      @Override
      public double value(long atNanos) {
        return waits.at(quantile) * SECONDS_PER_NANO;
      }

      @Override
      public double uncertainty() {
        return waits.uncertainty(quantile) * SECONDS_PER_NANO;
      }

      @Override
      public long estimatedBytes() {
        return waits.estimatedBytes();
      }
    };
  }

  /** Folds one reading a second into a total that starts at 0, and multiplies that by a scale. */
  static Meter sampled(LongUnaryOperator reading, LongBinaryOperator fold, double scale) {
    return new Meter() {
      private long total;

      @Override
      public void onSample(long atNanos) {
        total = fold.applyAsLong(total, reading.applyAsLong(atNanos));
      }

      @Override
      public double value(long atNanos) {
        return total * scale;
      }
    };
  }

  /** Largest half width of a node's clock interval seen by the samples, in seconds. */
  static Meter uncertainty(StoreObservation store) {
    LongUnaryOperator widest =
        atNanos ->
            store
                .liveNodes()
                .mapToLong(node -> node.trueTime().epsilonNanos(atNanos))
                .reduce(0, Math::max);
    return sampled(widest, Math::max, SECONDS_PER_NANO);
  }

  /** Counts the samples in which true time was outside a node's interval. */
  static Meter uncertaintyViolations(StoreObservation store, ClusterClocks clocks) {
    return sampled(atNanos -> wrongIntervals(store, clocks, atNanos), Long::sum, 1);
  }

  private static long wrongIntervals(StoreObservation store, ClusterClocks clocks, long atNanos) {
    long count = 0;
    for (NodeId member : store.members()) {
      StoreNode node = store.node(member);
      if (node != null) {
        long offset = Math.abs(clocks.of(member).offsetNanos(atNanos));
        count += offset > node.trueTime().epsilonNanos(atNanos) ? 1 : 0;
      }
    }
    return count;
  }

  /** Counts how often a node's hybrid clock went backward without a restart. */
  static Meter logicalRegressions(StoreObservation store) {
    return new Meter() {
      private final Map<NodeId, StoreNode> incarnations = new TreeMap<>();
      private final Map<NodeId, HybridTimestamp> last = new TreeMap<>();
      private long regressions;

      @Override
      public boolean followsSteps() {
        return true;
      }

      @Override
      public void onStepped(NodeId id) {
        StoreNode node = store.node(id);
        if (node == null) {
          return;
        }
        HybridTimestamp now = node.hybridTime();
        HybridTimestamp before = last.put(id, now);
        boolean sameIncarnation = incarnations.put(id, node) == node;
        if (sameIncarnation && before != null && now.compareTo(before) < 0) {
          regressions++;
        }
      }

      @Override
      public double value(long atNanos) {
        return regressions;
      }
    };
  }
}
