package dev.skew.system.store;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceEvent;
import dev.skew.rehearse.meter.Meter;
import dev.skew.world.fault.DeployFault;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.quorum.StoreCounters;
import dev.skew.world.quorum.StoreCounters.Counter;
import dev.skew.world.quorum.StoreNode;
import dev.skew.world.topology.NodeId;
import java.util.HashMap;
import java.util.Map;

/** Meters for version skew between store nodes. */
final class VersionMeters {

  private VersionMeters() {}

  /** The number of distinct versions on running nodes. */
  static int versions(StoreObservation store) {
    return (int) store.liveNodes().map(node -> node.revision().version()).distinct().count();
  }

  /** Seconds from the last deploy until all nodes are up with one version; infinite until then. */
  static Meter convergenceTime(StoreObservation store) {
    return new Meter.OfRecords(FaultEvent.Injected.class, MachineChanged.class) {
      private static final long NOT_YET = -1;

      private long startNanos = NOT_YET;
      private long convergedNanos = NOT_YET;

      @Override
      public void onTrace(long atNanos, TraceEvent event) {
        if (event instanceof FaultEvent.Injected injected
            && injected.command().fault() instanceof DeployFault) {
          startNanos = atNanos;
          convergedNanos = NOT_YET;
        } else if (event instanceof MachineChanged && startNanos != NOT_YET) {
          boolean isConverged =
              versions(store) == 1 && store.liveNodes().count() == store.members().size();
          if (!isConverged) {
            convergedNanos = NOT_YET;
          } else if (convergedNanos == NOT_YET) {
            convergedNanos = atNanos;
          }
        }
      }

      @Override
      public double value(long atNanos) {
        if (startNanos == NOT_YET) {
          return 0;
        }
        return convergedNanos == NOT_YET
            ? Double.POSITIVE_INFINITY
            : (double) (convergedNanos - startNanos) / SimTime.SECOND;
      }
    };
  }

  /** Sums the nodes' counters, sampled each second; the last second before a crash is missed. */
  static Meter redundantRows(StoreObservation store) {
    return new Meter() {
      private final Map<NodeId, StoreCounters> incarnations = new HashMap<>(); // never iterated
      private final Map<NodeId, Long> last = new HashMap<>(); // never iterated
      private long rows;

      @Override
      public void begin(long atNanos) {
        sample();
        rows = 0;
      }

      @Override
      public void onSample(long atNanos) {
        sample();
      }

      private void sample() {
        for (NodeId member : store.members()) {
          StoreNode node = store.node(member);
          if (node != null) {
            StoreCounters counters = node.counters();
            long now = counters.get(Counter.ROWS_NEEDLESS);
            Long before = last.put(member, now);
            boolean sameIncarnation = incarnations.put(member, counters) == counters;
            rows += sameIncarnation && before != null ? now - before : now;
          }
        }
      }

      @Override
      public double value(long atNanos) {
        sample();
        return rows;
      }
    };
  }

  /** The total time with more than one running version, in seconds. */
  static Meter mismatchTime(StoreObservation store) {
    return new Meter.OfRecords(MachineChanged.class) {
      private boolean mismatched;
      private long sinceNanos;
      private long totalNanos;

      @Override
      public void begin(long atNanos) {
        sample(atNanos);
      }

      @Override
      public void onTrace(long atNanos, TraceEvent event) {
        sample(atNanos);
      }

      private void sample(long atNanos) {
        totalNanos += mismatched ? atNanos - sinceNanos : 0;
        sinceNanos = atNanos;
        mismatched = versions(store) > 1;
      }

      @Override
      public double value(long atNanos) {
        return (double) (totalNanos + (mismatched ? atNanos - sinceNanos : 0)) / SimTime.SECOND;
      }
    };
  }
}
