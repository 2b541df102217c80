package dev.skew.training;

import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.training.course.Responder;
import dev.skew.training.review.Review;
import java.util.List;
import java.util.function.Supplier;

/** Plays, scores and reviews drills. */
public final class DrillJob {

  private DrillJob() {}

  /**
   * Plays a drill to its end and scores it.
   *
   * @param listener receives the progress of the run
   */
  public static DrillReport run(DrillRequest request, Player player, RunListener listener) {
    return score(request, player.play(request, listener));
  }

  /** Starts a drill in which the caller enters the commands and advances the time. */
  public static OpenDrill open(DrillRequest request) {
    return new OpenDrill(request);
  }

  /** Scores a drill that has been played. May simulate it once more, without its responders. */
  public static DrillReport score(DrillRequest request, PlayedDrill played) {
    return new DrillReport(request.withRun(played.request()), played, played.score());
  }

  /**
   * Plays the same incident with the reference responder.
   *
   * @return its commands; empty if the drill has no reference responder
   */
  public static List<ShellLine> referencePath(DrillRequest request) {
    DrillRequest untouched =
        request.withRun(RunRequest.of(request.scenario(), request.run().seed()));
    return request
        .reference()
        .map(responder -> new Player.OnCall(responder).play(untouched, RunListener.NONE).path())
        .orElseGet(() -> Responder.reference(request.run()));
  }

  /**
   * Reviews a drill of which only the inputs are stored. {@link DrillReport#review} gives the same
   * result.
   *
   * @param request its run has the actions of the responders
   */
  public static Review review(
      DrillRequest request, DrillLog log, ReviewDepth depth, SimulationRunner runner) {
    return review(request, log, depth, runner, () -> referencePath(request));
  }

  static Review review(
      DrillRequest request,
      DrillLog log,
      ReviewDepth depth,
      SimulationRunner runner,
      Supplier<List<ShellLine>> referencePath) {
    boolean isFull = depth == ReviewDepth.FULL;
    Review review = Review.of(runner, request.run(), log, request.alerting(), isFull);
    return isFull ? review.withReference(referencePath.get()) : review;
  }
}
