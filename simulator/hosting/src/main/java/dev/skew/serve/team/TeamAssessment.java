package dev.skew.serve.team;

import dev.skew.serve.sandbox.PeerMessage;
import dev.skew.training.maturity.Maturity;
import dev.skew.training.maturity.MaturityReport;
import dev.skew.training.maturity.MaturityReport.Point;
import java.util.List;

/**
 * A team's maturity and score history.
 *
 * @param history in chronological order, with one point for each day on which the score changed
 */
public record TeamAssessment(Maturity maturity, List<Point> history) implements PeerMessage {

  public TeamAssessment {
    history = List.copyOf(history);
  }

  public MaturityReport report() {
    return new MaturityReport(maturity, history);
  }
}
