package dev.skew.world.check;

import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks the linearizability of the keys that have one value at a time. Siblings, counters and sets
 * do not behave like a register even when they are correct, so they leave the check undecided.
 *
 * <p>It ignores late answers, because a client that gives up can cancel its request. A database
 * then stops waiting for its synchronous replica, and answers with a success that promises nothing.
 */
final class RegistersOnly implements Checker {

  private static final int KEY_BYTES = 100;

  private final Linearizability registers;
  private final Predicate<String> isRegister;
  private final Findings findings;

  /** The keys whose history is incomplete, because an operation on them was left out. */
  private final Set<String> excluded = new HashSet<>(); // never iterated

  /**
   * @param isRegister false for a key that is known to merge its writes
   */
  RegistersOnly(Linearizability registers, Predicate<String> isRegister, Findings findings) {
    this.registers = registers;
    this.isRegister = isRegister;
    this.findings = findings;
  }

  @Override
  public void onInvoked(Invocation invocation) {
    List<String> keys = invocation.operation().keys();
    if (keys.stream().allMatch(isRegister) && !hasExcludedKey(invocation)) {
      registers.onInvoked(invocation);
    } else {
      exclude(keys);
    }
  }

  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    if (!invocation.operation().isWrite() && completion.values().size() > 1) {
      exclude(invocation.operation().keys());
    }
    registers.onCompleted(
        invocation, hasExcludedKey(invocation) ? withoutResult(completion) : completion);
  }

  private boolean hasExcludedKey(Invocation invocation) {
    return invocation.operation().keys().stream().anyMatch(excluded::contains);
  }

  private void exclude(List<String> keys) {
    if (excluded.isEmpty()) {
      findings.undecided(
          "the key "
              + keys.get(0)
              + " can have siblings or merged values; expect linearizability only of keys that"
              + " have one value, as with last-write-wins");
    }
    excluded.addAll(keys);
  }

  private static Completion withoutResult(Completion completion) {
    return new Completion(completion.atNanos(), Outcome.UNKNOWN, List.of(), 0, completion.error());
  }

  @Override
  public long estimatedBytes() {
    return registers.estimatedBytes() + (long) KEY_BYTES * excluded.size();
  }
}
