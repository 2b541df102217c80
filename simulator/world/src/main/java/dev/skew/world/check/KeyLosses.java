package dev.skew.world.check;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The lost writes of one key, and the evidence by which their return is recognized. A write has
 * returned with a value that took effect between its start and its loss, or with the history of a
 * server that still had it. Any other value is a later write, and undoes nothing.
 */
final class KeyLosses {

  /**
   * A server that does not count, and with which a lost write can come back.
   *
   * @param valueNanos when the value that it had then took effect; negative if that is not known
   * @param isAbsent whether that value was the absence of the key
   */
  record Holder(HistoryMark history, long valueNanos, boolean isAbsent) {

    /** Whether a value on the leader stems from this server. A key can be absent on any branch. */
    boolean isOriginOf(long nanos, Optional<HistoryMark> leader) {
      return valueNanos == nanos
          && (!isAbsent || leader.filter(each -> each.descendsFrom(history)).isPresent());
    }
  }

  /**
   * @param firstNanos when the write was lost for the first time
   * @param holders the servers that are known to have the write
   */
  private record Loss(LostWrite lost, long firstNanos, List<Holder> holders) {

    AcknowledgedWrite write() {
      return lost.write();
    }

    boolean isUndoneBy(long valueNanos) {
      return write().startNanos() <= valueNanos && valueNanos <= firstNanos;
    }

    boolean isIn(HistoryMark history) {
      return holders.stream().anyMatch(holder -> history.includes(holder.history));
    }

    /** Whether a history has had the write, even if another branch was applied on top of it. */
    boolean precedes(HistoryMark history) {
      return holders.stream().anyMatch(holder -> history.descendsFrom(holder.history));
    }

    /** Whether a history has the write, and ends in a value that is not older. */
    boolean isKeptBy(HistoryMark history, long valueNanos) {
      return write().startNanos() <= valueNanos && isIn(history);
    }

    Loss alsoIn(HistoryMark history) {
      Holder leader = new Holder(history, -1, /* isAbsent= */ false);
      return new Loss(
          lost, firstNanos, Stream.concat(holders.stream(), Stream.of(leader)).toList());
    }
  }

  /**
   * The latest return of a lost write.
   *
   * @param valueNanos when the value with which it came back had taken effect
   */
  private record Return(Loss loss, long atNanos, long valueNanos) {

    /** Whether a leader can have stored a value with this return or since. */
    boolean explains(long nanos) {
      return nanos == valueNanos || nanos > atNanos;
    }

    Return alsoIn(HistoryMark history) {
      return new Return(loss.alsoIn(history), atNanos, valueNanos);
    }
  }

  private final WriteSequence<Loss> lost = new WriteSequence<>(Loss::write);

  /** The writes that are back on the leader. The next leader can lack them again. */
  private final IdentityHashMap<AcknowledgedWrite, Return> returned = new IdentityHashMap<>(0);

  /** The times of values that are known to undo no loss, so that they are not compared again. */
  private List<Long> comparedNanos = List.of();

  private long lastLossNanos = -1;

  /** The longest time from an acknowledgment to a loss, which bounds the search for writes. */
  private long longestDelayNanos;

  /** A value that took effect after this time undoes no loss. */
  long lastLossNanos() {
    return lastLossNanos;
  }

  /** The writes that are lost now. */
  WriteSequence<?> sequence() {
    return lost;
  }

  List<LostWrite> list() {
    return lost.acknowledgedAfter(-1).stream().map(Loss::lost).toList();
  }

  /**
   * @param losses the losses, in the order of their acknowledgment
   * @param holders gives the servers that have a write, although they do not count
   */
  void add(List<LostWrite> losses, Function<AcknowledgedWrite, List<Holder>> holders) {
    List<Loss> added = new ArrayList<>();
    for (LostWrite loss : losses) {
      Return earlier = returned.remove(loss.write());
      added.add(
          earlier == null
              ? new Loss(loss, loss.atNanos(), holders.apply(loss.write()))
              : new Loss(loss, earlier.loss.firstNanos, earlier.loss.holders));
      lastLossNanos = loss.atNanos();
      longestDelayNanos =
          Math.max(longestDelayNanos, loss.atNanos() - loss.write().acknowledgedNanos());
      if (comparedNanos.stream().anyMatch(nanos -> nanos >= loss.write().startNanos())) {
        comparedNanos = List.of();
      }
    }
    lost.merge(added);
  }

  /**
   * Takes back the losses that some serving values undo.
   *
   * @param valueNanos the times at which these values took effect
   * @param leader the history of the server that has them; empty in a store without a leader
   */
  List<LostWrite> restoreByValues(
      long atNanos, List<Long> valueNanos, Optional<HistoryMark> leader) {
    List<LostWrite> restored = new ArrayList<>();
    for (long nanos : valueNanos) {
      if (!comparedNanos.contains(nanos)) {
        restored.addAll(restoreByValue(atNanos, nanos, leader));
      }
    }
    comparedNanos = valueNanos;
    return restored;
  }

  /** The value of a lost write also brings back the writes that it had replaced. */
  private List<LostWrite> restoreByValue(
      long atNanos, long valueNanos, Optional<HistoryMark> leader) {
    List<Loss> undone = undoneBy(valueNanos);
    if (undone.isEmpty()) {
      return List.of();
    }
    List<HistoryMark> origins =
        undone.stream()
            .flatMap(each -> each.holders.stream())
            .filter(holder -> holder.isOriginOf(valueNanos, leader))
            .map(Holder::history)
            .distinct()
            .toList();
    return restore(
        each ->
            each.isUndoneBy(valueNanos)
                || origins.stream().anyMatch(origin -> each.isKeptBy(origin, valueNanos)),
        atNanos,
        valueNanos,
        leader);
  }

  private List<Loss> undoneBy(long valueNanos) {
    return lost.acknowledgedAfter(valueNanos - longestDelayNanos - 1).stream()
        .filter(each -> each.isUndoneBy(valueNanos))
        .toList();
  }

  /** Takes back the losses of the writes that a new leader has in its history. */
  List<LostWrite> restoreByLeader(long atNanos, long valueNanos, HistoryMark leader) {
    return restore(
        each -> each.isKeptBy(leader, valueNanos), atNanos, valueNanos, Optional.of(leader));
  }

  private List<LostWrite> restore(
      Predicate<Loss> isBack, long atNanos, long valueNanos, Optional<HistoryMark> leader) {
    List<Loss> restored = lost.remove(isBack);
    if (leader.isPresent()) {
      for (Loss each : restored) {
        returned.put(each.write(), new Return(each.alsoIn(leader.get()), atNanos, valueNanos));
      }
    }
    return restored.stream().map(Loss::lost).toList();
  }

  boolean hasReturnedWrites() {
    return !returned.isEmpty();
  }

  /** Whether a write had returned with one leader, and a new leader has never had it. */
  boolean isGoneAgain(AcknowledgedWrite write, HistoryMark leader) {
    Return back = returned.get(write);
    return back != null && !back.loss.isIn(leader);
  }

  /**
   * Notes the returned writes that a new leader shows in its value, or has in its history. A mixed
   * history counts only if the value has come back too, or was written after the return and is not
   * lost. Any other value stems from a branch that lacked the write.
   */
  void confirmReturns(long valueNanos, HistoryMark leader) {
    boolean isLost = !undoneBy(valueNanos).isEmpty();
    boolean isBack = returned.values().stream().anyMatch(each -> each.loss.isUndoneBy(valueNanos));
    returned.replaceAll(
        (write, back) -> {
          boolean isHeir = !isLost && (isBack || back.explains(valueNanos));
          boolean isKept =
              back.loss.isUndoneBy(valueNanos)
                  || back.loss.isIn(leader)
                  || (isHeir && back.loss.precedes(leader));
          return isKept ? back.alsoIn(leader) : back;
        });
  }

  /** Forgets the returned writes that the ledger no longer retains. */
  void forgetStartedBy(long nanos) {
    returned.keySet().removeIf(write -> write.startNanos() <= nanos);
  }
}
