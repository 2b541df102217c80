package dev.skew.world.fault;

import dev.skew.kernel.text.Keyword;
import java.time.Duration;

/** What is done to asynchronous replication, by misfortune or by hand; MySQL's words. */
public sealed interface ReplicationFault extends Fault {

  @Override
  default <R> R accept(Fault.Handler<R> handler) {
    return handler.onReplication(this);
  }

  /** Whether nothing of it stays in force. */
  default boolean isDoneAtOnce() {
    return true;
  }

  /** Whether threads run after it that somebody had stopped. */
  default boolean starts(Threads stopped) {
    return false;
  }

  /** What befalls replicas lasts. */
  @Override
  default boolean isOperatorAct() {
    return isDoneAtOnce();
  }

  /** Which of a replica's threads. */
  enum Threads implements Keyword {
    IO,
    SQL,
    BOTH
  }

  /**
   * Replicas execute nothing before it is so old ({@code SOURCE_DELAY}): of several throttles the
   * last one counts.
   *
   * @param latency from the commit on the primary to the execution
   */
  record Throttle(Duration latency) implements ReplicationFault {

    public Throttle {
      Ranges.notNegative("latency", latency);
    }

    @Override
    public boolean isDoneAtOnce() {
      return false;
    }
  }

  /** {@code STOP REPLICA}; the threads start again when the fault ends, or by a start. */
  record Stop(Threads threads) implements ReplicationFault {

    @Override
    public boolean isDoneAtOnce() {
      return false;
    }
  }

  /** {@code START REPLICA}. */
  record Start(Threads threads) implements ReplicationFault {

    @Override
    public boolean starts(Threads stopped) {
      return threads == Threads.BOTH || threads == stopped;
    }
  }

  /**
   * A replica becomes the primary.
   *
   * @param force without the former primary, which is neither asked nor told
   */
  record Promote(boolean force) implements ReplicationFault {

    /** Who leads needs none. */
    @Override
    public boolean starts(Threads stopped) {
      return true;
    }
  }

  /**
   * A server replicates from another one from now on.
   *
   * @param source its name
   * @param force although it holds transactions that the other has not
   */
  record Follow(String source, boolean force) implements ReplicationFault {

    @Override
    public boolean starts(Threads stopped) {
      return true;
    }
  }

  /** {@code SET GLOBAL super_read_only}: how a former primary is fenced. */
  record ReadOnly(boolean on) implements ReplicationFault {}

  /** How a server that is added gets what was committed before it came. */
  enum Recovery implements Keyword {
    /** From the primary's log if that still has all of it, else as a copy. */
    AUTO,
    /** As a copy of the primary (the clone plugin). */
    CLONE,
    /** From the primary's log. */
    INCREMENTAL
  }

  /** A server that replicates from nobody becomes a replica of the primary. */
  record AddReplica(Recovery recovery) implements ReplicationFault {

    @Override
    public boolean isRemedy() {
      return true;
    }
  }

  /** A replica replicates no more, and no proxy reads from it. */
  record RemoveReplica() implements ReplicationFault {

    @Override
    public boolean isRemedy() {
      return true;
    }
  }

  /** A replica becomes a fresh copy of its source. */
  record Rebuild() implements ReplicationFault {

    @Override
    public boolean starts(Threads stopped) {
      return true;
    }
  }
}
