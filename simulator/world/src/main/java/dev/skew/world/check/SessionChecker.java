package dev.skew.world.check;

import dev.skew.kernel.SequenceMap;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks the session guarantees (Terry et al., "Session guarantees for weakly consistent replicated
 * data", 1994) and causality, as clients observe them.
 *
 * <p>A value is definitely older than a write if it was acknowledged or read before that write
 * started; concurrent writes may have any order. A read is a violation if all of its values are
 * definitely older than
 *
 * <ul>
 *   <li>a write of its own session, acknowledged before the read started (read your writes);
 *   <li>a value that its session has read, or if it returns a value that the session has seen
 *       replaced (monotonic reads);
 *   <li>a write that causally precedes, through another session, a value that the session has read
 *       (causality).
 * </ul>
 *
 * <p>Monotonic writes are violated if a session's later write and then its earlier one are read at
 * the same node (another node may just lag), or if the earlier one is the final value. Reads of
 * every consistency level are checked, even those that may be stale.
 */
final class SessionChecker implements Checker {

  /** The findings of each guarantee. */
  record Guarantees(
      Findings readYourWrites,
      Findings monotonicReads,
      Findings monotonicWrites,
      Findings causality) {}

  /** A read in flight, with the state of its session at its start. */
  private record PendingRead(
      SessionState.KeyState keyState,
      @Nullable KnownWrite own,
      @Nullable KnownWrite seen,
      @Nullable NodeId seenAt,
      @Nullable KnownWrite cause) {}

  private final WriteLog log;
  private final boolean isRegister;
  private final Guarantees guarantees;
  private final Map<NodeId, List<SessionState>> sessions = new LinkedHashMap<>();
  private final SequenceMap<PendingRead> inFlight = new SequenceMap<>();
  private long sessionBytes;

  /** The reads that could have violated a guarantee, because their session knew of a value. */
  private long readsOfOwnWrites;

  private long repeatedReads;
  private long readsOfCauses;

  /**
   * @param isRegister whether a deletion removes any value; otherwise it may leave versions that
   *     its session had not read, and implies no guarantee
   */
  SessionChecker(WriteLog log, boolean isRegister, Guarantees guarantees) {
    this.log = log;
    this.isRegister = isRegister;
    this.guarantees = guarantees;
  }

  @Override
  public void onInvoked(Invocation invocation) {
    SessionState session = sessionOf(invocation);
    if (invocation.operation() instanceof Operation.Get get) {
      WriteLog.KeyWrites key = log.of(get.key());
      SessionState.KeyState keyState = session.of(key);
      KnownWrite cause = session.causeOf(key);
      inFlight.put(
          invocation.id(),
          new PendingRead(keyState, keyState.own, keyState.seen, keyState.seenAt, cause));
      return;
    }
    List<KnownWrite> writes = log.writesOf(invocation);
    KnownWrite[] causes = session.causes();
    for (int i = 0; i < writes.size(); i++) {
      writes.get(i).causes = causes;
    }
  }

  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    if (invocation.operation() instanceof Operation.Get get) {
      PendingRead pending = inFlight.remove(invocation.id());
      if (pending != null && completion.outcome() == Outcome.OK) {
        WriteLog.KeyWrites writes = log.of(get.key());
        if (writes.isUnchecked()) {
          guarantees.readYourWrites.undecided(writes.whyUnchecked());
          return;
        }
        Read read = new Read(invocation, completion, writes);
        checkRead(read, pending);
        learn(sessionOf(invocation), pending.keyState, read);
      }
    } else if (completion.outcome() == Outcome.OK) {
      SessionState session = sessionOf(invocation);
      List<KnownWrite> writes = log.writesOf(invocation);
      for (int i = 0; i < writes.size(); i++) {
        KnownWrite write = writes.get(i);
        if (!write.isDeletion || isRegister) {
          SessionState.KeyState keyState = session.of(write.keyWrites);
          keyState.own = keyState.own == null ? write : KnownWrite.later(keyState.own, write);
          session.learn(write);
        }
      }
      guarantees.monotonicWrites.checked();
    }
  }

  /** Checks that no final value is an earlier write of a session that wrote the key again. */
  @Override
  public void finish(long atNanos, StoreView store) {
    Map<WriteLog.KeyWrites, FinalValues> finalValues =
        new HashMap<>(); // many sessions wrote the same keys
    for (List<SessionState> clientSessions : sessions.values()) {
      for (SessionState session : clientSessions) {
        for (SessionState.KeyState each : session.keys()) {
          KnownWrite own = each.own;
          if (own != null && !own.keyWrites.isUnchecked()) {
            checkFinalValues(
                own,
                finalValues.computeIfAbsent(own.keyWrites, key -> new FinalValues(key, log, store)),
                atNanos);
          }
        }
      }
    }
  }

  @Override
  public void measure() {
    guarantees.readYourWrites.measure(CheckSuite.AT_RISK, (double) readsOfOwnWrites);
    guarantees.monotonicReads.measure(CheckSuite.AT_RISK, (double) repeatedReads);
    guarantees.causality.measure(CheckSuite.AT_RISK, (double) readsOfCauses);
  }

  private void checkFinalValues(KnownWrite own, FinalValues values, long atNanos) {
    if (!values.areOlderThan(own)) {
      return;
    }
    for (String value : values.values()) {
      KnownWrite survivor = own.keyWrites.find(value);
      if (survivor != null && survivor.hasSameSessionAs(own)) {
        guarantees.monotonicWrites.violation(
            atNanos,
            "a session's earlier write replaced its later write in the final state",
            survivor + "\n" + own + "\nfinal value of " + own.keyWrites.key + ": " + value);
        return;
      }
    }
  }

  private void checkRead(Read read, PendingRead before) {
    guarantees.readYourWrites.checked();
    guarantees.monotonicReads.checked();
    guarantees.causality.checked();
    readsOfOwnWrites += before.own == null ? 0 : 1;
    repeatedReads += before.seen == null ? 0 : 1;
    readsOfCauses += before.cause == null ? 0 : 1;
    if (log.hasEvicted() && hasUnknownAge(read)) {
      for (Findings guarantee :
          List.of(
              guarantees.readYourWrites,
              guarantees.monotonicReads,
              guarantees.monotonicWrites,
              guarantees.causality)) {
        guarantee.beyondRetention(
            1, "the age of a value of " + read.writes.key + " is unknown", "writeDigests");
      }
    }
    if (before.own != null && isOlder(read, before.own)) {
      read.reportViolation(
          guarantees.readYourWrites, "a session did not read its own write", before.own);
    }
    if (before.seen != null && isOlder(read, before.seen)) {
      read.reportViolation(
          guarantees.monotonicReads, "a session read an older value than before", before.seen);
      if (read.invocation.node().equals(before.seenAt)) {
        checkWriteOrder(read, before.seen);
      }
    } else {
      checkReplacedValue(read, before.keyState);
    }
    KnownWrite cause = before.cause;
    if (cause != null && cause != before.own && cause != before.seen && isOlder(read, cause)) {
      read.reportViolation(
          guarantees.causality, "a session observed an effect but not its cause", cause);
    }
  }

  private boolean hasUnknownAge(Read read) {
    List<String> values = read.completion.values();
    for (int i = 0; i < values.size(); i++) {
      if (log.settledNanos(read.writes, values.get(i)) == WriteLog.UNKNOWN_VALUE) {
        return true;
      }
    }
    return false;
  }

  private void checkWriteOrder(Read read, KnownWrite seen) {
    for (String value : read.completion.values()) {
      KnownWrite returned = read.writes.find(value);
      if (returned != null && returned.hasSameSessionAs(seen)) {
        read.reportViolation(
            guarantees.monotonicWrites, "two writes of a session were observed out of order", seen);
        return;
      }
    }
  }

  private void checkReplacedValue(Read read, SessionState.KeyState keyState) {
    if (read.completion.values().size() != 1) {
      return;
    }
    String value = read.completion.values().get(0);
    String replacement = keyState.replacementOf(value, read.invocation.invokedNanos());
    if (replacement != null) {
      guarantees.monotonicReads.violation(
          read.completion.atNanos(),
          "a session read " + value + " again after seeing it replaced by " + replacement,
          EvidenceFormat.line(read.invocation, read.completion));
    }
  }

  /** Whether all values of a read are definitely older than a write. */
  private boolean isOlder(Read read, KnownWrite write) {
    List<String> values = read.completion.values();
    if (values.isEmpty()) {
      return !write.isDeletion && read.writes.absenceSettledNanos() < write.startNanos;
    }
    for (int i = 0; i < values.size(); i++) {
      long settled = log.settledNanos(read.writes, values.get(i));
      if (settled == WriteLog.UNKNOWN_VALUE || settled >= write.startNanos) {
        return false;
      }
    }
    return true;
  }

  private static void learn(SessionState session, SessionState.KeyState keyState, Read read) {
    List<String> values = read.completion.values();
    for (int i = 0; i < values.size(); i++) {
      KnownWrite write = read.writes.find(values.get(i));
      if (write == null || write.rejected || write == session.causeOf(write.keyWrites)) {
        continue;
      }
      if (keyState.seen == null || KnownWrite.later(keyState.seen, write) == write) {
        keyState.seen = write;
        keyState.seenAt = read.invocation.node();
      }
      if (session.mayLearnFrom(write.startNanos)) {
        session.learn(write);
        for (KnownWrite cause : write.causes) {
          session.learn(cause);
        }
      }
    }
    if (values.size() == 1) {
      keyState.onRead(values.get(0), read.invocation.invokedNanos(), read.completion.atNanos());
    }
  }

  private SessionState sessionOf(Invocation invocation) {
    List<SessionState> clientSessions = sessions.get(invocation.client());
    if (clientSessions == null) {
      clientSessions = new ArrayList<>();
      sessions.put(invocation.client(), clientSessions);
    }
    while (clientSessions.size() <= invocation.session()) {
      clientSessions.add(new SessionState(bytes -> sessionBytes += bytes));
    }
    return clientSessions.get(invocation.session());
  }

  private record Read(Invocation invocation, Completion completion, WriteLog.KeyWrites writes) {

    void reportViolation(Findings guarantee, String detail, KnownWrite missed) {
      guarantee.violation(
          completion.atNanos(),
          detail + " (key " + writes.key + ")",
          missed + "\n" + EvidenceFormat.line(invocation, completion));
    }
  }

  @Override
  public long estimatedBytes() {
    return sessionBytes;
  }
}
