package dev.skew.system.store;

import dev.skew.kernel.text.PercentEncoding;
import dev.skew.world.fault.Fault;

/** An operator's request for one key, which the selected node coordinates. */
sealed interface KeyAction extends Fault {

  /** The longest percent-encoded key or value; two of them fit into one command line. */
  int MAX_TEXT_LENGTH = 1_800;

  /** A time in the year 2255, whose nanoseconds still fit into a long. */
  long MAX_TIMESTAMP_MICROS = 9_000_000_000_000_000L;

  /** The key with its keyspace, such as {@code users:alice}. */
  String key();

  ConsistencyLevel level();

  @Override
  default boolean isRemedy() {
    return true;
  }

  /** A request that changes its key. */
  sealed interface Write extends KeyAction {

    /** The client's timestamp, since the Unix epoch; 0 leaves it to the coordinator. */
    long timestampMicros();
  }

  record Put(String key, String value, ConsistencyLevel level, long timestampMicros)
      implements Write {}

  record Delete(String key, ConsistencyLevel level, long timestampMicros) implements Write {}

  record Get(String key, ConsistencyLevel level) implements KeyAction {

    @Override
    public boolean isRead() {
      return true;
    }
  }

  static boolean fits(String text) {
    return PercentEncoding.encode(text).length() <= MAX_TEXT_LENGTH;
  }
}
