package dev.skew.world.check;

import dev.skew.kernel.SimTime;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formats evidence as one operation per line, with its times. */
final class EvidenceFormat {

  private EvidenceFormat() {}

  static String time(long nanos) {
    return new SimTime(nanos).toString();
  }

  static String span(long fromNanos, long toNanos) {
    return time(fromNanos) + " .. " + (toNanos == KnownWrite.NEVER ? "?" : time(toNanos));
  }

  static String session(NodeId client, int session) {
    return client.name() + "/" + session;
  }

  static String readResult(List<String> values) {
    return values.isEmpty() ? "nothing" : String.join(" | ", values);
  }

  /** Formats an operation and its outcome; a null completion means that it is in flight. */
  static String line(Invocation invocation, @Nullable Completion completion) {
    long endNanos =
        completion == null || completion.outcome() == Outcome.UNKNOWN
            ? KnownWrite.NEVER
            : completion.atNanos();
    return span(invocation.invokedNanos(), endNanos)
        + " "
        + session(invocation.client(), invocation.session())
        + " "
        + describe(invocation.operation())
        + " -> "
        + result(invocation.operation(), completion);
  }

  private static String result(Operation operation, @Nullable Completion completion) {
    if (completion == null) {
      return "in flight";
    }
    if (completion.outcome() == Outcome.OK && !operation.isWrite()) {
      return readResult(completion.values());
    }
    return completion.outcome().label();
  }

  private static String describe(Operation operation) {
    if (operation instanceof Operation.Get get) {
      return "read " + get.key();
    }
    if (operation instanceof Operation.Put put) {
      return "wrote " + put.key() + " = " + put.value();
    }
    if (operation instanceof Operation.Delete delete) {
      return "deleted " + delete.key();
    }
    if (operation instanceof Operation.CompareAndSet write) {
      String expected = write.expected() == null ? "nothing" : write.expected();
      return "changed " + write.key() + " from " + expected + " to " + write.value();
    }
    if (operation instanceof Operation.Transaction transaction) {
      List<String> puts = new ArrayList<>();
      for (Operation.Put put : transaction.puts()) {
        puts.add(put.key() + " = " + put.value());
      }
      return "wrote " + String.join(" and ", puts);
    }
    throw new AssertionError("unknown operation " + operation);
  }
}
