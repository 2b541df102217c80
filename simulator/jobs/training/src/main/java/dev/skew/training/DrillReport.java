package dev.skew.training;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.ScoreJson;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.training.review.DrillText;
import dev.skew.training.review.Postmortem;
import dev.skew.training.review.Review;
import dev.skew.training.review.Team;
import dev.skew.training.room.Room;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The score of a drill. The reference path and the review take further simulations, so they are
 * computed on demand. Not thread-safe.
 */
public final class DrillReport {
  private final DrillRequest request;
  private final PlayedDrill played;
  private final Score score;
  private @Nullable List<ShellLine> referencePath;

  DrillReport(DrillRequest request, PlayedDrill played, Score score) {
    this.request = request;
    this.played = played;
    this.score = score;
  }

  public PlayedDrill played() {
    return played;
  }

  public Score score() {
    return score;
  }

  /** Whether the drill has earned a medal. */
  public boolean passes() {
    return score.medal() != Medal.FAIL;
  }

  /** Whether a shell line ran. An on-call script runs only after a page or a call from support. */
  public boolean hasResponse() {
    return !played.answers().isEmpty();
  }

  /** The drill's own account of the incident, in paragraphs. */
  public List<String> explanation() {
    return request.scenario().debrief(request.run().seed());
  }

  /** The commands of the reference responder in the same incident; empty if there is none. */
  public List<ShellLine> referencePath() {
    if (referencePath == null) {
      referencePath = DrillJob.referencePath(request);
    }
    return referencePath;
  }

  public Review review(ReviewDepth depth, SimulationRunner runner) {
    return DrillJob.review(request, played.log(), depth, runner, this::referencePath);
  }

  public Postmortem postmortem(SimulationRunner runner) {
    return review(ReviewDepth.TIMELINE, runner)
        .postmortem(new Team(Room.EMPTY, played.monitor().authors()));
  }

  /** Writes the score, and the fields that identify its run. */
  public void writeTo(JsonObject json) {
    Report run = played.report();
    json.put("scenario", run.scenario())
        .put("seed", run.seed())
        .put("traceHash", run.traceHash())
        .putUnlessEmpty("assumptions", run.assumptions());
    ScoreJson.write(json, score);
  }

  public String json() {
    return JsonText.object(this::writeTo);
  }

  /** The text for the author of a script, which includes its failed commands. */
  public List<String> lines(DrillText.MedalStyle style) {
    List<String> lines = new ArrayList<>();
    DrillText text = new DrillText(lines::add, style);
    text.write(score);
    text.failures(played);
    text.debrief(explanation(), played.path(), referencePath());
    lines.add("");
    Report run = played.report();
    lines.add(run.scenario() + ", seed " + run.seed() + ", trace hash " + run.traceHash());
    return lines;
  }

  /** Omits the seed and the reference path, with which an agent could solve its later plays. */
  public String textForAgent() {
    List<String> lines = new ArrayList<>(List.of("Result: " + score.medal().label(), ""));
    DrillText text = new DrillText(lines::add, DrillText.MedalStyle.PLAIN);
    text.scorecard(score);
    text.explanation(explanation());
    return String.join("\n", lines) + "\n";
  }
}
