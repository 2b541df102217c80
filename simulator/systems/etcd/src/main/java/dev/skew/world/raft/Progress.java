package dev.skew.world.raft;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.topology.NodeId;

/**
 * A leader's view of one member's log, including its own. Meaningful only on a leader.
 *
 * <p>Every progress that Raft stores meets these invariants:
 *
 * <ul>
 *   <li>{@code match} is at least 0, and does not decrease until all progress is reset, as at an
 *       election.
 *   <li>{@code next} is at least 1, and greater than {@code match} in mode {@code REPLICATE}. In
 *       other modes it need not be: probing goes back below {@code match} if a member has lost its
 *       log.
 *   <li>{@code pendingSnapshot}, {@code probeSent} and {@code inflights} are each set only in their
 *       own mode.
 * </ul>
 *
 * @param member the tracked member
 * @param learner whether it is a non-voting member
 * @param mode how entries are sent
 * @param match highest index known to be replicated
 * @param next index of the next entry to send
 * @param pendingSnapshot index of the snapshot in flight in mode {@code SNAPSHOT}, else 0
 * @param recentActive whether it was active since the last quorum check
 * @param probeSent whether a message is in flight in mode {@code PROBE}
 * @param inflights unacknowledged messages in mode {@code REPLICATE}
 * @param leaseTick the tick at which the newest acknowledged heartbeat was sent
 */
public record Progress(
    NodeId member,
    boolean learner,
    Mode mode,
    long match,
    long next,
    long pendingSnapshot,
    boolean recentActive,
    boolean probeSent,
    Inflights inflights,
    long leaseTick) {

  /** How a leader sends entries to a member. */
  public enum Mode {
    /** One message at a time, until the common prefix is found. */
    PROBE("probe"),
    /** Sends as many messages as the window allows, without waiting. */
    REPLICATE("replicate"),
    /** None, until the snapshot has arrived. */
    SNAPSHOT("snapshot");

    private final String label;

    Mode(String label) {
      this.label = label;
    }

    /** The name in traces. */
    public String label() {
      return label;
    }
  }

  static final long NO_LEASE = Long.MIN_VALUE / 2;

  static Progress unknown(NodeId member, boolean learner, long next) {
    return new Progress(
        member, learner, Mode.PROBE, 0, next, 0, false, false, Inflights.EMPTY, NO_LEASE);
  }

  /** Asserts the invariants. The constructor cannot: the Java API lets it accept any values. */
  void checkCanFollow(Progress previous) {
    check(match >= previous.match, "match index went back from %d to %d", previous.match, match);
    check(next >= 1, "next index %d is before the log", next);
    if (mode == Mode.REPLICATE) {
      check(next > match, "next index %d is not after match index %d", next, match);
    } else {
      check(
          inflights.count() == 0,
          "%d messages in flight outside mode REPLICATE",
          inflights.count());
    }
    check(
        mode == Mode.SNAPSHOT || pendingSnapshot == 0,
        "snapshot %d is pending outside mode SNAPSHOT",
        pendingSnapshot);
    check(mode == Mode.PROBE || !probeSent, "a probe at %d is pending outside mode PROBE", next);
  }

  boolean isPaused(int window) {
    return switch (mode) {
      case PROBE -> probeSent;
      case REPLICATE -> inflights.count() >= window;
      case SNAPSHOT -> true;
    };
  }

  /** Starts probing after the match index or after the snapshot that was sent. */
  Progress probing() {
    long from = mode == Mode.SNAPSHOT ? Math.max(match, pendingSnapshot) : match;
    return withMode(Mode.PROBE, from + 1, 0);
  }

  /** Starts probing as if the pending snapshot had never been sent. */
  Progress probingWithoutSnapshot() {
    return withMode(Mode.PROBE, match + 1, 0);
  }

  Progress replicating() {
    return withMode(Mode.REPLICATE, match + 1, 0);
  }

  Progress awaitingSnapshot(long index) {
    return withMode(Mode.SNAPSHOT, next, index);
  }

  private Progress withMode(Mode newMode, long newNext, long snapshot) {
    return new Progress(
        member,
        learner,
        newMode,
        match,
        newNext,
        snapshot,
        recentActive,
        /* probeSent= */ false,
        Inflights.EMPTY,
        leaseTick);
  }

  /**
   * Records that the member's log matches up to an index; a stale response changes only {@code
   * next}.
   */
  Progress acknowledged(long index) {
    long newNext = Math.max(next, index + 1);
    if (index <= match) {
      return newNext == next ? this : withNext(newNext);
    }
    return new Progress(
        member,
        learner,
        mode,
        index,
        newNext,
        pendingSnapshot,
        recentActive,
        /* probeSent= */ false,
        inflights.acknowledged(index),
        leaseTick);
  }

  /** Whether a rejection must be a delayed or duplicated one. */
  boolean isStaleRejection(long rejectedIndex) {
    return mode == Mode.REPLICATE ? rejectedIndex <= match : next - 1 != rejectedIndex;
  }

  /** Steps back after a rejection that is not stale. */
  Progress rejected(long rejectedIndex, long hintIndex) {
    if (mode == Mode.REPLICATE) {
      return probing();
    }
    return withNext(Math.max(1, Math.min(rejectedIndex, hintIndex + 1))).withProbeSent(false);
  }

  /** Records that entries up to an index were sent in mode {@code REPLICATE}. */
  Progress sent(long lastIndex) {
    return new Progress(
        member,
        learner,
        mode,
        match,
        lastIndex + 1,
        pendingSnapshot,
        recentActive,
        probeSent,
        inflights.plus(lastIndex),
        leaseTick);
  }

  Progress withInflights(Inflights newInflights) {
    return newInflights == inflights
        ? this
        : new Progress(
            member,
            learner,
            mode,
            match,
            next,
            pendingSnapshot,
            recentActive,
            probeSent,
            newInflights,
            leaseTick);
  }

  Progress withProbeSent(boolean sent) {
    return sent == probeSent
        ? this
        : new Progress(
            member,
            learner,
            mode,
            match,
            next,
            pendingSnapshot,
            recentActive,
            sent,
            inflights,
            leaseTick);
  }

  Progress withRecentActive(boolean active) {
    return active == recentActive
        ? this
        : new Progress(
            member,
            learner,
            mode,
            match,
            next,
            pendingSnapshot,
            active,
            probeSent,
            inflights,
            leaseTick);
  }

  Progress withLeaseTick(long tick) {
    return tick <= leaseTick
        ? this
        : new Progress(
            member,
            learner,
            mode,
            match,
            next,
            pendingSnapshot,
            recentActive,
            probeSent,
            inflights,
            tick);
  }

  Progress withLearner(boolean isLearner) {
    return new Progress(
        member,
        isLearner,
        mode,
        match,
        next,
        pendingSnapshot,
        recentActive,
        probeSent,
        inflights,
        leaseTick);
  }

  private Progress withNext(long index) {
    return new Progress(
        member,
        learner,
        mode,
        match,
        index,
        pendingSnapshot,
        recentActive,
        probeSent,
        inflights,
        leaseTick);
  }
}
