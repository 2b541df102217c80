package dev.skew.rehearse.measure;

import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Counts unacknowledged writes that were observed to take effect. */
final class GhostWriteMeter implements Meter.OfCompletions {

  private final Cluster cluster;
  private final Map<String, String> keyOfUnacknowledged = new HashMap<>();
  private final Set<String> ghosts = new HashSet<>();

  GhostWriteMeter(Cluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public boolean followsServers() {
    return true;
  }

  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    if (invocation.operation() instanceof Operation.Put put) {
      if (completion.outcome() == Outcome.UNKNOWN) {
        keyOfUnacknowledged.put(put.value(), put.key());
      }
    } else if (!keyOfUnacknowledged.isEmpty()) {
      for (String value : completion.values()) {
        if (keyOfUnacknowledged.remove(value) != null) {
          ghosts.add(value);
        }
      }
    }
  }

  @Override
  public double value(long atNanos) {
    long stored =
        keyOfUnacknowledged.entrySet().stream()
            .filter(entry -> cluster.holds(entry.getValue(), entry.getKey()))
            .count();
    return ghosts.size() + stored;
  }

  @Override
  public long estimatedBytes() {
    return (keyOfUnacknowledged.size() + ghosts.size()) * 110L;
  }
}
