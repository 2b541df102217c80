package dev.skew.system.postgres.fault;

import dev.skew.system.postgres.engine.Vacuum;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.Quantities;
import java.time.Duration;

/** The faults of the database. */
public sealed interface PostgresFault extends Fault {

  record FreezePatroni() implements PostgresFault {}

  record KillPostmaster() implements PostgresFault {}

  record ConnectionLeak(double perSecond) implements PostgresFault {
    public ConnectionLeak {
      requireRate(perSecond, 100);
    }
  }

  /**
   * A transaction that stays open.
   *
   * @param rowShare the fraction of the rows that it has updated
   */
  record IdleTransaction(double rowShare) implements PostgresFault {}

  record Migration(Duration takes) implements PostgresFault {}

  record LockQueue() implements PostgresFault {}

  record SlowQuery(int count) implements PostgresFault {
    public SlowQuery {
      if (count < 1 || count > 1_000) {
        throw new IllegalArgumentException("count must be between 1 and 1000, got " + count);
      }
    }
  }

  record BadPlan(Duration takes) implements PostgresFault {
    public BadPlan {
      if (takes.isZero()) {
        throw new IllegalArgumentException("takes must be above 0s");
      }
    }
  }

  record FailingStatements(double share) implements PostgresFault {}

  record Deadlocks(double perSecond) implements PostgresFault {
    public Deadlocks {
      requireRate(perSecond, 100);
    }
  }

  record BulkLoad(long walBytes, double perSecond) implements PostgresFault {
    public BulkLoad {
      requireRate(perSecond, 200_000);
      if (walBytes > 200L << 20) {
        throw new IllegalArgumentException(
            "wal must be at most 200MiB, got " + Quantities.size(walBytes));
      }
    }
  }

  record AbandonedSlot(String name) implements PostgresFault {
    public AbandonedSlot {
      PostgresAction.requireSlotName(name);
    }
  }

  record ArchiveFailure() implements PostgresFault {}

  /**
   * A prepared transaction that nothing finishes.
   *
   * @param age the transactions that have committed since
   */
  record PreparedTransaction(long age) implements PostgresFault {
    public static final String GID = "batch-1";

    public PreparedTransaction {
      if (age < 0 || age > Vacuum.STOP_AGE) {
        throw new IllegalArgumentException(
            "age must be between 0 and " + Vacuum.STOP_AGE + ", got " + age);
      }
    }
  }

  private static void requireRate(double perSecond, int max) {
    if (!(perSecond >= 1.0 / 3600 && perSecond <= max)) {
      throw new IllegalArgumentException(
          "rate must be between 1/h and " + max + "/s, got " + Quantities.frequency(perSecond));
    }
  }
}
