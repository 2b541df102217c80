package dev.skew.world.check;

import dev.skew.kernel.RandomSource;
import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A short random history of one key, valid or not, with a brute-force oracle that shares no logic
 * with the checker.
 */
final class SmallHistory {

  /**
   * An operation and its logical times; {@code late} is {@code MAX_VALUE} without a late response.
   */
  record Op(
      Operation operation, int start, int end, Outcome outcome, @Nullable String found, int late) {

    boolean isOptional() {
      return outcome != Outcome.OK && late == Integer.MAX_VALUE;
    }

    /** The latest time at which it can take effect. */
    int deadline() {
      return outcome == Outcome.OK ? end : late;
    }

    boolean isRelevant() {
      return operation.isWrite() ? outcome != Outcome.FAILED : outcome == Outcome.OK;
    }
  }

  private static final String[] FEW_VALUES = {"a", "b"};

  final List<Op> ops = new ArrayList<>();
  final int length;

  /**
   * Simulates a register with latencies and randomly falsifies some responses.
   *
   * @param maxSessions the maximum number of concurrent operations
   */
  SmallHistory(
      RandomSource random,
      int count,
      int maxSessions,
      boolean uniqueValues,
      double errorProbability) {
    int sessions = 1 + random.nextInt(maxSessions);
    int[] free = new int[sessions];
    @Nullable String state = null;
    List<int[]> spans = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int session = random.nextInt(sessions);
      int start = free[session] + 1 + random.nextInt(4);
      int end = start + 1 + random.nextInt(12);
      free[session] = end;
      spans.add(new int[] {start, end, start + random.nextInt(end - start)});
    }
    // Ties would make the order ambiguous, so each event gets its own time.
    List<Integer> byEffect = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byEffect.add(i);
    }
    byEffect.sort((x, y) -> Integer.compare(spans.get(x)[2], spans.get(y)[2]));
    for (int i : byEffect) {
      int start = spans.get(i)[0] * 64 + i;
      int end = spans.get(i)[1] * 64 + 32 + i;
      String newValue = uniqueValues ? "v" + i : FEW_VALUES[random.nextInt(2)];
      state = draw(random, state, newValue, new int[] {start, end}, errorProbability);
    }
    int last = 0;
    for (Op op : ops) {
      last = Math.max(last, Math.max(op.start, op.end));
      last = op.late == Integer.MAX_VALUE ? last : Math.max(last, op.late);
    }
    length = last + 1;
  }

  private @Nullable String draw(
      RandomSource random,
      @Nullable String state,
      String newValue,
      int[] span,
      double errorProbability) {
    boolean falsify = random.nextBoolean(errorProbability);
    boolean unknown = random.nextBoolean(0.2);
    double kind = random.nextDouble();
    if (kind < 0.5) {
      String found = falsify ? randomValue(random) : state;
      add(new Operation.Get("k", Consistency.LINEARIZABLE), span, Outcome.OK, found, random);
      return state;
    }
    boolean effective = unknown ? random.nextBoolean(0.5) : !falsify;
    Outcome outcome = unknown ? Outcome.UNKNOWN : Outcome.OK;
    if (kind < 0.75) {
      add(new Operation.Put("k", newValue), span, outcome, null, random);
      return effective ? newValue : state;
    }
    if (kind < 0.85) {
      add(new Operation.Delete("k"), span, outcome, null, random);
      return effective ? null : state;
    }
    if (random.nextBoolean(0.2)) {
      add(
          new Operation.CompareAndSet("k", "nothing such", newValue),
          span,
          Outcome.FAILED,
          null,
          random);
      return falsify ? newValue : state;
    }
    add(new Operation.CompareAndSet("k", state, newValue), span, outcome, null, random);
    return effective ? newValue : state;
  }

  private void add(
      Operation operation,
      int[] span,
      Outcome outcome,
      @Nullable String found,
      RandomSource random) {
    boolean overwrites = !(operation instanceof Operation.CompareAndSet);
    boolean respondsLate = outcome == Outcome.UNKNOWN && overwrites && random.nextBoolean(0.3);
    ops.add(
        new Op(
            operation,
            span[0],
            span[1],
            outcome,
            found,
            respondsLate ? span[1] + 32 * (1 + random.nextInt(20)) * 2 : Integer.MAX_VALUE));
  }

  private @Nullable String randomValue(RandomSource random) {
    List<String> written = new ArrayList<>();
    for (Op op : ops) {
      if (op.operation instanceof Operation.Put put) {
        written.add(put.value());
      } else if (op.operation instanceof Operation.CompareAndSet write) {
        written.add(write.value());
      }
    }
    int pick = random.nextInt(written.size() + 1);
    return pick == written.size() ? null : written.get(pick);
  }

  /** Tries every order. */
  boolean isLinearizable() {
    List<Op> relevant = ops.stream().filter(Op::isRelevant).toList();
    return search(relevant, 0, null, new HashSet<>());
  }

  private static boolean search(
      List<Op> ops, int placed, @Nullable String state, Set<String> visited) {
    if (!visited.add(placed + "/" + state)) {
      return false;
    }
    int earliestEnd = Integer.MAX_VALUE;
    boolean finished = true;
    for (int i = 0; i < ops.size(); i++) {
      if ((placed >> i & 1) == 0 && !ops.get(i).isOptional()) {
        earliestEnd = Math.min(earliestEnd, ops.get(i).deadline());
        finished = false;
      }
    }
    if (finished) {
      return true;
    }
    for (int i = 0; i < ops.size(); i++) {
      Op op = ops.get(i);
      if ((placed >> i & 1) == 0
          && op.start < earliestEnd
          && isLegal(op, state)
          && search(ops, placed | 1 << i, after(op, state), visited)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isLegal(Op op, @Nullable String state) {
    if (op.operation instanceof Operation.Get) {
      return Objects.equals(op.found, state);
    }
    if (op.operation instanceof Operation.CompareAndSet write) {
      return Objects.equals(write.expected(), state);
    }
    return true;
  }

  private static @Nullable String after(Op op, @Nullable String state) {
    if (op.operation instanceof Operation.Put put) {
      return put.value();
    }
    if (op.operation instanceof Operation.Delete) {
      return null;
    }
    return op.operation instanceof Operation.CompareAndSet write ? write.value() : state;
  }

  /** Whether the checker found no violation. */
  boolean passes() {
    KeyHistory history = new KeyHistory("k", CheckOptions.DEFAULT_BUDGET);
    KeyOperation[] calls = new KeyOperation[ops.size()];
    for (int now = 0; now <= length; now++) {
      for (int i = 0; i < calls.length; i++) {
        Op op = ops.get(i);
        if (op.start == now) {
          calls[i] = history.begin(invocation(i, op));
        } else if (op.end == now && !history.end(calls[i], completion(op, op.outcome))) {
          return false;
        } else if (op.late == now && !history.endLate(calls[i], completion(op, Outcome.OK))) {
          return false;
        }
      }
    }
    if (history.isUndecided()) {
      throw new AssertionError("undecided: " + this);
    }
    return true;
  }

  private static Invocation invocation(int number, Op op) {
    NodeId client = new NodeId(number, "c" + number);
    return new Invocation(number, client, 0, number, client, op.operation, false, op.start);
  }

  private static Completion completion(Op op, Outcome outcome) {
    List<String> values = op.found == null ? List.of() : List.of(op.found);
    return new Completion(op.end, outcome, values, 0, "");
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    ops.stream()
        .sorted((x, y) -> Integer.compare(x.start, y.start))
        .forEach(op -> text.append("\n  ").append(op));
    return text.toString();
  }
}
