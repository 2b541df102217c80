package dev.skew.system.etcd.server;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Batches linearizable reads in rounds, as etcd 3.4's {@code linearizableReadLoop} does: reads that
 * arrive during a round share the next one. An unconfirmed round fails its readers after the
 * request timeout.
 *
 * @param <R> the type of reader
 */
final class ReadIndexRounds<R> {

  /** A round whose index is known but not yet applied. */
  private record Confirmed<R>(long index, List<R> readers) {}

  private List<R> waiting = new ArrayList<>();
  private List<R> running = List.of();
  private @Nullable Confirmed<R> confirmed;
  private long round;
  private boolean open;

  void add(R reader) {
    waiting.add(reader);
  }

  /** Whether there are no readers. */
  boolean isIdle() {
    return !open && confirmed == null && waiting.isEmpty();
  }

  /** Whether {@link #begin} may be called: readers are waiting and no round is in flight. */
  boolean canBegin() {
    return !open && confirmed == null && !waiting.isEmpty();
  }

  /** Begins a round under a number that the confirmation must carry, and returns that number. */
  long begin(long number) {
    running = waiting;
    waiting = new ArrayList<>();
    open = true;
    round = number;
    return number;
  }

  /** The quorum confirmed {@code index}; late answers to an older round are ignored. */
  void onConfirmed(long answeredRound, long index) {
    if (open && answeredRound == round) {
      open = false;
      confirmed = new Confirmed<>(index, running);
      running = List.of();
    }
  }

  /** Removes and returns the readers that can be served at {@code appliedIndex}. */
  List<R> takeServable(long appliedIndex) {
    Confirmed<R> current = confirmed;
    if (current == null || current.index() > appliedIndex) {
      return List.of();
    }
    confirmed = null;
    return current.readers();
  }

  /** Removes and returns the readers of a timed-out round; empty if it has already ended. */
  List<R> takeTimedOut(long timedOutRound) {
    if (!open || timedOutRound != round) {
      return List.of();
    }
    open = false;
    List<R> readers = running;
    running = List.of();
    return readers;
  }

  /** Removes and returns the readers of the round in flight, which a leader change invalidates. */
  List<R> takeForLeaderChange() {
    return takeTimedOut(round);
  }
}
