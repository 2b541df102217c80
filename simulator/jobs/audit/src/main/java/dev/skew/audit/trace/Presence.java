package dev.skew.audit.trace;

import dev.skew.audit.finding.Level;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Whether a server has the series of a selector or an expression.
 *
 * @param reliance the jobs and targets from which they come
 * @param gap what to report; with an unknown answer, it is a suspicion
 */
public record Presence(Conclusion conclusion, Reliance reliance, Optional<Gap> gap) {
  public static final Presence CERTAIN = of(Conclusion.YES);

  /** Why series are missing. */
  public enum Cause {
    NOT_SCRAPED,
    /** An exporter does not have the metric. */
    NOT_EXPORTED,
    /** The source code of an application does not name the metric. */
    NOT_IN_CODE,
    DROPPED_METRIC,
    NOT_RECORDED,
    MISSING_SERIES,
    VANISHED_SERIES
  }

  /**
   * The explanation of missing series.
   *
   * @param mayAwaitFailure whether a program may create them only when something fails
   */
  public record Gap(Cause cause, Level level, String reason, String fix, boolean mayAwaitFailure) {
    public Gap(Cause cause, Level level, String reason, String fix) {
      this(cause, level, reason, fix, /* mayAwaitFailure= */ false);
    }

    /** Series that appear with a failure explain nothing if the alert fires on their absence. */
    public String fixFor(boolean firesOnAbsence) {
      return mayAwaitFailure && !firesOnAbsence
          ? fix + "; if the series appears only on a failure, export it as 0 from the start"
          : fix;
    }
  }

  public static Presence of(Conclusion conclusion) {
    return new Presence(conclusion, Reliance.NONE, Optional.empty());
  }

  /** Only an error shows that the series cannot appear. */
  public static Presence missing(Gap gap, List<Fact> evidence) {
    Conclusion conclusion =
        gap.level == Level.ERROR ? Conclusion.no() : Conclusion.unknown(Doubt.SUSPECTED_DEFECT);
    return new Presence(conclusion.because(evidence), Reliance.NONE, Optional.of(gap));
  }

  public Answer answer() {
    return conclusion.answer();
  }

  public Presence relyingOn(Reliance sources) {
    return new Presence(conclusion, sources, gap);
  }

  /** Combines operands that are both needed. */
  public Presence and(Presence other) {
    Presence weaker = other.rank() < rank() ? other : this;
    Conclusion both =
        weaker.answer() == Answer.YES ? conclusion.and(other.conclusion) : weaker.conclusion;
    return new Presence(both, reliance.and(other.reliance), weaker.gap);
  }

  /** Combines alternatives, of which one is enough. */
  public Presence or(Presence other) {
    return anyOf(List.of(this, other));
  }

  static Presence anyOf(List<Presence> alternatives) {
    Presence best = Collections.max(alternatives, Comparator.comparingInt(Presence::rank));
    return best.relyingOn(
        Reliance.each(
            alternatives.stream()
                .filter(each -> each.rank() == best.rank())
                .map(Presence::reliance)
                .toList()));
  }

  private int rank() {
    return switch (answer()) {
      case NO -> 0;
      case UNKNOWN -> gap.map(each -> each.level == Level.NOTE ? 2 : 1).orElse(3);
      case YES -> 4;
    };
  }
}
