package dev.skew.rehearse.tune;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What became of one future, in milliseconds from its beginning.
 *
 * @param trial empty for history
 * @param lastedMillis how long it was lived through
 * @param isWhole whether no broken promise ended it early
 * @param presences of the fault; none where the run ended before it
 * @param heard what each rule book made of it, in their order
 * @param defect why a routine run is not evidence of normal operation
 */
public record Outcome(
    Optional<Trial> trial,
    long lastedMillis,
    boolean isWhole,
    List<Presence> presences,
    List<Heard> heard,
    Optional<String> defect) {

  /** Pairs a fault run with the idle run that is identical up to the fault. */
  record Key(String scenario, long seed) {}

  Key key() {
    return new Key(scenario(), trial.map(Trial::seed).orElse(0L));
  }

  static Map<Key, Outcome> idleRuns(List<Outcome> outcomes) {
    Map<Key, Outcome> idle = new HashMap<>();
    outcomes.stream().filter(Outcome::isIdle).forEach(each -> idle.put(each.key(), each));
    return idle;
  }

  String scenario() {
    return trial.map(each -> each.scenario().name()).orElse("");
  }

  Optional<NamedFault> fault() {
    return trial.flatMap(Trial::fault);
  }

  Optional<Trial.Event> event() {
    return trial.flatMap(Trial::event);
  }

  boolean isIdle() {
    return trial.isPresent() && trial.get().isIdle();
  }

  /** The {@link Noise#event} responsible for a condition that starts at this time. */
  String sourceAt(long atMillis) {
    return event()
        .filter(each -> atMillis >= each.fromMillis())
        .map(Trial.Event::label)
        .orElse(trial.isEmpty() ? Noise.HISTORY : Noise.IDLE);
  }

  /**
   * A fault, with what it leaves behind.
   *
   * @param overMillis from when on all was well; {@link Long#MAX_VALUE} where it never was
   */
  record Presence(long beganMillis, long overMillis) {

    /** Queries look back, so that an alert that comes a little later is still about it. */
    private static final long SEEN_MILLIS = 2 * 60_000;

    boolean isSeenAt(long atMillis) {
      return atMillis >= beganMillis && (isOpen() || atMillis <= overMillis + SEEN_MILLIS);
    }

    /** A condition that starts only after a long fault has ended reports the recovery. */
    boolean isDetectedBy(Alarm alarm) {
      return isSeenAt(alarm.fromMillis())
          && (alarm.activeMillis() < overMillis || overMillis - beganMillis <= SEEN_MILLIS);
    }

    /** The last instant of a run at which it was to be seen. */
    long seenUntil(long endMillis) {
      return isOpen() ? endMillis : Math.min(endMillis, overMillis + SEEN_MILLIS);
    }

    boolean isOpen() {
      return overMillis == Long.MAX_VALUE;
    }
  }

  /**
   * What a rule book made of a future.
   *
   * @param rules one per alerting rule
   * @param pages that went out, in the order of time
   */
  record Heard(List<Observation> rules, List<Woken> pages) {}

  /**
   * The first notification of an alert to a receiver.
   *
   * @param rule the index of the alert's rule
   * @param activeMillis when its condition became true
   */
  record Woken(
      String receiver,
      long atMillis,
      int rule,
      long activeMillis,
      long firedMillis,
      boolean isPaging) {}

  /** Whether an alarm that begins now is about the fault. */
  boolean isSeenAt(long atMillis) {
    return presences.stream().anyMatch(each -> each.isSeenAt(atMillis));
  }
}
