package dev.skew.rehearse.writes;

import dev.skew.rehearse.writes.WriteProtocol.Semantics;
import dev.skew.world.kv.MergedValue;
import dev.skew.world.kv.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The writes of one key, and which of them were lost or missed by a read.
 *
 * <p>As for the checkers, a value is older than a write only if it was acknowledged or read before
 * that write began. They look for losses at the end of a run; here, a loss is found before a later
 * write can hide it.
 */
final class KeyHistory {

  private static final long BEFORE_THE_RUN = -1;

  private final String role;
  private final String key;
  private final Semantics semantics;
  private final List<Write> writes = new ArrayList<>();
  private final Map<Optional<String>, List<Write>> byValue = new HashMap<>(); // never iterated

  /** The acknowledged writes that are not lost, in the order of acknowledgment. */
  private final List<Write> kept = new ArrayList<>();

  /** The lost writes that a failback or a late copy can restore. */
  private final List<Write> restorable = new ArrayList<>();

  /**
   * What the owners of the key have.
   *
   * @param copies the values of each
   * @param isSettled whether a write that they lack cannot still be on its way
   */
  record Holdings(long atNanos, List<List<String>> copies, boolean isSettled) {}

  KeyHistory(String role, String key, Semantics semantics) {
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

  void onAcknowledged(Write write) {
    if (mustStay(write)) {
      kept.add(write);
    }
  }

  void onRead(long sentNanos, long atNanos, List<String> values) {
    for (String value : MergedValue.parts(values)) {
      sourceOf(Optional.of(value), atNanos).ifPresent(each -> each.settle(atNanos));
    }
    latest(each -> each.acknowledgedNanos() <= sentNanos)
        .filter(each -> mustStay(each) && isOlder(values, atNanos, each))
        .ifPresent(Write::onMissedByRead);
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
    return semantics == Semantics.REGISTER
        || (semantics == Semantics.SIBLINGS && write.value().isPresent());
  }

  /** The writes that the values of the key at some time come from. */
  List<Write> sourcesOf(List<String> values, long atNanos) {
    return versionsIn(values).stream().flatMap(each -> sourceOf(each, atNanos).stream()).toList();
  }

  /**
   * Compares the acknowledged writes with what the owners have.
   *
   * @param isLastLook whether a write that they lack counts even if it may still come back
   */
  void findLosses(Holdings owners, boolean isLastLook) {
    long atNanos = owners.atNanos();
    List<Write> held =
        owners.copies().stream().flatMap(each -> sourcesOf(each, atNanos).stream()).toList();
    held.forEach(this::restoreBy);
    long settledNanos =
        owners.copies().stream()
            .mapToLong(each -> settledNanos(each, atNanos))
            .max()
            .orElse(Write.NEVER);
    for (int i = kept.size() - 1; i >= 0 && kept.get(i).acknowledgedNanos() > settledNanos; i--) {
      Write write = kept.get(i);
      Optional<Write> winner =
          held.stream().filter(each -> each.hasLaterStampThan(write)).findAny();
      boolean isCertain = owners.isSettled() || winner.isPresent();
      if (write.startNanos() > settledNanos && (isCertain || isLastLook)) {
        List<String> values = owners.copies().stream().flatMap(List::stream).distinct().toList();
        write.setLoss(new Write.Loss(atNanos, writes.size(), values, winner, isCertain));
        kept.remove(i);
        if (winner.isEmpty()) {
          restorable.add(write);
        }
      }
    }
  }

  /** An owner has a write. Those that it may have replaced in the ordinary way are not lost. */
  private void restoreBy(Write held) {
    boolean hasReturned = held.loss().isPresent();
    List<Write> restored = new ArrayList<>(hasReturned ? List.of(held) : List.of());
    for (Write each : restorable) {
      boolean wasUnderWay = held.id().number() <= each.loss().orElseThrow().writeCount();
      if (!each.equals(held)
          && held.settledNanos() >= each.startNanos()
          && (hasReturned || wasUnderWay)) {
        restored.add(each);
      }
    }
    if (!restored.isEmpty()) {
      restored.forEach(each -> each.setLoss(null));
      restorable.removeIf(each -> each.loss().isEmpty());
      kept.addAll(restored);
      kept.sort(Comparator.comparingLong(Write::acknowledgedNanos));
    }
  }

  /** The time by which every write that can explain these values had taken effect. */
  private long settledNanos(List<String> values, long atNanos) {
    if (semantics == Semantics.OPAQUE) {
      return Write.NEVER;
    }
    long settledNanos =
        semantics == Semantics.SIBLINGS ? settledNanos(Optional.empty(), atNanos) : BEFORE_THE_RUN;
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
