package dev.skew.world.fault;

import dev.skew.kernel.text.Keyword;
import java.time.Duration;
import java.util.Set;

/** A fault of a node's process, CPU or disk. */
public sealed interface NodeFault extends Fault {

  @Override
  default <R> R accept(Fault.Handler<R> handler) {
    return handler.onNode(this);
  }

  <R> R acceptNode(Handler<R> handler);

  @Override
  default boolean holdsDown() {
    return this instanceof Crash || this instanceof Restart;
  }

  /** A visitor over the kinds of node fault. */
  interface Handler<R> {
    R onCrash(Crash fault);

    R onRestart(Restart fault);

    R onPause(Pause fault);

    R onSlow(Slow fault);

    R onDisk(Disk fault);

    R onLie(Lie fault);
  }

  /** The kind of crash, which determines the data left on disk. */
  enum CrashKind implements Keyword {
    /** {@code kill -9}: the kernel keeps running and flushes the process's writes. */
    KILL,
    /** Power loss: unsynced writes are lost. */
    POWER,
    /** Power loss during a write: the last record is torn. */
    TORN
  }

  /** The kind of disk fault. */
  enum DiskTrouble implements Keyword {
    /** Every sync takes longer. */
    SLOW,
    /** Writes block until the fault ends. */
    STALL,
    /** Writes fail for lack of space. */
    FULL
  }

  /** The process dies; it starts again when the fault ends, or by a restart. */
  record Crash(CrashKind kind) implements NodeFault {

    @Override
    public <R> R acceptNode(Handler<R> handler) {
      return handler.onCrash(this);
    }
  }

  /**
   * Restarts the process, or starts it if it is down.
   *
   * @param down the downtime
   */
  record Restart(Duration down) implements NodeFault {

    public Restart {
      Ranges.notNegative("down", down);
    }

    @Override
    public <R> R acceptNode(Handler<R> handler) {
      return handler.onRestart(this);
    }
  }

  /** Suspends the process, as SIGSTOP or a long GC pause does. */
  record Pause() implements NodeFault {

    @Override
    public <R> R acceptNode(Handler<R> handler) {
      return handler.onPause(this);
    }
  }

  /**
   * Slows down the CPU.
   *
   * @param factor the multiplier of service times, at least 1
   */
  record Slow(double factor) implements NodeFault {

    public Slow {
      Ranges.between("factor", factor, 1, 100_000);
    }

    @Override
    public <R> R acceptNode(Handler<R> handler) {
      return handler.onSlow(this);
    }

    @Override
    public boolean isNeutral() {
      return factor == 1;
    }
  }

  /**
   * A disk fault.
   *
   * @param latency added to every sync by {@link DiskTrouble#SLOW}, otherwise zero
   */
  record Disk(DiskTrouble trouble, Duration latency) implements NodeFault {

    public Disk {
      Ranges.notNegative("latency", latency);
      if (trouble != DiskTrouble.SLOW && !latency.isZero()) {
        throw new IllegalArgumentException("latency requires --fault slow");
      }
    }

    @Override
    public <R> R acceptNode(Handler<R> handler) {
      return handler.onDisk(this);
    }
  }

  /**
   * Makes the node Byzantine: it sends falsified responses to its peers.
   *
   * @param probability the probability that an eligible response is falsified
   * @param what at least one behavior, all either of store nodes or of consensus members
   */
  record Lie(double probability, Set<Untruth> what) implements NodeFault {

    public Lie {
      if (!(probability > 0 && probability <= 1)) {
        throw new IllegalArgumentException(
            "probability must be in (0, 1], got " + Quantities.number(probability));
      }
      if (what.isEmpty()) {
        throw new IllegalArgumentException("at least one Byzantine behavior is required");
      }
      if (what.contains(Untruth.VOTE) && what.size() > 1) {
        throw new IllegalArgumentException(
            "--what vote applies to consensus members and the other behaviors to"
                + " store nodes; use two commands");
      }
    }

    @Override
    public <R> R acceptNode(Handler<R> handler) {
      return handler.onLie(this);
    }
  }
}
