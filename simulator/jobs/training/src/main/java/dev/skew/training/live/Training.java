package dev.skew.training.live;

import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.ScoreJson;
import dev.skew.training.debrief.StoredDebrief;
import dev.skew.training.lesson.LessonMove;
import dev.skew.training.lesson.LessonStatus;
import dev.skew.training.progress.Attempt;
import dev.skew.training.progress.AttemptRequest;
import dev.skew.training.progress.Briefing;
import dev.skew.training.progress.Progress;
import dev.skew.training.progress.Syllabus;
import dev.skew.training.readiness.Readiness;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs the lessons and drills of a course and stores progress, in this process or on a server. */
public interface Training {

  /** A drill that has started. */
  interface Drill extends AutoCloseable {

    String briefing();

    Session session();

    /** The message shown if the trainee exits before the end. */
    String earlyExitMessage();

    /** Scores the drill and records the attempt. Call it once, after the end. */
    Debrief debrief();

    @Override
    void close();
  }

  /** A lesson that has started. Finishing it records it in the trainee's progress. */
  interface OpenLesson extends AutoCloseable {

    /** The shell, which is a new one after going back. */
    Session shell();

    /** Whether it continues where the learner has left it. */
    default boolean isResumed() {
      return false;
    }

    /** Whether it will continue here if the learner leaves now. */
    default boolean keepsPlace() {
      return false;
    }

    LessonStatus status();

    LessonStatus move(LessonMove move);

    @Override
    void close();
  }

  /** The name under which the user is signed in. */
  default Optional<String> person() {
    return Optional.empty();
  }

  Syllabus syllabus();

  Progress progress(String trainee);

  List<Progress> trainees();

  /**
   * The skills that people have shown.
   *
   * @param trainee null for everyone whom the user may see
   * @param now a server uses its own time instead
   */
  Readiness readiness(@Nullable String trainee, Instant now);

  /** The results of a trainee, the latest first. */
  List<Attempt> attempts(String trainee);

  /** The debrief that was stored with a result; empty if there is none. */
  Optional<StoredDebrief> debriefOf(Attempt attempt);

  Drill start(AttemptRequest request);

  /** Starts a lesson, or continues it if the trainee has left it unfinished. */
  OpenLesson startLesson(String trainee, String lesson);

  /**
   * The result of a course drill.
   *
   * @param explanation the paragraphs on what happened
   * @param path the trainee's commands
   * @param reference the reference responder's commands in the same incident
   */
  record Debrief(
      Briefing drill,
      long seed,
      Score score,
      List<String> explanation,
      List<DrillScript.ShellLine> path,
      List<DrillScript.ShellLine> reference) {

    public static Debrief of(StoredDebrief stored) {
      return new Debrief(
          stored.drill(),
          stored.seed(),
          stored.score(),
          stored.explanation(),
          stored.path(),
          stored.reference());
    }

    /** The form in which it is stored. */
    StoredDebrief stored() {
      String json = JsonText.object(out -> ScoreJson.write(out, score));
      return StoredDebrief.of(drill, seed, json, explanation, path).withReference(reference);
    }

    Debrief withReference(List<DrillScript.ShellLine> commands) {
      return new Debrief(drill, seed, score, explanation, path, commands);
    }

    public boolean passes() {
      return score.medal() != Medal.FAIL;
    }
  }
}
