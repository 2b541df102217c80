package dev.skew.training;

import dev.skew.training.course.Assignment;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Scores a responder script on several drills and seeds. */
public final class ScoreJob {

  /** Runs independent plays, possibly in parallel, and returns their results in order. */
  @FunctionalInterface
  public interface PlayExecutor {
    List<Play> runAll(List<Supplier<Play>> plays);
  }

  private ScoreJob() {}

  /**
   * Runs all plays of a request.
   *
   * @param progress receives each result on the thread that played it
   */
  public static Scoreboard run(
      ScoreRequest request, PlayExecutor executor, Consumer<Play> progress) {
    List<Supplier<Play>> plays = new ArrayList<>();
    for (Assignment each : request.plays().assignments()) {
      plays.add(
          () -> {
            Play play = Play.of(each, request.responderOf(each.drill()));
            progress.accept(play);
            return play;
          });
    }
    return new Scoreboard(request.name(), plays.size(), executor.runAll(plays));
  }
}
