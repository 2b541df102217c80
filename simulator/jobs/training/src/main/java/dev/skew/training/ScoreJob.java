package dev.skew.training;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.runs.parallel.Workers;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.Responder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;

/** Scores a responder script on several drills and seeds. */
public final class ScoreJob {

  /** Follows and limits the plays of a job. It is called on the threads that play them. */
  @FunctionalInterface
  public interface Supervisor {

    void onPlayed(Play play);

    /** Checked before each play, and after each of its virtual seconds. */
    default boolean isCanceled() {
      return false;
    }

    /** Runs a play. A server first reserves the memory for its scenario. */
    default Play withRoomFor(Scenario scenario, Supplier<Play> play) {
      return play.get();
    }
  }

  private ScoreJob() {}

  /**
   * Runs all plays of a request.
   *
   * @throws CancellationException if the supervisor cancels the job
   */
  public static Scoreboard run(ScoreRequest request, Workers workers, Supervisor supervisor) {
    List<Play> plays = new ArrayList<>();
    workers.forEach(
        request.plays().assignments(),
        assignment -> play(assignment, request.responderOf(assignment.drill()), supervisor),
        (assignment, play) -> plays.add(play));
    return new Scoreboard(request.name(), plays.size(), plays);
  }

  private static Play play(Assignment assignment, Responder responder, Supervisor supervisor) {
    Cancellation cancellation = new Cancellation(supervisor);
    cancellation.throwIfCanceled();
    Play play =
        supervisor.withRoomFor(
            assignment.drill().scenario(), () -> Play.of(assignment, responder, cancellation));
    supervisor.onPlayed(play);
    return play;
  }

  /** Aborts the run of a canceled job, so that an unfinished play gets no score. */
  private record Cancellation(Supervisor supervisor) implements RunListener {
    @Override
    public void onCheckpoint(Checkpoint checkpoint) {
      throwIfCanceled();
    }

    void throwIfCanceled() {
      if (supervisor.isCanceled()) {
        throw new CancellationException();
      }
    }
  }
}
