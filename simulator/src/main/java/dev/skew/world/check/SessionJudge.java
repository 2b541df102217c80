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
 * The session guarantees (Terry et al., "Session guarantees for weakly consistent replicated data",
 * 1994) and causality, as far as clients can tell.
 *
 * <p>A value is older than a write for certain when it was acknowledged, or seen, before that write
 * began; values whose writes overlapped may stand in any order. A read breaks a promise when
 * everything that it returned is older for certain than
 *
 * <ul>
 *   <li>a write of its own session, acknowledged before the read began (read your writes);
 *   <li>what its session had seen (monotonic reads), or when it goes back to a value in whose place
 *       the session had seen another;
 *   <li>a write that came before something the session had seen, by way of another session
 *       (causality).
 * </ul>
 *
 * <p>Writes are not monotonic when of two writes of one session the later was seen and then the
 * earlier at the same node, or when at the end the earlier stands: another node may just be behind.
 * Reads of every consistency are judged: a stale read breaks the promise to its session, whether it
 * was allowed to or not.
 */
final class SessionJudge implements Checker {

  /** Where the four kinds of findings go. */
  record Promises(
      Findings readYourWrites,
      Findings monotonicReads,
      Findings monotonicWrites,
      Findings causality) {}

  /** A read under way, with what its session knew when it began. */
  private record Reading(
      SessionMemory.OfKey memory,
      @Nullable KnownWrite own,
      @Nullable KnownWrite seen,
      @Nullable NodeId seenAt,
      @Nullable KnownWrite cause) {}

  private final WriteLog log;
  private final boolean isRegister;
  private final Promises promises;
  private final Map<NodeId, List<SessionMemory>> sessions = new LinkedHashMap<>();
  private final SequenceMap<Reading> underWay = new SequenceMap<>();
  private long sessionBytes;

  /**
   * @param isRegister whether a deletion removes whatever is there; otherwise it may leave versions
   *     that its session had not seen, and binds nobody
   */
  SessionJudge(WriteLog log, boolean isRegister, Promises promises) {
    this.log = log;
    this.isRegister = isRegister;
    this.promises = promises;
  }

  @Override
  public void onInvoked(Invocation invocation) {
    SessionMemory session = sessionOf(invocation);
    if (invocation.operation() instanceof Operation.Get get) {
      WriteLog.OfKey key = log.of(get.key());
      SessionMemory.OfKey memory = session.of(key);
      KnownWrite cause = session.causeOf(key);
      underWay.put(
          invocation.id(), new Reading(memory, memory.own, memory.seen, memory.seenAt, cause));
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
      Reading reading = underWay.remove(invocation.id());
      if (reading != null && completion.outcome() == Outcome.OK) {
        WriteLog.OfKey writes = log.of(get.key());
        if (writes.merges) {
          promises.readYourWrites.undecided(
              "counters and sets are not checked, such as " + get.key());
          return;
        }
        Read read = new Read(invocation, completion, writes);
        judge(read, reading);
        learn(sessionOf(invocation), reading.memory, read);
      }
    } else if (completion.outcome() == Outcome.OK) {
      SessionMemory session = sessionOf(invocation);
      List<KnownWrite> writes = log.writesOf(invocation);
      for (int i = 0; i < writes.size(); i++) {
        KnownWrite write = writes.get(i);
        if (!write.isDeletion || isRegister) {
          SessionMemory.OfKey memory = session.of(write.ofKey);
          memory.own = memory.own == null ? write : KnownWrite.later(memory.own, write);
          session.learn(write);
        }
      }
      promises.monotonicWrites.checked();
    }
  }

  /** At the end a later write of a session must not lie under an earlier one of its own. */
  @Override
  public void finish(long atNanos, StoreView store) {
    Map<WriteLog.OfKey, FinalValues> ends = new HashMap<>(); // many sessions wrote the same keys
    for (List<SessionMemory> ofClient : sessions.values()) {
      for (SessionMemory session : ofClient) {
        for (SessionMemory.OfKey each : session.keys()) {
          KnownWrite own = each.own;
          if (own != null && !own.ofKey.merges) {
            judgeEnd(
                own,
                ends.computeIfAbsent(own.ofKey, key -> new FinalValues(key, log, store)),
                atNanos);
          }
        }
      }
    }
  }

  private void judgeEnd(KnownWrite own, FinalValues values, long atNanos) {
    if (!values.areOlderThan(own)) {
      return;
    }
    for (String value : values.values()) {
      KnownWrite standing = own.ofKey.find(value);
      if (standing != null && standing.isOfSameSessionAs(own)) {
        promises.monotonicWrites.violation(
            atNanos,
            "a session's earlier write replaced its later write in the final state",
            standing + "\n" + own + "\nfinal value of " + own.ofKey.key + ": " + value);
        return;
      }
    }
  }

  private void judge(Read read, Reading before) {
    promises.readYourWrites.checked();
    promises.monotonicReads.checked();
    promises.causality.checked();
    if (log.mayHaveForgotten() && hasUnknownAge(read)) {
      for (Findings promise :
          List.of(
              promises.readYourWrites,
              promises.monotonicReads,
              promises.monotonicWrites,
              promises.causality)) {
        promise.beyondRetention(
            1, "the age of a value of " + read.writes.key + " is unknown", "writeDigests");
      }
    }
    if (before.own != null && isOlder(read, before.own)) {
      read.violates(promises.readYourWrites, "a session did not read its own write", before.own);
    }
    if (before.seen != null && isOlder(read, before.seen)) {
      read.violates(
          promises.monotonicReads, "a session read an older value than before", before.seen);
      if (read.invocation.node().equals(before.seenAt)) {
        judgeWriteOrder(read, before.seen);
      }
    } else {
      judgeReturn(read, before.memory);
    }
    KnownWrite cause = before.cause;
    if (cause != null && cause != before.own && cause != before.seen && isOlder(read, cause)) {
      read.violates(promises.causality, "a session observed an effect but not its cause", cause);
    }
  }

  private boolean hasUnknownAge(Read read) {
    List<String> values = read.completion.values();
    for (int i = 0; i < values.size(); i++) {
      if (log.settledNanos(read.writes, values.get(i)) == WriteLog.UNHEARD_OF) {
        return true;
      }
    }
    return false;
  }

  private void judgeWriteOrder(Read read, KnownWrite seen) {
    for (String value : read.completion.values()) {
      KnownWrite returned = read.writes.find(value);
      if (returned != null && returned.isOfSameSessionAs(seen)) {
        read.violates(
            promises.monotonicWrites, "two writes of a session were observed out of order", seen);
        return;
      }
    }
  }

  private void judgeReturn(Read read, SessionMemory.OfKey memory) {
    if (read.completion.values().size() != 1) {
      return;
    }
    String value = read.completion.values().get(0);
    String replacement = memory.replacementOf(value, read.invocation.invokedNanos());
    if (replacement != null) {
      promises.monotonicReads.violation(
          read.completion.atNanos(),
          "a session read " + value + " again after seeing it replaced by " + replacement,
          Stories.line(read.invocation, read.completion));
    }
  }

  /** Whether all that a read returned is older for certain. */
  private boolean isOlder(Read read, KnownWrite than) {
    List<String> values = read.completion.values();
    if (values.isEmpty()) {
      return !than.isDeletion && read.writes.absenceSettledNanos() < than.begunNanos;
    }
    for (int i = 0; i < values.size(); i++) {
      long settled = log.settledNanos(read.writes, values.get(i));
      if (settled == WriteLog.UNHEARD_OF || settled >= than.begunNanos) {
        return false;
      }
    }
    return true;
  }

  private static void learn(SessionMemory session, SessionMemory.OfKey memory, Read read) {
    List<String> values = read.completion.values();
    for (int i = 0; i < values.size(); i++) {
      KnownWrite write = read.writes.find(values.get(i));
      if (write == null || write.refused || write == session.causeOf(write.ofKey)) {
        continue;
      }
      if (memory.seen == null || KnownWrite.later(memory.seen, write) == write) {
        memory.seen = write;
        memory.seenAt = read.invocation.node();
      }
      if (session.mayLearnFrom(write.begunNanos)) {
        session.learn(write);
        for (KnownWrite cause : write.causes) {
          session.learn(cause);
        }
      }
    }
    if (values.size() == 1) {
      memory.found(values.get(0), read.invocation.invokedNanos(), read.completion.atNanos());
    }
  }

  private SessionMemory sessionOf(Invocation invocation) {
    List<SessionMemory> ofClient = sessions.get(invocation.client());
    if (ofClient == null) {
      ofClient = new ArrayList<>();
      sessions.put(invocation.client(), ofClient);
    }
    while (ofClient.size() <= invocation.session()) {
      ofClient.add(new SessionMemory(bytes -> sessionBytes += bytes));
    }
    return ofClient.get(invocation.session());
  }

  private record Read(Invocation invocation, Completion completion, WriteLog.OfKey writes) {

    void violates(Findings promise, String detail, KnownWrite missed) {
      promise.violation(
          completion.atNanos(),
          detail + " (key " + writes.key + ")",
          missed + "\n" + Stories.line(invocation, completion));
    }
  }

  @Override
  public long estimatedBytes() {
    return sessionBytes;
  }
}
