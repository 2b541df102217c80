package dev.skew.world.check;

import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Checks that no read, however stale, returns a value that was never written to its key or whose
 * write failed, or returns one write twice.
 *
 * @param duplicates receives the reads that return one write twice
 */
record PhantomReads(WriteLog log, Findings phantoms, Findings duplicates) implements Checker {

  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    if (completion.outcome() == Outcome.FAILED) {
      onRejected(log.writesOf(invocation), completion.atNanos());
    }
    if (completion.outcome() == Outcome.OK && invocation.operation() instanceof Operation.Get get) {
      WriteLog.KeyWrites writes = log.of(get.key());
      if (writes.isUnchecked()) {
        phantoms.undecided(writes.whyUnchecked());
        return;
      }
      phantoms.checked();
      List<String> values = completion.values();
      for (int i = 0; i < values.size(); i++) {
        checkValue(writes, values.get(i), invocation, completion);
      }
      if (values.size() > 1) {
        checkDuplicates(invocation, completion);
      }
    }
  }

  private void checkValue(
      WriteLog.KeyWrites writes, String value, Invocation read, Completion completion) {
    KnownWrite write = writes.find(value);
    if (write != null && !write.rejected) {
      log.markObserved(write, completion.atNanos());
      return;
    }
    if (log.isRejected(writes, value)) {
      phantoms.violation(
          completion.atNanos(),
          "a read of " + writes.key + " returned " + value + " from a rejected write",
          (write == null ? "" : write + " -> failed\n") + EvidenceFormat.line(read, completion));
    } else if (log.settledNanos(writes, value) == WriteLog.UNKNOWN_VALUE) {
      if (log.hasEvicted()) {
        phantoms.beyondRetention(
            1,
            value + ", read from " + writes.key + ", may predate the retained history",
            "writeDigests");
        return;
      }
      phantoms.violation(
          completion.atNanos(),
          "a read of "
              + writes.key
              + " returned "
              + value
              + ", which was never written to that key",
          EvidenceFormat.line(read, completion));
    }
  }

  private void onRejected(List<KnownWrite> writes, long atNanos) {
    for (KnownWrite write : writes) {
      if (write.observed && !write.keyWrites.isUnchecked()) {
        phantoms.violation(
            atNanos,
            "a write to " + write.keyWrites.key + " was rejected after its value had been read",
            write + " -> failed at " + EvidenceFormat.time(atNanos));
      }
    }
  }

  private void checkDuplicates(Invocation read, Completion completion) {
    duplicates.checked();
    Set<String> seen = new HashSet<>();
    for (String value : completion.values()) {
      if (!seen.add(value)) {
        duplicates.violation(
            completion.atNanos(),
            "a read returned the same write twice: " + value,
            EvidenceFormat.line(read, completion));
        return;
      }
    }
  }
}
