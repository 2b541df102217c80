package dev.skew.training.maturity;

import dev.skew.kernel.text.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;

/**
 * A team's maturity, as the command line and the HTTP API report it.
 *
 * @param history one point for each day on which the score changed, oldest first
 */
public record MaturityReport(Maturity maturity, List<Point> history) {

  /** The score on one day (UTC). Field names are part of the journal format. */
  public record Point(LocalDate day, int points) {}

  public MaturityReport {
    history = List.copyOf(history);
  }

  /** Scores a self-assessment alone. Only a server has past runs and a history. */
  public static MaturityReport of(Answers answers) {
    return new MaturityReport(Maturity.of(List.of(), answers, Instant.EPOCH), List.of());
  }

  public void writeTo(JsonObject json) {
    json.put("points", maturity.points())
        .put("most", Maturity.MAX_POINTS)
        .putLowerCase("band", maturity.band())
        .put("words", maturity.verdict());
    json.putObjects(
        "items",
        maturity.findings(),
        (out, each) ->
            out.put("item", each.item().label())
                .putLowerCase("area", each.item().area())
                .put("title", each.item().title())
                .put("points", each.points())
                .putLowerCase("source", each.source())
                .put("evidence", each.evidence())
                .put("next", each.next()));
    json.putObjects(
        "history",
        history,
        (out, each) -> out.put("day", each.day().toString()).put("points", each.points()));
  }
}
