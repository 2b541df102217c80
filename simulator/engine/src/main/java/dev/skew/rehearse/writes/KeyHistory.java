package dev.skew.rehearse.writes;

import dev.skew.world.check.AcknowledgedWrite;
import dev.skew.world.check.KeySemantics;
import dev.skew.world.kv.MergedValue;
import dev.skew.world.kv.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The writes of one key that were seen in messages, and which of them a server's values show. A
 * diagram needs this for any server at any moment. Whether a write is lost is for the ledger to
 * say.
 */
final class KeyHistory {

  private static final long BEFORE_THE_RUN = -1;

  private final String role;
  private final String key;
  private final KeySemantics semantics;
  private final List<Write> writes = new ArrayList<>();
  private final Map<Optional<String>, List<Write>> byValue = new HashMap<>(); // never iterated

  KeyHistory(String role, String key, KeySemantics semantics) {
    this.role = role;
    this.key = key;
    this.semantics = semantics;
  }

  String key() {
    return key;
  }

  List<Write> writes() {
    return writes;
  }

  /**
   * Registers an attempt. An application's values are unique, so a repeated one is a retry, or an
   * operator's replay of the same write.
   */
  Write onRequest(Optional<String> value, Origin origin) {
    List<Write> same = byValue.computeIfAbsent(value, absent -> new ArrayList<>(1));
    boolean isRetry =
        value.isPresent() && !same.isEmpty() && !same.get(same.size() - 1).origin().isTyped();
    if (!isRetry) {
      same.add(new Write(new WriteId(role, writes.size() + 1, key), value, origin));
      writes.add(same.get(same.size() - 1));
    }
    Write write = same.get(same.size() - 1);
    write.onAttempt();
    return write;
  }

  /**
   * The write behind an entry of the ledger. Several can have its value, as deletions do, so the
   * time of the acknowledgment decides, and then the time of the start.
   *
   * @param taken the writes behind other entries
   */
  Write writeOf(AcknowledgedWrite entry, Optional<String> value, Set<Write> taken) {
    return byValue.getOrDefault(value, List.of()).stream()
        .min(
            Comparator.<Write, Boolean>comparing(taken::contains)
                .thenComparingLong(
                    each -> Math.abs(each.acknowledgedNanos() - entry.acknowledgedNanos()))
                .thenComparingLong(each -> Math.abs(each.startNanos() - entry.startNanos())))
        .orElseThrow();
  }

  void onRead(long atNanos, List<String> values) {
    for (String value : MergedValue.parts(values)) {
      sourceOf(Optional.of(value), atNanos).ifPresent(each -> each.settle(atNanos));
    }
  }

  Optional<Write> latest(Predicate<Write> filter) {
    return last(writes, filter);
  }

  /** Whether the values that the key had at some time all come from before a write. */
  boolean isOlder(List<String> values, long atNanos, Write write) {
    return settledNanos(values, atNanos) < write.startNanos();
  }

  /** Whether older values in place of an acknowledged write are a loss or a stale read. */
  boolean mustStay(Write write) {
    return semantics == KeySemantics.REGISTER
        || (semantics == KeySemantics.SIBLINGS && write.value().isPresent());
  }

  /** The writes that the values of the key at some time come from. */
  List<Write> sourcesOf(List<String> values, long atNanos) {
    return versionsIn(values).stream().flatMap(each -> sourceOf(each, atNanos).stream()).toList();
  }

  /** The time by which every write that can explain these values had taken effect. */
  private long settledNanos(List<String> values, long atNanos) {
    if (semantics == KeySemantics.MERGED) {
      return Write.NEVER;
    }
    long settledNanos =
        semantics == KeySemantics.SIBLINGS
            ? settledNanos(Optional.empty(), atNanos)
            : BEFORE_THE_RUN;
    for (Optional<String> version : versionsIn(values)) {
      settledNanos = Math.max(settledNanos, settledNanos(version, atNanos));
    }
    return settledNanos;
  }

  /** A value that no client has written is of unknown age, but a key starts out absent. */
  private long settledNanos(Optional<String> version, long atNanos) {
    return byValue.getOrDefault(version, List.of()).stream()
        .filter(each -> mayExplain(each, atNanos))
        .mapToLong(Write::settledNanos)
        .max()
        .orElse(version.isPresent() ? Write.NEVER : BEFORE_THE_RUN);
  }

  private Optional<Write> sourceOf(Optional<String> version, long atNanos) {
    return last(byValue.getOrDefault(version, List.of()), each -> mayExplain(each, atNanos));
  }

  private static boolean mayExplain(Write write, long atNanos) {
    return write.startNanos() <= atNanos && write.outcome() != Outcome.FAILED;
  }

  private static List<Optional<String>> versionsIn(List<String> values) {
    return values.isEmpty()
        ? List.of(Optional.empty())
        : MergedValue.parts(values).stream().map(Optional::of).toList();
  }

  private static Optional<Write> last(List<Write> candidates, Predicate<Write> filter) {
    for (int i = candidates.size() - 1; i >= 0; i--) {
      if (filter.test(candidates.get(i))) {
        return Optional.of(candidates.get(i));
      }
    }
    return Optional.empty();
  }
}
