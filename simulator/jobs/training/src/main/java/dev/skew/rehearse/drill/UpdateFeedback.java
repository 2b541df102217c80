package dev.skew.rehearse.drill;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.meter.Units;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Sets what the status updates of a finished drill stated beside what was true. It never reads
 * their text.
 *
 * @param mayHarmUnseen whether users can have been affected although no request failed
 */
record UpdateFeedback(
    List<HiddenFault> faults,
    LongFunction<Optional<UserImpact>> impactAt,
    List<Claim> claims,
    long endNanos,
    boolean mayHarmUnseen) {

  /** The sentences on each update that has any. The updates must be in time order. */
  Map<Remark, List<String>> onAll(List<Remark> updates) {
    Map<Remark, List<String>> feedback = new HashMap<>(); // never iterated
    for (int i = 0; i < updates.size(); i++) {
      List<String> sentences = on(updates.get(i), updates.subList(i + 1, updates.size()));
      if (!sentences.isEmpty()) {
        feedback.put(updates.get(i), sentences);
      }
    }
    return feedback;
  }

  /**
   * @param later the updates that followed it, in time order
   */
  private List<String> on(Remark update, List<Remark> later) {
    UpdateFacts facts = update.facts();
    if (facts == null) {
      return List.of();
    }
    long at = update.atNanos();
    List<String> sentences = new ArrayList<>();
    if (!update.tellsUsers()) {
      sentences.add(
          "It does not count as telling the users (missing: %s)."
              .formatted(String.join(", ", facts.missing())));
    }
    if (facts.impact() != null) {
      sentences.add("Impact stated: %s. %s".formatted(facts.impact().label(), impact(at)));
    }
    if (facts.status() != null) {
      sentences.add(
          "Status stated: %s. %s".formatted(facts.status().label(), status(facts.status(), at)));
    }
    if (facts.nextAtNanos() != null) {
      sentences.add(
          "Next update promised by %s. %s"
              .formatted(
                  Units.stopwatch(facts.nextAtNanos()), promise(facts.nextAtNanos(), later)));
    }
    return sentences;
  }

  /**
   * Whether it has given a false all-clear: no impact while requests kept failing, or a resolution
   * long before the recovery.
   */
  boolean isFalseAllClear(Remark update) {
    UpdateFacts facts = update.facts();
    long at = update.atNanos();
    if (facts == null || begunBy(at).isEmpty()) {
      return false;
    }
    boolean deniesImpact =
        facts.impact() == UserImpact.Level.NONE
            && impactAt.apply(at).filter(each -> each.level() != UserImpact.Level.NONE).isPresent()
            && !isServedAfter(at);
    return deniesImpact
        || (facts.status() == UpdateFacts.Status.RESOLVED && isLongBeforeRecovery(at));
  }

  boolean isLongBeforeRecovery(long atNanos) {
    return recoveredNanos(atNanos) - HiddenFault.STABLE_NANOS > atNanos;
  }

  private String impact(long atNanos) {
    if (begunBy(atNanos).isEmpty()) {
      return "No fault had begun.";
    }
    Optional<UserImpact> measured = impactAt.apply(atNanos);
    if (measured.isEmpty()) {
      return "Too few requests were measured, or too few failed, to give one level.";
    }
    UserImpact impact = measured.get();
    String figures =
        "%d%% of the requests in the previous %ds failed or took over 1s"
            .formatted(Math.round(100.0 * impact.failed() / impact.total()), impact.seconds());
    long recoveredNanos = recoveredNanos(atNanos);
    if (impact.level() == UserImpact.Level.NONE && recoveredNanos > atNanos && mayHarmUnseen) {
      return "Measured: none (%s). Users may still have met stale answers or delayed work."
          .formatted(figures);
    }
    if (impact.level() != UserImpact.Level.NONE && isServedAfter(atNanos)) {
      return "The impact was ending: %s, and those that followed succeeded.".formatted(figures);
    }
    return "Measured: %s (%s).".formatted(impact.level().label(), figures);
  }

  /** The window of an update that follows a repair closely still holds the failures before it. */
  boolean isServedAfter(long atNanos) {
    return impactAt
        .apply(atNanos + HiddenFault.STABLE_NANOS)
        .filter(after -> after.level() == UserImpact.Level.NONE)
        .isPresent();
  }

  private String status(UpdateFacts.Status stated, long atNanos) {
    if (begunBy(atNanos).isEmpty()) {
      return "No fault had begun.";
    }
    return switch (stated) {
      case INVESTIGATING, IDENTIFIED ->
          diagnosis(atNanos) + (recoveredNanos(atNanos) <= atNanos ? " " + recovery(atNanos) : "");
      case MONITORING, RESOLVED -> recovery(atNanos);
    };
  }

  private String diagnosis(long atNanos) {
    List<HiddenFault> begun = begunBy(atNanos);
    long named = begun.stream().filter(fault -> isDiagnosed(fault, atNanos)).count();
    if (begun.size() > 1) {
      return "Claims had named %d of the %d causes.".formatted(named, begun.size());
    }
    return named == 0 ? "No claim had named the cause yet." : "A claim had named the cause.";
  }

  boolean isDiagnosed(HiddenFault fault, long atNanos) {
    return claims.stream()
        .anyMatch(claim -> claim.atNanos() <= atNanos && fault.isDiagnosedBy(claim, faults));
  }

  private String recovery(long atNanos) {
    long recoveredNanos = recoveredNanos(atNanos);
    if (recoveredNanos == RecoveryTracker.NEVER) {
      return "No lasting recovery was confirmed before the drill ended.";
    }
    String time = Units.stopwatch(recoveredNanos);
    return recoveredNanos <= atNanos
        ? "The system had recovered at %s.".formatted(time)
        : "The system recovered %s later, at %s."
            .formatted(Communication.duration(recoveredNanos - atNanos), time);
  }

  private String promise(long dueNanos, List<Remark> later) {
    Optional<Long> next = Remark.toldNanos(later).stream().findFirst();
    if (next.isEmpty()) {
      return endNanos <= dueNanos
          ? "The drill ended before it was due."
          : "No complete update followed, and the drill ended %s after it was due."
              .formatted(Communication.duration(endNanos - dueNanos));
    }
    long lateNanos = next.get() - dueNanos;
    return "It came at %s, %s."
        .formatted(
            Units.stopwatch(next.get()),
            lateNanos < SimTime.SECOND ? "in time" : Communication.duration(lateNanos) + " late");
  }

  /** When the system recovered from the faults that had begun by this time. */
  long recoveredNanos(long atNanos) {
    return begunBy(atNanos).stream().mapToLong(HiddenFault::resolvedNanos).max().orElse(0);
  }

  List<HiddenFault> begunBy(long atNanos) {
    return faults.stream().filter(each -> each.startNanos() <= atNanos).toList();
  }
}
