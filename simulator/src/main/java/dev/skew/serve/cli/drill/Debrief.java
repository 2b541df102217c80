package dev.skew.serve.cli.drill;

import dev.skew.rehearse.course.CourseDrill;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.Score;
import java.util.List;

/**
 * The result of a course drill.
 *
 * @param path the trainee's commands
 * @param reference the reference responder's commands in the same incident
 */
record Debrief(
    CourseDrill drill,
    long seed,
    Score score,
    List<DrillScript.ShellLine> path,
    List<DrillScript.ShellLine> reference) {

  boolean passes() {
    return score.medal() != Medal.FAIL;
  }
}
