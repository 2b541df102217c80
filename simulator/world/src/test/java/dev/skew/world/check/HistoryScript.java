package dev.skew.world.check;

import dev.skew.world.kv.Consistency;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.History;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds a client history for a test, with one millisecond per event. */
final class HistoryScript {

  static final long STEP_NANOS = 1_000_000;

  private final History history = new History();
  private final List<Violation> violations = new ArrayList<>();
  private final CheckSuite suite;
  private NodeId node = new NodeId(0, "n0");
  private long nowNanos;

  HistoryScript(CheckOptions options) {
    this(options, WriteLog.DEFAULT_DIGEST_LIMIT, Integer.MAX_VALUE);
  }

  HistoryScript(CheckOptions options, int writeDigests, int acknowledgedWrites) {
    this.suite = new CheckSuite(options, writeDigests, acknowledgedWrites, violations::add);
    history.observe(suite);
  }

  static HistoryScript ofConsensus() {
    return new HistoryScript(CheckOptions.forConsensus());
  }

  static HistoryScript ofStore() {
    return new HistoryScript(CheckOptions.forQuorumStore());
  }

  CheckSuite suite() {
    return suite;
  }

  long nowNanos() {
    return nowNanos;
  }

  /** Sends later requests to another node. */
  HistoryScript switchNode() {
    node = new NodeId(node.index() + 1, "n" + (node.index() + 1));
    return this;
  }

  HistoryScript sleep(long nanos) {
    nowNanos += nanos;
    return this;
  }

  Invocation begin(String session, Operation operation) {
    nowNanos += STEP_NANOS;
    NodeId client = new NodeId(session.charAt(0), session.substring(0, 1));
    int number = session.length() > 1 ? session.charAt(1) - '0' : 0;
    long id = history.nextId();
    Invocation invocation =
        new Invocation(id, client, number, id, node, operation, false, nowNanos);
    history.invoked(invocation);
    return invocation;
  }

  void end(Invocation invocation, Outcome outcome, String... values) {
    nowNanos += STEP_NANOS;
    history.completed(invocation, new Completion(nowNanos, outcome, List.of(values), 0, ""));
  }

  void endLate(Invocation invocation, Outcome outcome) {
    nowNanos += STEP_NANOS;
    history.answeredLate(invocation, new Completion(nowNanos, outcome, List.of(), 0, ""));
  }

  Invocation beginPut(String session, String key, String value) {
    return begin(session, new Operation.Put(key, value));
  }

  Invocation beginGet(String session, String key) {
    return begin(session, new Operation.Get(key, Consistency.LINEARIZABLE));
  }

  HistoryScript put(String session, String key, String value) {
    end(beginPut(session, key, value), Outcome.OK);
    return this;
  }

  HistoryScript delete(String session, String key) {
    end(begin(session, new Operation.Delete(key)), Outcome.OK);
    return this;
  }

  HistoryScript cas(
      String session, String key, @Nullable String expected, String value, Outcome outcome) {
    end(begin(session, new Operation.CompareAndSet(key, expected, value)), outcome);
    return this;
  }

  HistoryScript get(String session, String key, String... values) {
    end(beginGet(session, key), Outcome.OK, values);
    return this;
  }

  HistoryScript getStale(String session, String key, String... values) {
    end(begin(session, new Operation.Get(key, Consistency.SERIALIZABLE)), Outcome.OK, values);
    return this;
  }

  /** Ends the run a minute later. */
  HistoryScript finish(StoreView store) {
    nowNanos += 60_000_000_000L;
    suite.finish(nowNanos, store);
    return this;
  }

  List<Violation> violations() {
    return violations;
  }

  /** The names of the violated invariants, in order of detection. */
  List<String> violatedInvariants() {
    return violations.stream().map(Violation::invariant).distinct().toList();
  }

  CheckReport report(CheckKind kind) {
    return suite.reports().stream()
        .filter(report -> report.checker().equals(kind.label()))
        .findFirst()
        .orElseThrow();
  }
}
