package dev.skew.training;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.drill.RecordedResponses;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.ScoreJson;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.training.review.Lead;
import dev.skew.training.review.Postmortem;
import dev.skew.training.review.Review;
import dev.skew.training.review.ScoreDocument;
import dev.skew.training.review.Team;
import dev.skew.training.room.Room;
import java.util.List;
import java.util.Optional;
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
    return RecordedResponses.debrief(
        request.scenario(),
        request.run().seed(),
        played.request().commands(),
        played.monitor().faults());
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

  /** Writes the score with its lead, and the fields that identify its run. */
  public void writeTo(JsonObject json) {
    Report run = played.report();
    json.put("scenario", run.scenario())
        .put("seed", run.seed())
        .put("traceHash", run.traceHash())
        .putUnlessEmpty("assumptions", run.assumptions());
    Lead.of(score, Optional.empty()).writeTo(json.putObject("lead"));
    ScoreJson.write(json, score);
  }

  public String json() {
    return JsonText.object(this::writeTo);
  }

  /** The report for the author of a script, which includes its failed commands. */
  public Document document() {
    Report run = played.report();
    return ScoreDocument.of(
        score,
        ScoreDocument.failures(played),
        ScoreDocument.explanation(explanation()),
        ScoreDocument.comparison(played.path(), referencePath()),
        Paragraph.of(run.scenario() + ", seed " + run.seed() + ", trace hash " + run.traceHash()));
  }

  /** Omits the seed and the reference path, with which an agent could solve its later plays. */
  public String textForAgent() {
    return TerminalWriter.text(ScoreDocument.withoutAdvice(score, explanation()));
  }
}
