package dev.skew.world.check;

import dev.skew.world.kv.MergedValue;
import dev.skew.world.workload.Invocation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The acknowledged writes of one key in a {@link WriteLedger}: the lost ones, and the others. */
final class KeyAccount {

  /**
   * @param branchNanos the time from which the losses of the key are on the same abandoned branch
   *     of history as this one
   */
  private record Loss(LostWrite lost, long branchNanos) {

    /** Whether a value of this time is the lost write, or followed it on that branch. */
    boolean isUndoneBy(long valueNanos) {
      return lost.write().startNanos() <= valueNanos && valueNanos <= lost.atNanos();
    }
  }

  final WriteLog.KeyWrites writes;
  final ValueTimes times;
  private final KeySemantics semantics;

  /** The writes that are present or were rightly replaced. A failover can still lose them. */
  private final WriteSequence<AcknowledgedWrite> kept = new WriteSequence<>(Function.identity());

  private final WriteSequence<Loss> lost = new WriteSequence<>(each -> each.lost.write());

  private @Nullable String latestValue;
  private long acknowledgedCount;
  private long lastLossNanos = -1;

  /**
   * The longest time from an acknowledgment to a loss, which bounds the search for restored writes.
   */
  private long longestDelayNanos;

  /** The time of a value that is known to undo no loss, so that it is not compared again. */
  private long comparedNanos = -1;

  private long droppedCount;
  private long droppedStartNanos = -1;
  private long droppedLossStartNanos = -1;
  private long beyondRetention;

  KeyAccount(WriteLog log, WriteLog.KeyWrites writes, KeySemantics semantics) {
    this.writes = writes;
    this.semantics = semantics;
    this.times = new ValueTimes(log, writes, semantics);
  }

  /** Whether its values show which writes it has; a counter's do not. */
  boolean isJudged() {
    return semantics != KeySemantics.MERGED || !writes.isUnchecked();
  }

  /**
   * @param value empty for a deletion
   */
  void onAcknowledged(AcknowledgedWrite write, Optional<String> value) {
    acknowledgedCount++;
    if (value.isPresent() || semantics == KeySemantics.REGISTER) {
      kept.append(write);
    }
    latestValue = value.orElse(null);
  }

  /**
   * Whether a copy shows the write that was acknowledged last, and so is as new as every other.
   * This saves looking up the times of many siblings.
   */
  private boolean hasLatestValue(List<String> copy) {
    for (int i = 0; latestValue != null && i < copy.size(); i++) {
      if (MergedValue.hasPart(copy.get(i), latestValue)) {
        return true;
      }
    }
    return false;
  }

  /** Whether a copy can have a value whose time is open although no client waits for it. */
  boolean mayHaveAbandonedValue() {
    return writes.hasTimedOut || semantics == KeySemantics.REGISTER;
  }

  /** Whether a copy has all kept writes, or values that have rightly replaced them. */
  boolean isCoveredBy(List<String> copy) {
    return kept.size() == 0
        || hasLatestValue(copy)
        || times.isAsNewAs(copy, kept.latestStartNanos());
  }

  /** The kept writes that a value of some time cannot have replaced. */
  List<AcknowledgedWrite> keptAfter(long valueNanos) {
    return kept.startedAfter(valueNanos);
  }

  /** Marks as lost the writes that the newest value of the key cannot have replaced. */
  List<LostWrite> loseAfter(long valueNanos, long atNanos, LossCause cause, long branchNanos) {
    if (valueNanos < droppedStartNanos) {
      beyondRetention = Math.max(beyondRetention, droppedCount);
    }
    List<LostWrite> losses =
        kept.removeStartedAfter(valueNanos).stream()
            .map(write -> new LostWrite(write, atNanos, cause))
            .toList();
    if (!losses.isEmpty()) {
      lost.merge(losses.stream().map(each -> new Loss(each, branchNanos)).toList());
      lastLossNanos = atNanos;
      longestDelayNanos =
          Math.max(longestDelayNanos, atNanos - losses.get(0).write().acknowledgedNanos());
      comparedNanos = comparedNanos <= valueNanos ? comparedNanos : -1;
    }
    return losses;
  }

  boolean hasLosses() {
    return lost.size() > 0;
  }

  /**
   * Takes back the losses that some copies undo. A value that took effect before a write was lost
   * has come back with that write. A value that took effect later is new, and undoes nothing.
   */
  List<LostWrite> restoreBy(List<List<String>> copies) {
    long newestNanos = -1;
    for (int i = 0; i < copies.size(); i++) {
      long valueNanos = times.of(copies.get(i));
      newestNanos = valueNanos > lastLossNanos ? newestNanos : Math.max(newestNanos, valueNanos);
    }
    if (newestNanos < 0 || newestNanos == comparedNanos) {
      return List.of();
    }
    comparedNanos = newestNanos;
    return restoreBy(newestNanos);
  }

  private List<LostWrite> restoreBy(long valueNanos) {
    OptionalLong branchNanos =
        lost.acknowledgedAfter(valueNanos - longestDelayNanos - 1).stream()
            .filter(each -> each.isUndoneBy(valueNanos))
            .mapToLong(Loss::branchNanos)
            .min();
    if (branchNanos.isEmpty()) {
      return List.of();
    }
    List<LostWrite> restored =
        lost
            .remove(
                each ->
                    each.lost.write().startNanos() <= valueNanos
                        && each.lost.atNanos() >= branchNanos.getAsLong())
            .stream()
            .map(Loss::lost)
            .toList();
    kept.merge(restored.stream().map(LostWrite::write).toList());
    return restored;
  }

  /** The lost writes that are still retained. */
  List<LostWrite> losses() {
    return lost.acknowledgedAfter(-1).stream().map(Loss::lost).toList();
  }

  /** Compares the result of a read with the writes that were acknowledged before it began. */
  Optional<StaleRead> judge(Invocation read, List<String> values) {
    if (hasLatestValue(values)
        || times.isAsNewAs(values, Math.max(kept.latestStartNanos(), lost.latestStartNanos()))) {
      return Optional.empty();
    }
    long valueNanos = times.of(values);
    long readNanos = read.invokedNanos();
    Comparator<AcknowledgedWrite> byTime =
        Comparator.comparingLong(AcknowledgedWrite::acknowledgedNanos);
    Optional<AcknowledgedWrite> first =
        Stream.of(kept, lost)
            .flatMap(each -> each.firstBetween(valueNanos, readNanos).stream())
            .min(byTime);
    if (first.isEmpty()) {
      return Optional.empty();
    }
    AcknowledgedWrite last =
        Stream.of(kept, lost)
            .flatMap(each -> each.lastBetween(valueNanos, readNanos).stream())
            .max(byTime)
            .orElseThrow();
    boolean mayBeDropped = valueNanos < Math.max(droppedStartNanos, droppedLossStartNanos);
    long uncertaintyNanos =
        mayBeDropped ? first.get().acknowledgedNanos() - Math.max(0, valueNanos) : 0;
    return Optional.of(new StaleRead(read, first.get(), last, uncertaintyNanos));
  }

  long acknowledgedCount() {
    return acknowledgedCount;
  }

  int retainedCount() {
    return kept.size() + lost.size();
  }

  /** Forgets the older half of its writes. A forgotten loss is final. */
  void dropOlderHalf() {
    int before = kept.size();
    droppedStartNanos = Math.max(droppedStartNanos, kept.dropOlderHalf());
    droppedCount += before - kept.size();
    droppedLossStartNanos = Math.max(droppedLossStartNanos, lost.dropOlderHalf());
  }

  /** The key has only values that may be older than the retained history. */
  void onValueForgotten() {
    beyondRetention = Math.max(beyondRetention, kept.size() + droppedCount);
  }

  /** How many of its writes may have been lost unnoticed, because history was dropped. */
  long beyondRetention() {
    return beyondRetention;
  }

  /** The kept writes that no later one has replaced. */
  List<AcknowledgedWrite> latestWrites() {
    return kept.startedAfter(kept.latestStartNanos() - 1);
  }
}
