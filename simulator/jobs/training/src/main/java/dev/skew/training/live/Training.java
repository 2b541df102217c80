package dev.skew.training.live;

import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.Score;
import dev.skew.training.lesson.LessonMove;
import dev.skew.training.lesson.LessonStatus;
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

  Drill start(AttemptRequest request);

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

    public boolean passes() {
      return score.medal() != Medal.FAIL;
    }
  }
}
