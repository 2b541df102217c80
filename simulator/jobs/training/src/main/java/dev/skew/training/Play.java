package dev.skew.training;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.drill.DrillOutcome;
import dev.skew.rehearse.drill.Grade;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.Responder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The result of one drill with one seed.
 *
 * @param seed null if the play is still running, or its process was killed
 * @param cause the name of the cause that the seed selected, or else the classes of the faults
 * @param reasons why the result is not gold, and whether the alerts missed the incident
 * @param score the score, as {@link DrillReport} writes it; null unless the play earned a medal or
 *     failed
 */
public record Play(
    String drill,
    @Nullable Long seed,
    String cause,
    Result result,
    List<String> reasons,
    @Nullable String score) {

  /** A medal, or the reason why a play has no score. */
  public enum Result implements Keyword {
    GOLD,
    SILVER,
    BRONZE,
    FAIL,
    /** Nothing paged, so the responder had no chance to act. */
    NO_PAGE,
    /** The agent left before the end. */
    ABANDONED,
    /** The simulation failed. */
    CRASHED
  }

  public Play {
    reasons = List.copyOf(reasons);
  }

  /** Plays a script. An internal error is a result, so that it does not end the other plays. */
  static Play of(Assignment assignment, Responder responder, RunListener listener) {
    try {
      DrillReport report =
          DrillJob.run(DrillRequest.of(assignment), new Player.OnCall(responder), listener);
      return report.hasResponse() ? scored(assignment, report) : noPage(assignment);
    } catch (CancellationException e) {
      throw e;
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      return crashed(assignment, e);
    }
  }

  public static Play scored(Assignment assignment, DrillReport report) {
    Score score = report.score();
    List<String> reasons = new ArrayList<>();
    for (Score.CategoryGrade each : score.earned()) {
      Grade mark = each.mark();
      if (mark.medal() != Medal.GOLD && mark.medal() != Medal.NONE) {
        reasons.add("%s (%s): %s".formatted(each.label(), mark.medal().label(), mark.evidence()));
      }
    }
    score
        .outcome()
        .flatMap(DrillOutcome::paging)
        .filter(paging -> paging.alert().isEmpty())
        .ifPresent(paging -> reasons.add("no alert paged; support called instead"));
    String classes =
        score.faults().stream()
            .map(each -> each.fault().what().label())
            .distinct()
            .collect(Collectors.joining(","));
    return new Play(
        assignment.drill().name(),
        assignment.seed(),
        assignment.cause().orElse(classes),
        Result.valueOf(score.medal().name()),
        reasons,
        report.json());
  }

  public static Play noPage(Assignment assignment) {
    return unscored(assignment, Result.NO_PAGE, "nothing paged, so the responder did not run");
  }

  public static Play crashed(Assignment assignment, Throwable error) {
    return unscored(assignment, Result.CRASHED, "internal error: " + error);
  }

  public static Play abandoned(Assignment assignment) {
    return unscored(assignment, Result.ABANDONED, "the agent left before the end");
  }

  /** Stands for a play while it runs, without revealing the incident. */
  public static Play started(Assignment assignment) {
    List<String> reasons = List.of("the drill is running, or its server was killed");
    return new Play(assignment.drill().name(), null, "", Result.ABANDONED, reasons, null);
  }

  private static Play unscored(Assignment assignment, Result result, String reason) {
    String cause = assignment.cause().orElse("");
    return new Play(
        assignment.drill().name(), assignment.seed(), cause, result, List.of(reason), null);
  }

  /** Reads what {@link #writeTo} writes. */
  static Play read(JsonNode json) {
    String result = json.required("result").asText();
    return new Play(
        json.required("drill").asText(),
        json.hasNonNull("seed") ? json.get("seed").asLong() : null,
        json.hasNonNull("cause") ? json.get("cause").asText() : "",
        Keyword.find(Result.values(), result)
            .orElseThrow(() -> new IllegalArgumentException("unknown result " + result)),
        json.path("reasons").valueStream().map(JsonNode::asText).toList(),
        json.hasNonNull("score") ? json.get("score").toString() : null);
  }

  void writeTo(JsonObject json) {
    json.put("drill", drill)
        .put("seed", seed)
        .put("cause", cause.isEmpty() ? null : cause)
        .put("result", result.label())
        .put("reasons", reasons)
        .putRaw("score", score);
  }
}
