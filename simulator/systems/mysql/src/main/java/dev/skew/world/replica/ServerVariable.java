package dev.skew.world.replica;

import dev.skew.kernel.SimTime;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The system variables that {@code SET GLOBAL} and {@code SET PERSIST} can change. */
public enum ServerVariable {
  MAX_CONNECTIONS(1, 100_000, 1),
  /** A connection keeps the value that was set when it was opened. */
  WAIT_TIMEOUT(1, 31_536_000, SimTime.SECOND),
  INNODB_LOCK_WAIT_TIMEOUT(1, 1_073_741_824, SimTime.SECOND),
  LONG_QUERY_TIME(0, 31_536_000, SimTime.SECOND),
  /** Zero disables expiry. */
  BINLOG_EXPIRE_LOGS_SECONDS(0, 4_294_967_295L, SimTime.SECOND),
  /** The longest wait for a metadata lock. */
  LOCK_WAIT_TIMEOUT(1, 31_536_000, SimTime.SECOND),
  /** Turning it off also turns {@code super_read_only} off. */
  READ_ONLY(0, 1, 1),
  /** Turning it on also turns {@code read_only} on. */
  SUPER_READ_ONLY(0, 1, 1),
  RPL_SEMI_SYNC_SOURCE_ENABLED(0, 1, 1),
  RPL_SEMI_SYNC_SOURCE_TIMEOUT(0, 4_294_967_295L, SimTime.MILLISECOND),
  /** It takes effect when the receiver starts. */
  RPL_SEMI_SYNC_REPLICA_ENABLED(0, 1, 1);

  private final long min;
  private final long max;
  private final long scale;

  ServerVariable(long min, long max, long scale) {
    this.min = min;
    this.max = max;
    this.scale = scale;
  }

  /** Finds a variable by its name, in any case. */
  public static Optional<ServerVariable> named(String name) {
    return Stream.of(values()).filter(each -> each.name().equalsIgnoreCase(name)).findFirst();
  }

  /** Its name in MySQL. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public long min() {
    return min;
  }

  public long max() {
    return max;
  }

  /** Whether it is {@code ON} or {@code OFF}. */
  public boolean isSwitch() {
    return max == 1;
  }

  /** The plugin without which it does not exist. */
  public Optional<Plugin> plugin() {
    return Stream.of(Plugin.values()).filter(each -> name().startsWith(each.name())).findFirst();
  }

  /** The ratio of the stored value, in which times are nanoseconds, to the displayed one. */
  long scale() {
    return scale;
  }
}
