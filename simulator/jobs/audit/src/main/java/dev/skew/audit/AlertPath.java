package dev.skew.audit;

import dev.skew.audit.finding.AlertName;
import dev.skew.audit.finding.Stage;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import java.util.List;
import java.util.stream.Stream;

/**
 * The answers for one alert, on the best of its ways.
 *
 * @param receivers the receivers that it can reach and that have an integration
 */
public record AlertPath(
    AlertName alert,
    Conclusion loaded,
    Conclusion scraped,
    Conclusion matches,
    Conclusion arrives,
    List<String> receivers) {

  /** An unknown answer has the reason of the first stage that is unknown. */
  public Conclusion wiring() {
    return stages().reduce(Conclusion.YES, Conclusion::and);
  }

  public Stream<Conclusion> stages() {
    return Stream.of(loaded, scraped, matches, arrives);
  }

  /** Whether its path to a receiver is complete. */
  public Answer isWired() {
    return Answer.all(stages().map(Conclusion::answer));
  }

  /** Whether the answer is no at one of some stages, and before the alert fires. */
  public boolean cannotFireAt(List<Stage> stages) {
    return (stages.contains(Stage.LOAD) && !loaded.isPossible())
        || (stages.contains(Stage.SCRAPE) && !scraped.isPossible())
        || (stages.contains(Stage.MATCH) && !matches.isPossible());
  }

  public Answer canMatch() {
    return matches.answer();
  }

  public Answer delivered() {
    return arrives.answer();
  }
}
