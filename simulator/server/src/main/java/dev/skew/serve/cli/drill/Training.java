package dev.skew.serve.cli.drill;

import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.Score;
import dev.skew.serve.cli.terminal.Session;
import dev.skew.training.progress.Briefing;
import dev.skew.training.progress.Progress;
import dev.skew.training.progress.Syllabus;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs course drills and stores progress, in this process or on a server. */
interface Training {

  /**
   * Selects the drill to play.
   *
   * @param drill null for the next one or a surprise
   * @param seed null for a fresh one
   */
  record DrillRequest(
      String trainee, @Nullable String drill, boolean isSurprise, @Nullable Long seed) {}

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

  /** The name under which the user is signed in. */
  default Optional<String> person() {
    return Optional.empty();
  }

  Syllabus syllabus();

  Progress progress(String trainee);

  List<Progress> trainees();

  Drill start(DrillRequest request);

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

    boolean passes() {
      return score.medal() != Medal.FAIL;
    }
  }
}
