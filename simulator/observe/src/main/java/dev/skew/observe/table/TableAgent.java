package dev.skew.observe.table;

import dev.skew.kernel.Trace;
import java.util.List;

/** Fills SQL tables during one run. */
public interface TableAgent {

  default List<Table> tables() {
    return List.of();
  }

  /** Subscribes to the trace events that it records. */
  default void listenTo(Trace trace) {}

  /** Polls a machine of any role, at a virtual time and the corresponding wall clock time. */
  default void sample(Machine machine, long atNanos, long nowNanos) {}
}
