package dev.skew.world.check;

import dev.skew.world.kv.Outcome;
import dev.skew.world.workload.Completion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A minimal set of operations that proves a key's history non-linearizable.
 *
 * <p>An operation can be removed if that cannot make a valid history invalid: any read, and any
 * write whose value was not observed. Operations are removed one at a time while the violation
 * remains.
 */
final class Counterexample {

  private record Event(long at, KeyOperation call, boolean isEnd) {}

  private Counterexample() {}

  /** Formats the operations, one per line, in order of invocation. */
  static String of(KeyHistory history, KeyOperation last, int budget) {
    List<KeyOperation> calls = new ArrayList<>(history.recent());
    if (!calls.contains(last)) {
      calls.add(0, last);
    }
    List<KeyOperation> needed =
        isViolation(calls, history.key, budget)
            ? minimize(calls, history.key, budget)
            : calls.subList(Math.max(0, calls.size() - 10), calls.size());
    return needed.stream().map(KeyOperation::toString).collect(Collectors.joining("\n"));
  }

  private static List<KeyOperation> minimize(List<KeyOperation> calls, String key, int budget) {
    List<KeyOperation> kept = new ArrayList<>(calls);
    int before;
    do {
      before = kept.size();
      removeUnneeded(kept, key, budget);
    } while (kept.size() < before); // removing a read can make its write removable
    return kept;
  }

  private static void removeUnneeded(List<KeyOperation> kept, String key, int budget) {
    for (int i = 0; i < kept.size(); ) {
      KeyOperation candidate = kept.remove(i);
      if (isUnobserved(candidate, kept) && isViolation(kept, key, budget)) {
        continue;
      }
      kept.add(i++, candidate);
    }
  }

  /** Replays the calls, allowing any value that they did not write as the initial one. */
  private static boolean isViolation(List<KeyOperation> calls, String key, int budget) {
    Set<String> initial = new LinkedHashSet<>();
    initial.add("\0something else");
    Set<String> written = new LinkedHashSet<>();
    List<Event> events = new ArrayList<>();
    for (KeyOperation call : calls) {
      String observed = observedBy(call);
      if (observed != null) {
        initial.add(observed);
      }
      if (call.write != null) {
        written.add(call.write.produced);
      }
      events.add(new Event(call.startedAt, call, /* isEnd= */ false));
      if (call.endedAt > 0) {
        events.add(new Event(call.endedAt, call, /* isEnd= */ true));
      }
    }
    initial.removeIf(value -> written.contains(value) && !value.equals(KeyLinearizer.ABSENT));
    events.sort(Comparator.comparingLong(Event::at));
    return isRefuted(events, new KeyHistory(key, budget, initial));
  }

  private static boolean isRefuted(List<Event> events, KeyHistory replay) {
    List<KeyOperation> open = new ArrayList<>();
    for (Event event : events) {
      if (!event.isEnd) {
        open.add(replay.begin(event.call.invocation));
        continue;
      }
      for (KeyOperation call : open) {
        if (call.invocation.id() == event.call.invocation.id()) {
          Completion completion = event.call.completion;
          if (completion != null && !replay.end(call, completion)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static boolean isUnobserved(KeyOperation candidate, List<KeyOperation> others) {
    if (candidate.write == null) {
      return true;
    }
    for (KeyOperation other : others) {
      if (candidate.write.produced.equals(observedBy(other))) {
        return false;
      }
    }
    return true;
  }

  /** The value that a call must have observed; null if none or unknown. */
  private static @Nullable String observedBy(KeyOperation call) {
    Completion completion = call.completion;
    if (call.write != null) {
      return call.write.expected;
    }
    if (completion == null || completion.outcome() != Outcome.OK) {
      return null;
    }
    return KeyHistory.valueOf(completion);
  }
}
