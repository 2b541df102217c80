package dev.skew.world.fault;

import dev.skew.kernel.text.Keyword;
import java.time.Duration;

/** A fault of, or operator action on, asynchronous replication from a source to its replicas. */
public sealed interface ReplicationFault extends Fault {

  @Override
  default <R> R accept(Fault.Handler<R> handler) {
    return handler.onReplication(this);
  }

  /** Whether it is a one-time action that leaves nothing active. */
  default boolean isDoneAtOnce() {
    return true;
  }

  /** Whether it starts the given stopped threads. */
  default boolean starts(Threads stopped) {
    return false;
  }

  /** One-time commands are operator actions; lasting ones are faults. */
  @Override
  default boolean isOperatorAct() {
    return isDoneAtOnce();
  }

  /** The threads of a replica. */
  enum Threads implements Keyword {
    IO,
    SQL,
    BOTH
  }

  /**
   * Delays execution on replicas ({@code SOURCE_DELAY}); of several throttles, the last applies.
   *
   * @param latency the time from the commit on the primary to the execution
   */
  record Throttle(Duration latency) implements ReplicationFault {

    public Throttle {
      Ranges.notNegative("latency", latency);
    }

    @Override
    public boolean isDoneAtOnce() {
      return false;
    }

    @Override
    public boolean isNeutral() {
      return latency.isZero();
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
   * Promotes a replica to primary.
   *
   * @param force whether to promote without contacting the former primary
   */
  record Promote(boolean force) implements ReplicationFault {

    /** A primary needs no replication threads. */
    @Override
    public boolean starts(Threads stopped) {
      return true;
    }
  }

  /**
   * Changes the source of a server.
   *
   * @param source the name of the new source
   * @param force even if the server has transactions that the source lacks
   */
  record Follow(String source, boolean force) implements ReplicationFault {

    @Override
    public boolean starts(Threads stopped) {
      return true;
    }
  }

  /** {@code SET GLOBAL super_read_only}, which fences a former primary. */
  record ReadOnly(boolean on) implements ReplicationFault {}

  /** How an added server obtains earlier transactions. */
  enum Recovery implements Keyword {
    /** From the primary's log if it is complete, otherwise by cloning. */
    AUTO,
    /** Obtains them by cloning the primary (the clone plugin). */
    CLONE,
    /** Obtains them from the primary's log. */
    INCREMENTAL
  }

  /** Makes a server without a source a replica of the primary. */
  record AddReplica(Recovery recovery) implements ReplicationFault {

    @Override
    public boolean isRemedy() {
      return true;
    }
  }

  /** Stops replication and removes the replica from proxies. */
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
