package dev.skew.system.mysql.cluster;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.meter.LagMeter;
import dev.skew.rehearse.meter.Meter;
import dev.skew.rehearse.meter.OperationMeters;
import dev.skew.rehearse.meter.Seconds;
import dev.skew.rehearse.meter.Verdicts;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.system.mysql.server.ReplicationObservation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.replica.MysqlNode;
import dev.skew.world.replica.ReplicaStatus;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Meters for asynchronous replicas: reported lag and divergence.
 *
 * @param isCounted selects the operations among which stale reads are counted
 */
record ReplicaMeters(
    ReplicationObservation replication,
    Verdicts verdicts,
    int exactSamples,
    Model model,
    Predicate<Invocation> isCounted) {

  @Nullable Meter of(Measure measure) {
    return switch (measure) {
      case REPORTED_LAG_MAX -> maximum(ReplicaMeters::reportedNanos);
      case HIDDEN_LAG_MAX -> maximum(this::hiddenNanos);
      case STALE_READ_SHARE -> staleReadFraction();
      case TRANSACTIONS_LOST -> atNanos -> replication.transactionsLost();
      case ERRANT_TRANSACTIONS ->
          atNanos -> replication.liveNodes().mapToLong(replication::errant).sum();
      case DIVERGED_REPLICAS -> atNanos -> count(replication::isDiverged);
      case REPLICAS_BROKEN -> atNanos -> count(node -> isBroken(node, atNanos));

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

  private Meter maximum(LagSampler sampler) {
    LagMeter meter = new LagMeter(atNanos -> samples(sampler, atNanos), 1, exactSamples);
    return ModelFeature.UNIFORM_MEASURES.isIn(model)
        ? meter
        : meter.asInFrozenModels(Seconds.SCALED);
  }

  private LongStream samples(LagSampler sampler, long atNanos) {
    return replication
        .liveNodes()
        .filter(node -> node.source().isPresent())
        .flatMap(node -> Stream.ofNullable(sampler.of(node, atNanos)))
        .mapToLong(Long::longValue);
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
