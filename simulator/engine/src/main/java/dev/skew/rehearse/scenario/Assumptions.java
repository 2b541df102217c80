package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.Listing;
import java.util.List;
import java.util.Optional;

/** The text with which every result names the {@link Scenario#assumptions} that it rests on. */
public final class Assumptions {

  public static final String HEADING = "Unconfirmed assumptions";

  private Assumptions() {}

  /** Each on one line, without control characters. */
  public static List<String> sentences(List<String> assumptions) {
    return assumptions.stream().map(each -> each.replaceAll("[\\p{Cc}\\s]+", " ").strip()).toList();
  }

  /** The assumptions as a section of a text report. */
  public static List<String> lines(List<String> assumptions) {
    return Listing.section(HEADING, sentences(assumptions));
  }

  /** The assumptions as one paragraph of running text. */
  public static Optional<String> paragraph(List<String> assumptions) {
    return assumptions.isEmpty()
        ? Optional.empty()
        : Optional.of(HEADING + ": " + String.join(" ", sentences(assumptions)));
  }

  /**
   * The assumptions that hold when the faults of a scenario are replaced. Any sentence can be about
   * the old faults, so a reference takes the place of all of them.
   */
  public static List<String> withoutTimeline(Scenario scenario) {
    return scenario.assumptions().isEmpty() || scenario.timeline().isEmpty()
        ? scenario.assumptions()
        : List.of(
            "The system and its load are those of the scenario %s, which lists assumptions that may concern them."
                .formatted(scenario.name()));
  }
}
