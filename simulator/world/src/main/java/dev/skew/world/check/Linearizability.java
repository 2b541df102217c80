package dev.skew.world.check;

import dev.skew.kernel.SequenceMap;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks that the history of each key is linearizable.
 *
 * <p>Keys are checked separately, because linearizability is local (Herlihy and Wing,
 * "Linearizability: a correctness condition for concurrent objects", 1990). So each put of a
 * transaction is checked as a write of its key, and its atomicity is not. A failed compare-and-set
 * counts as a no-op, without a check that the values differed.
 */
final class Linearizability implements Checker {

  /** The number of timed-out writes for which late responses are processed. */
  private static final int MAX_TIMED_OUT = 10_000;

  private final CheckOptions options;
  private final Findings findings;
  private final Map<String, KeyHistory> keys = new HashMap<>();
  private final SequenceMap<List<Part>> inFlight = new SequenceMap<>();
  private final Map<Long, List<Part>> timedOut = new LinkedHashMap<>();
  private long keyBytes;

  /** The part of an operation that affects one key. */
  private record Part(KeyHistory key, KeyOperation call) {}

  Linearizability(CheckOptions options, Findings findings) {
    this.options = options;
    this.findings = findings;
  }

  @Override
  public void onInvoked(Invocation invocation) {
    Operation operation = invocation.operation();
    if (operation instanceof Operation.Get get && !options.linearizes(get.consistency())) {
      return;
    }
    List<String> names = operation.keys();
    if (names.size() == 1) {
      inFlight.put(invocation.id(), List.of(begin(names.get(0), invocation)));
      return;
    }
    List<Part> parts = new ArrayList<>(names.size());
    for (int i = 0; i < names.size(); i++) {
      if (names.indexOf(names.get(i)) == i) {
        parts.add(begin(names.get(i), invocation));
      }
    }
    inFlight.put(invocation.id(), parts);
  }

  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    List<Part> parts = inFlight.remove(invocation.id());
    if (parts == null) {
      return;
    }
    findings.checked();
    for (int i = 0; i < parts.size(); i++) {
      Part part = parts.get(i);
      if (!part.key.end(part.call, completion)) {
        report(part, completion);
      }
      reportIfUndecided(part.key);
      keyBytes += part.key.takeGrowthBytes();
    }
    if (completion.outcome() == Outcome.UNKNOWN && invocation.operation().isWrite()) {
      if (timedOut.size() == MAX_TIMED_OUT) {
        timedOut.remove(timedOut.keySet().iterator().next());
      }
      timedOut.put(invocation.id(), parts);
    }
  }

  @Override
  public void onLateAnswer(Invocation invocation, Completion completion) {
    List<Part> parts = timedOut.remove(invocation.id());
    if (parts == null) {
      return;
    }
    for (Part part : parts) {
      if (!part.key.endLate(part.call, completion)) {
        report(part, completion);
      }
      reportIfUndecided(part.key);
    }
  }

  private Part begin(String name, Invocation invocation) {
    KeyHistory key = keys.get(name);
    if (key == null) {
      key = new KeyHistory(name, options.linearizabilityBudget());
      keys.put(name, key);
    }
    return new Part(key, key.begin(invocation));
  }

  private void reportIfUndecided(KeyHistory key) {
    if (key.isUndecided()) {
      findings.undecided(
          "more than "
              + options.linearizabilityBudget()
              + " possible orderings of the operations on "
              + key.key
              + "; later operations were not checked");
    }
  }

  private void report(Part part, Completion completion) {
    Operation operation = part.call.invocation.operation();
    String subject =
        operation.isWrite()
            ? "the response \"" + completion.outcome().label() + "\" to a write"
            : "a read returning " + EvidenceFormat.readResult(completion.values());
    String evidence =
        findings.wantsEvidence()
            ? Counterexample.of(part.key, part.call, options.linearizabilityBudget())
            : "";
    findings.violation(
        completion.atNanos(),
        "no linearization explains " + subject + " on " + part.key.key,
        evidence);
  }

  @Override
  public long estimatedBytes() {
    return keyBytes + timedOut.size() * 250L;
  }
}
