package dev.skew.rehearse.incident.impact;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.incident.Timeline;
import java.util.List;
import java.util.stream.Stream;

/**
 * A fact as a user sees it.
 *
 * @param value the value, in a form that {@link ImpactAnswers} accepts; empty if it is missing
 */
public record FactSummary(
    Topic topic, String value, Status status, String place, String sentence, String doubt) {

  /** How far a fact can be trusted. */
  public enum Status implements Keyword {
    /** Read from a clear sentence. */
    STATED,
    DOUBTFUL,
    MISSING,
    /** Given or confirmed by the user. */
    CONFIRMED
  }

  /** One summary for each topic. */
  public static List<FactSummary> of(Impact impact, Timeline timeline) {
    return Stream.of(Topic.values()).map(topic -> of(topic, impact, timeline)).toList();
  }

  private static FactSummary of(Topic topic, Impact impact, Timeline timeline) {
    Fact<?> fact = impact.fact(topic).orElse(null);
    if (fact == null) {
      return new FactSummary(topic, "", Status.MISSING, "", "", "");
    }
    Status read = fact.doubt().isEmpty() ? Status.STATED : Status.DOUBTFUL;
    return new FactSummary(
        topic,
        ImpactAnswers.text(fact.value(), timeline),
        fact.isConfirmed() ? Status.CONFIRMED : read,
        fact.place(),
        fact.sentence(),
        fact.doubt());
  }

  /** Whether the user should be asked. Most records have no status and no phases. */
  public boolean isOpen() {
    return status == Status.DOUBTFUL
        || (status == Status.MISSING && topic != Topic.STATUS && topic != Topic.PHASES);
  }
}
