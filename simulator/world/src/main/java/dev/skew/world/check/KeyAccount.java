package dev.skew.world.check;

import dev.skew.world.kv.MergedValue;
import dev.skew.world.workload.Invocation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The acknowledged writes of one key in a {@link WriteLedger}: the lost ones, and the others. */
final class KeyAccount {

  final WriteLog.KeyWrites writes;
  final ValueTimes times;
  private final KeySemantics semantics;

  /** The writes that are present or were rightly replaced. A failover can still lose them. */
  private final WriteSequence<AcknowledgedWrite> kept = new WriteSequence<>(Function.identity());

  private final KeyLosses losses = new KeyLosses();
  private final WriteSequence<?> lost = losses.sequence();

  /** The writes that are lost unless a deletion took effect after its client had given up. */
  private Set<AcknowledgedWrite> doubtful = Set.of();

  private @Nullable String latestValue;
  private long acknowledgedCount;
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
    if (write.startNanos() == write.acknowledgedNanos()) {
      times.onWritten(value, write.startNanos()); // or it would be older than itself
    }
    if (value.isPresent() || semantics == KeySemantics.REGISTER) {
      kept.append(write);
    }
    // A value that was read before its acknowledgment can be older than other writes.
    long latestStartNanos = Math.max(kept.latestStartNanos(), lost.latestStartNanos());
    latestValue = value.filter(each -> times.ofValue(each) >= latestStartNanos).orElse(null);
  }

  /**
   * Whether a copy shows the write that was acknowledged last, if that is as new as every other.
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

  /** Removes the kept writes that the newest value of the key cannot have replaced. */
  List<AcknowledgedWrite> removeAfter(long valueNanos) {
    if (valueNanos < droppedStartNanos) {
      beyondRetention = Math.max(beyondRetention, droppedCount);
    }
    return kept.removeStartedAfter(valueNanos);
  }

  /** Notes the kept writes that only a deletion with an unknown outcome can have replaced. */
  void doubtUnlessDeleted(List<List<String>> copies) {
    List<AcknowledgedWrite> missing = kept.startedAfter(times.ofNewestWithoutLateDeletions(copies));
    if (!missing.isEmpty()) {
      doubtful = Stream.concat(doubtful.stream(), missing.stream()).collect(Collectors.toSet());
    }
  }

  /** The number of those writes that have not been found lost since. */
  long doubtfulCount() {
    return doubtful.isEmpty()
        ? 0
        : doubtful.size()
            - losses().stream().map(LostWrite::write).filter(doubtful::contains).count();
  }

  /** Removes the kept writes that had returned with a former leader, and that a new one lacks. */
  List<AcknowledgedWrite> removeGoneAgain(List<String> copy, HistoryMark leader) {
    losses.confirmReturns(times.of(copy), leader);
    return kept.remove(write -> losses.isGoneAgain(write, leader));
  }

  /**
   * Records the loss of writes that were removed.
   *
   * @param disregarded the copies with which they may come back
   */
  void onLost(List<LostWrite> removed, List<DataCopies.Disregarded> disregarded) {
    losses.add(
        removed,
        write ->
            disregarded.stream()
                .filter(copy -> times.isAsNewAs(copy.values(), write.startNanos()))
                .flatMap(copy -> copy.history().stream().map(each -> holder(each, copy.values())))
                .toList());
  }

  private KeyLosses.Holder holder(HistoryMark history, List<String> copy) {
    return new KeyLosses.Holder(history, times.of(copy), copy.isEmpty());
  }

  boolean hasLosses() {
    return lost.size() > 0;
  }

  boolean hasReturnedWrites() {
    return losses.hasReturnedWrites();
  }

  /** Takes back the losses that the values of the serving copies undo. */
  List<LostWrite> restoreByValues(
      long atNanos, List<List<String>> copies, Optional<HistoryMark> leader) {
    return keep(
        losses.restoreByValues(atNanos, times.upTo(losses.lastLossNanos(), copies), leader));
  }

  /** Takes back the losses of the writes that a new leader has in its history. */
  List<LostWrite> restoreByLeader(long atNanos, List<String> copy, HistoryMark leader) {
    return keep(losses.restoreByLeader(atNanos, times.of(copy), leader));
  }

  private List<LostWrite> keep(List<LostWrite> restored) {
    if (!restored.isEmpty()) {
      kept.merge(
          restored.stream()
              .map(LostWrite::write)
              .sorted(Comparator.comparingLong(AcknowledgedWrite::acknowledgedNanos))
              .toList());
    }
    return restored;
  }

  /** The lost writes that are still retained. */
  List<LostWrite> losses() {
    return losses.list();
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
    losses.forgetStartedBy(droppedStartNanos);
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
