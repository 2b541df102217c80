package dev.skew.world.check;

import dev.skew.world.kv.MergedValue;
import dev.skew.world.kv.Operation;
import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.HistoryObserver;
import dev.skew.world.workload.Invocation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares the causal order of writes with the order of their versions. A write follows every write
 * that its session had made or read when it started (Lamport's happened-before, as clients observe
 * it); a version that precedes one of those is wrong, even if no read exposes it.
 *
 * <p>Uncertain cases are not counted: writes that got no version during the operation, concurrent
 * deletions of one key, and writes evicted from a session's history.
 */
public final class CausalityInspector implements HistoryObserver {

  /** How a pair of writes contradicts the order of their versions. */
  public enum Issue {
    /** A write is ordered before one that its session had made or read. */
    REVERSED,
    /** A key was used or deleted before it was created, or created before it was deleted. */
    IMPOSSIBLE
  }

  /** A write's position in the store's order. */
  @FunctionalInterface
  public interface Version {

    /** Whether this definitely precedes another version. */
    boolean isBefore(Version other);
  }

  private static final int MAX_WRITES_PER_SESSION = 8;
  private static final int MAX_WRITES_PER_KEY = 64;

  private static final class Write {
    final String key;
    final @Nullable String value; // null for a deletion
    final boolean creates;
    final List<Write> causes;
    @Nullable Version version;

    Write(String key, @Nullable String value, boolean creates, Collection<Write> causes) {
      this.key = key;
      this.value = value;
      this.creates = creates;
      this.causes = new ArrayList<>(causes);
    }

    boolean isDeletion() {
      return value == null;
    }
  }

  private static final class KeyWrites {
    final Map<String, Write> byValue = new LinkedHashMap<>();
    final List<Write> unversioned = new ArrayList<>();
    @Nullable Write latest;

    void add(Write write) {
      unversioned.add(write);
      if (write.value != null) {
        byValue.put(write.value, write);
        evictEldest(byValue, MAX_WRITES_PER_KEY);
      }
    }
  }

  private final Map<String, KeyWrites> keys = new HashMap<>(); // never iterated
  private final Map<String, Map<String, Write>> sessions = new HashMap<>(); // never iterated
  private final Map<Long, Write> inFlight = new HashMap<>(); // never iterated
  private final long[] counts = new long[Issue.values().length];
  private long writeCount;

  @SuppressWarnings("EnumOrdinal") // the ordinal never leaves this object
  public long count(Issue issue) {
    return counts[issue.ordinal()];
  }

  @Override
  public void onInvoked(Invocation invocation) {
    Operation operation = invocation.operation();
    if (operation instanceof Operation.Put || operation instanceof Operation.Delete) {
      String key = operation.keys().get(0);
      KeyWrites keyWrites = keys.computeIfAbsent(key, unseen -> new KeyWrites());
      String value = operation instanceof Operation.Put put ? put.value() : null;
      boolean isAbsent = keyWrites.latest == null || keyWrites.latest.isDeletion();
      Write write =
          new Write(key, value, value != null && isAbsent, sessionOf(invocation).values());
      keyWrites.add(write);
      writeCount++;
      inFlight.put(invocation.id(), write);
    }
  }

  /**
   * Records the version that a coordinator assigned to a write.
   *
   * @param isValue tests whether a value is the one written; always false for a deletion
   */
  public void onVersioned(
      String key, boolean isDeletion, Predicate<String> isValue, Version version) {
    KeyWrites keyWrites = keys.get(key);
    if (keyWrites == null) {
      return;
    }
    List<Write> candidates =
        keyWrites.unversioned.stream()
            .filter(write -> write.value == null ? isDeletion : isValue.test(write.value))
            .toList();
    if (candidates.size() == 1) {
      Write write = candidates.get(0);
      keyWrites.unversioned.remove(write);
      write.version = version;
      checkOrder(write, version);
      write.causes.clear(); // or each write would keep its whole ancestry reachable
    }
  }

  /** Counts at most one issue per write, the most severe. */
  @SuppressWarnings("EnumOrdinal") // the ordinal never leaves this object
  private void checkOrder(Write effect, Version version) {
    Issue found = null;
    for (Write cause : effect.causes) {
      Version before = cause.version;
      if (before != null && version.isBefore(before)) {
        found = found == Issue.IMPOSSIBLE ? found : issue(cause, effect);
      }
    }
    if (found != null) {
      counts[found.ordinal()]++;
    }
  }

  private static Issue issue(Write cause, Write effect) {
    boolean changesExistence = cause.creates || cause.isDeletion() || effect.isDeletion();
    return cause.key.equals(effect.key) && changesExistence ? Issue.IMPOSSIBLE : Issue.REVERSED;
  }

  @Override
  public void onCompleted(Invocation invocation, Completion completion) {
    Write write = inFlight.remove(invocation.id());
    boolean succeeded = completion.outcome() == Outcome.OK;
    if (write != null) {
      KeyWrites keyWrites = keys.computeIfAbsent(write.key, unseen -> new KeyWrites());
      keyWrites.unversioned.remove(write);
      write.causes.clear();
      if (succeeded) {
        keyWrites.latest = write;
        learn(sessionOf(invocation), write);
      }
    } else if (succeeded && invocation.operation() instanceof Operation.Get get) {
      KeyWrites keyWrites = keys.get(get.key());
      for (String value : MergedValue.parts(completion.values())) {
        Write seen = keyWrites == null ? null : keyWrites.byValue.get(value);
        if (seen != null) {
          learn(sessionOf(invocation), seen);
        }
      }
    }
  }

  private Map<String, Write> sessionOf(Invocation invocation) {
    return sessions.computeIfAbsent(
        EvidenceFormat.session(invocation.client(), invocation.session()),
        unseen -> new LinkedHashMap<>());
  }

  private static void learn(Map<String, Write> session, Write write) {
    session.remove(write.key);
    session.put(write.key, write);
    evictEldest(session, MAX_WRITES_PER_SESSION);
  }

  private static void evictEldest(Map<String, Write> map, int limit) {
    if (map.size() > limit) {
      Iterator<String> eldest = map.keySet().iterator();
      eldest.next();
      eldest.remove();
    }
  }

  /** Estimated heap of the retained writes. */
  public long estimatedBytes() {
    return (keys.size() + sessions.size()) * 500L
        + Math.min(writeCount, (long) keys.size() * MAX_WRITES_PER_KEY) * 300;
  }
}
