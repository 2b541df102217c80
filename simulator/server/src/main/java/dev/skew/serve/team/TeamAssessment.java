package dev.skew.serve.team;

import dev.skew.serve.sandbox.PeerMessage;
import dev.skew.training.maturity.Maturity;
import java.time.LocalDate;
import java.util.List;

/**
 * A team's maturity and score history.
 *
 * @param history in chronological order, with one point for each day on which the score changed
 */
public record TeamAssessment(Maturity maturity, List<Point> history) implements PeerMessage {

  /** The score on one day (UTC). */
  public record Point(LocalDate day, int points) {}

  public TeamAssessment {
    history = List.copyOf(history);
  }
}
