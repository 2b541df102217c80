package dev.skew.world.quorum;

import dev.skew.world.quorum.StoreCounters.Counter;
import dev.skew.world.quorum.StoreMessage.Cause;

/** Writes the merged row of a read back to the replicas whose responses were stale. */
record ReadRepair(StoreContext context, Replica replica, CommitLog log) {

  /** The receiver stores the row for itself, and not as a hint for another replica. */
  private static final int NO_HINT = -1;

  private enum Mode {
    BLOCKING(Counter.READ_REPAIRS_BLOCKING),
    BACKGROUND(Counter.READ_REPAIRS_BACKGROUND);

    private final Counter counter;

    Mode(Counter counter) {
      this.counter = counter;
    }
  }

  /** Starts repairs whose acknowledgments the read awaits before it responds. */
  void startBlocking(ReadOperation read) {
    read.isRepairing = true;
    read.repairMask = read.staleMask();
    repair(read, Mode.BLOCKING);
  }

  /** Starts repairs that nobody waits for. */
  void startInBackground(ReadOperation read) {
    repair(read, Mode.BACKGROUND);
  }

  private void repair(ReadOperation read, Mode mode) {
    Row merged = read.merged;
    int stale = read.staleMask();
    if (merged == null || stale == 0) {
      return;
    }
    KeyedRow keyed = new KeyedRow(read.key, markHearsay(read, merged));
    for (int i = 0; i < read.queried; i++) {
      if (ReadOperation.includes(stale, i)) {
        read.replaceResponse(i, keyed.row());
        send(read, read.replicas[i], keyed, mode);
      }
    }
  }

  /** Marks writes with too few witnesses as hearsay, so that a repair cannot confirm a forgery. */
  private Row markHearsay(ReadOperation read, Row merged) {
    if (!context.settings.detectsByzantine()) {
      return merged;
    }
    int needed = context.settings.byzantine().witnessesNeeded();
    return merged.vouched(write -> read.witnesses(write) < needed);
  }

  private void send(ReadOperation read, int place, KeyedRow keyed, Mode mode) {
    context.counters.increment(mode.counter);
    context.record(
        new StoreEvent.ReadRepaired(
            context.self, context.ring.at(place), read.key, mode == Mode.BLOCKING));
    Cause cause = Cause.READ_REPAIR;
    if (place == context.place) {
      replica.apply(keyed, cause);
      log.acknowledgeWhenDurable(new CommitLog.Ack(place, read.id, cause));
    } else {
      context.send(place, new StoreMessage.Mutate(context.stamp(), read.id, keyed, cause, NO_HINT));
    }
  }
}
