package dev.skew.system.mysql.cluster;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.OperationMeters;
import dev.skew.rehearse.meter.Quantiles;
import dev.skew.rehearse.meter.Verdicts;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.system.mysql.server.ReplicationObservation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaStatus;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Meters for asynchronous replicas: actual lag, reported lag and divergence.
 *
 * @param isCounted selects the operations among which stale reads are counted
 */
record ReplicaMeters(
    ReplicationObservation replication,
    Verdicts verdicts,
    int exactSamples,
    Predicate<Invocation> isCounted) {

  private static final double SECONDS_PER_NANO = 1e-9;

  @Nullable Meter of(Measure measure) {
    return switch (measure) {
      case REPLICA_LAG_MAX -> sampled(1, (node, at) -> replication.lagNanos(node, at));
      case REPLICA_LAG_P99 -> sampled(0.99, (node, at) -> replication.lagNanos(node, at));
      case REPORTED_LAG_MAX -> sampled(1, ReplicaMeters::reportedNanos);
      case HIDDEN_LAG_MAX -> sampled(1, this::hiddenNanos);
      case STALE_READ_SHARE -> staleReadFraction();
      case TRANSACTIONS_LOST -> atNanos -> replication.transactionsLost();
      case ERRANT_TRANSACTIONS ->
          atNanos -> replication.liveNodes().mapToLong(replication::errant).sum();
      case DIVERGED_REPLICAS -> atNanos -> count(replication::isDiverged);
      case REPLICAS_BROKEN -> atNanos -> count(node -> isBroken(node, atNanos));
      case PRIMARIES -> atNanos -> replication.writable().size();
      default -> null;
    };
  }

  /** A per-replica measurement in nanoseconds, or null if there is no value. */
  @FunctionalInterface
  private interface LagSampler {
    @Nullable Long of(MysqlNode node, long atNanos);
  }

  private static @Nullable Long reportedNanos(MysqlNode node, long atNanos) {
    Long seconds = node.status(atNanos).secondsBehindSource();
    return seconds == null ? null : Long.valueOf(seconds * SimTime.SECOND);
  }

  /** A NULL lag hides nothing, because it already signals a problem. */
  private @Nullable Long hiddenNanos(MysqlNode node, long atNanos) {
    Long reported = reportedNanos(node, atNanos);
    return reported == null
        ? null
        : Long.valueOf(Math.max(0, replication.lagNanos(node, atNanos) - reported));
  }

  private Meter sampled(double quantile, LagSampler sampler) {
    return new Meter() {
      private final Quantiles values = new Quantiles(exactSamples);

      @Override
      public void onSample(long atNanos) {
        for (NodeId replica : replication.replicas()) {
          MysqlNode node = replication.node(replica);
          Long nanos = node == null ? null : sampler.of(node, atNanos);
          if (nanos != null) {
            values.add(nanos);
          }
        }
      }

      @Override
      public double value(long atNanos) {
        return values.at(quantile) * SECONDS_PER_NANO;
      }

      @Override
      public double uncertainty() {
        return values.uncertainty(quantile) * SECONDS_PER_NANO;
      }

      @Override
      public long estimatedBytes() {
        return values.estimatedBytes();
      }
    };
  }

  private Meter staleReadFraction() {
    return new Meter.OfCompletions() {
      private long stale;
      private long reads;

      @Override
      public double uncertainty() {
        return reads == 0 ? 0 : verdicts.beyondRetention("read-your-writes") / reads;
      }

      @Override
      public boolean followsServers() {
        return true;
      }

      @Override
      public void onCompleted(Invocation invocation, Completion completion) {
        if (isCounted.test(invocation)
            && !OperationMeters.isWrite(invocation)
            && completion.outcome() == Outcome.OK) {
          reads++;
          stale += verdicts.isStaleRead() ? 1 : 0;
        }
      }

      @Override
      public double value(long atNanos) {
        return reads == 0 ? 0 : (double) stale / reads;
      }
    };
  }

  private long count(Predicate<MysqlNode> filter) {
    return replication.liveNodes().filter(filter).count();
  }

  private static boolean isBroken(MysqlNode node, long atNanos) {
    if (node.source().isEmpty()) {
      return false;
    }
    ReplicaStatus status = node.status(atNanos);
    return status.lastIoError().code() != 0 || status.lastSqlError().code() != 0;
  }
}
