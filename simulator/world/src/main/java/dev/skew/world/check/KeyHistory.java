package dev.skew.world.check;

import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Feeds the operations on one key to its {@link KeyLinearizer}, and retains the latest for a
 * counterexample.
 */
final class KeyHistory {

  private static final int MAX_RECENT = 64;

  final String key;
  private final KeyLinearizer linearizer;
  private final ArrayDeque<KeyOperation> recent = new ArrayDeque<>();
  private long events;
  private long reportedBytes;

  KeyHistory(String key, int budget) {
    this(key, budget, List.of(KeyLinearizer.ABSENT));
  }

  KeyHistory(String key, int budget, Collection<String> initial) {
    this.key = key;
    this.linearizer = new KeyLinearizer(budget, initial);
  }

  KeyOperation begin(Invocation invocation) {
    KeyOperation call = new KeyOperation(invocation, ++events);
    startInLinearizer(call);
    if (recent.size() == MAX_RECENT) {
      recent.remove();
    }
    recent.add(call);
    return call;
  }

  /** Returns false if no linearization explains the response. */
  boolean end(KeyOperation call, Completion completion) {
    call.endedAt = ++events;
    call.completion = completion;
    OpenWrite write = call.write;
    if (write == null) {
      return endRead(call, completion);
    }
    return switch (completion.outcome()) {
      case OK -> linearizer.completeWrite(write);
      case FAILED -> linearizer.failWrite(write);
      case UNKNOWN -> {
        linearizer.abandonWrite(write);
        yield true;
      }
    };
  }

  /**
   * Handles the acknowledgment of a write that had timed out, which has now taken effect. Late
   * failures and conditional writes are ignored, because the search has discarded the orders that
   * they would distinguish.
   */
  boolean endLate(KeyOperation call, Completion completion) {
    OpenWrite write = call.write;
    if (write == null || write.closed || write.substituted || !write.overwrites()) {
      return true;
    }
    if (completion.outcome() != Outcome.OK) {
      return true;
    }
    call.endedAt = ++events;
    call.completion = completion;
    return linearizer.completeWrite(write);
  }

  boolean isUndecided() {
    return linearizer.isBudgetExceeded();
  }

  /** The latest operations, in order of invocation. */
  List<KeyOperation> recent() {
    return List.copyOf(recent);
  }

  /** The result of a read, as a value of the linearizer. */
  static String valueOf(Completion completion) {
    return completion.values().isEmpty() ? KeyLinearizer.ABSENT : completion.values().get(0);
  }

  private boolean endRead(KeyOperation call, Completion completion) {
    if (completion.outcome() == Outcome.OK) {
      return linearizer.completeRead(call.readStartedAt, valueOf(completion));
    }
    linearizer.dropRead(call.readStartedAt);
    return true;
  }

  private void startInLinearizer(KeyOperation call) {
    Operation operation = call.invocation.operation();
    if (operation instanceof Operation.Put put) {
      call.write = linearizer.beginWrite(null, put.value());
    } else if (operation instanceof Operation.Delete) {
      call.write = linearizer.beginWrite(null, KeyLinearizer.ABSENT);
    } else if (operation instanceof Operation.CompareAndSet write) {
      String expected = write.expected() == null ? KeyLinearizer.ABSENT : write.expected();
      call.write = linearizer.beginWrite(expected, write.value());
    } else if (operation instanceof Operation.Transaction transaction) {
      call.write = linearizer.beginWrite(null, lastValue(transaction));
    } else {
      call.readStartedAt = linearizer.beginRead();
    }
  }

  /** The last put of a key in a transaction wins. */
  private String lastValue(Operation.Transaction transaction) {
    List<String> values = new ArrayList<>(1);
    for (Operation.Put put : transaction.puts()) {
      if (put.key().equals(key)) {
        values.add(put.value());
      }
    }
    return values.get(values.size() - 1);
  }

  /** Estimated heap of recent operations and the search state. */
  long estimatedBytes() {
    return 600
        + recent.size() * 250L
        + linearizer.slotCount() * 300L
        + linearizer.configurationCount() * 100L;
  }

  /** The change of {@link #estimatedBytes} since the last call. */
  long takeGrowthBytes() {
    long before = reportedBytes;
    reportedBytes = estimatedBytes();
    return reportedBytes - before;
  }
}
