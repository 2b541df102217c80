package dev.skew.judge.verdict;

import dev.skew.judge.verdict.Verdict.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Draws verdicts from observations by the table in {@link Behavior}, within and across sources. */
public final class Judge {
  private static final Comparator<Observation> PRECEDENCE =
      Comparator.comparing(Observation::behavior);

  private Judge() {}

  public static Verdict of(Observation seen) {
    Behavior row = seen.behavior();
    return new Conclusion(
        row.kind(),
        seen.sentence(),
        seen.detected(),
        seen.missed(),
        row.credit(),
        row.isLogicError());
  }

  /** A proof outweighs whatever was observed. */
  public static Verdict of(Optional<Observation> proof, List<Observation> observed) {
    return proof.map(Judge::of).orElseGet(() -> of(observed));
  }

  /**
   * The verdict from one source, which must have an observation. If the decisive one has full
   * credit, the rule keeps the detections, credit and logic errors of the others.
   */
  public static Verdict of(List<Observation> observed) {
    Observation decisive = decisive(observed);
    List<Observation> others = new ArrayList<>(observed);
    others.remove(decisive);
    return others.isEmpty() || decisive.behavior().credit() != Credit.FULL
        ? of(decisive)
        : outranking(decisive, of(others));
  }

  /** The observation with the earliest row; among equals, the first. */
  public static Observation decisive(List<Observation> observed) {
    return Collections.min(observed, PRECEDENCE);
  }

  /** Withdraws a verdict that further runs could change. */
  public static Verdict unfinished(Verdict soFar) {
    return outranking(Behavior.UNFINISHED.seen("the tuning stopped before its last run"), soFar);
  }

  private static Verdict outranking(Observation seen, Verdict rest) {
    Behavior row = seen.behavior();
    Kind kind = row.kind();
    String reason = seen.sentence();
    if (row == Behavior.QUERY_FAILS && rest.kind() == Kind.ALWAYS_FIRES) {
      kind = rest.kind();
      reason = rest.reason() + "; it also fails to evaluate " + reason;
    } else if (needsItsOwnFix(rest, row)) {
      reason += "; also " + rest.kind().text() + ": " + rest.reason();
    }
    return new Conclusion(
        kind,
        reason,
        rest.detected(),
        rest.missed(),
        rest.credit(),
        row.isLogicError() || rest.isLogicError());
  }

  /** Whether an outranked problem would remain after the decisive one is fixed. */
  private static boolean needsItsOwnFix(Verdict outranked, Behavior decisive) {
    if (decisive.kind() == Kind.FAILS_TO_EVALUATE) {
      return outranked.kind().isProblem();
    }
    // One new setting can end both noise and a miss, unless either is an error in the logic.
    return decisive.kind() == Kind.NOISY
        && outranked.kind() == Kind.MISSED
        && (decisive.isLogicError() || outranked.isLogicError());
  }

  /** Adds the response to a fault on recorded traffic. The worse result counts, and comes first. */
  public static Verdict withOverlay(Verdict recorded, Observation response) {
    Verdict overlaid = of(response);
    String reason =
        isWorse(recorded, overlaid)
            ? recorded.reason() + "; " + overlaid.reason()
            : overlaid.reason() + "; " + recorded.reason();
    return worseOf(recorded, overlaid, reason);
  }

  /** The worse of the simulated and the recorded verdict, unless only one of them counts. */
  public static Verdict across(SourceComparison sources) {
    Verdict simulated = sources.simulated();
    Verdict recorded = sources.recorded();
    if (restsOnHistoryAlone(sources)) {
      // Credit and logic errors steer the use of simulated runs, for which a history cannot vouch.
      Credit credit = sources.isSimulated() ? Credit.NONE : Credit.NOISE_ONLY;
      return new Conclusion(
          recorded.kind(),
          recorded.reason(),
          recorded.detected(),
          recorded.missed(),
          credit,
          /* isLogicError= */ false);
    }
    if (proofStands(sources) || (isTested(simulated) && !isTested(recorded))) {
      return simulated;
    }
    String kind = simulated.kind().isConclusive() ? " (" + simulated.kind().text() + ")" : "";
    return worseOf(
        simulated,
        recorded,
        "history: %s. Simulation%s: %s".formatted(recorded.reason(), kind, simulated.reason()));
  }

  /** What was recorded outweighs a simulation that is missing or contradicts it. */
  public static boolean restsOnHistoryAlone(SourceComparison sources) {
    return !proofStands(sources)
        && isTested(sources.recorded())
        && (!sources.isSimulated() || isContradicted(sources));
  }

  private static boolean proofStands(SourceComparison sources) {
    return sources.isProven() && !firesAfterAll(sources);
  }

  /** An alert that fired on the history can fire, whatever its names suggest. */
  private static boolean firesAfterAll(SourceComparison sources) {
    return sources.simulated().kind() == Kind.CANNOT_FIRE && sources.hasFiredInHistory();
  }

  /** Whether the simulated verdict rests on series or levels that the history does not have. */
  private static boolean isContradicted(SourceComparison sources) {
    return sources.recorded().kind() == Kind.CANNOT_FIRE
        || sources.simulated().credit() == Credit.NONE
        || firesAfterAll(sources)
        || sources.alwaysFiresOnlyInSimulation()
        || (!sources.simulated().isLogicError() && sources.hasOtherLoad());
  }

  private static boolean isTested(Verdict verdict) {
    return verdict.kind() != Kind.NOT_TESTED;
  }

  private static boolean isWorse(Verdict one, Verdict other) {
    return one.kind().compareTo(other.kind()) < 0;
  }

  /** Has the detections and misses of both, and the credit and logic error of the first. */
  private static Verdict worseOf(Verdict first, Verdict second, String reason) {
    return new Conclusion(
        isWorse(first, second) ? first.kind() : second.kind(),
        reason,
        Stream.concat(first.detected().stream(), second.detected().stream()).toList(),
        Stream.concat(first.missed().stream(), second.missed().stream()).toList(),
        first.credit(),
        first.isLogicError());
  }
}
