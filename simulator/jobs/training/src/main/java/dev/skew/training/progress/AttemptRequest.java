package dev.skew.training.progress;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.BadInputException;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.Course;
import dev.skew.training.course.CourseDrill;
import java.time.LocalDate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A trainee's request for a drill of a course.
 *
 * @param drill null for the trainee's next drill, or for a surprise
 * @param isSurprise whether the drill is random, and its briefing is withheld
 * @param seed null for a fresh one
 */
public record AttemptRequest(
    String trainee, @Nullable String drill, boolean isSurprise, @Nullable Long seed) {

  public AttemptRequest {
    if (drill != null && isSurprise) {
      throw new BadInputException("drill and surprise cannot be used together");
    }
  }

  /** A trainee who chooses the seed can know the cause, so that attempt is only practice. */
  public boolean countsTowardProgress() {
    return seed == null;
  }

  /** Rejects the name of a drill that a course lacks. */
  public void requireDrillIn(Syllabus course) {
    if (drill != null && !course.names().contains(drill)) {
      throw new BadInputException(
          "unknown drill '" + drill + "'" + Suggestions.hint(drill, course.names()));
    }
  }

  /** Chooses the drill and the seed that the request leaves open, by the trainee's progress. */
  public Assignment assign(Course course, Progress progress) {
    return assignWith(course, progress, progress::freshSeed);
  }

  /** Assigns on a shared server, where the drills of one day share their history if they can. */
  public Assignment assignInClass(Course course, Progress progress, LocalDate day) {
    return assignWith(course, progress, scenario -> progress.freshSeedInClass(scenario, day));
  }

  private Assignment assignWith(
      Course course, Progress progress, ToLongFunction<Scenario> freshSeed) {
    requireDrillIn(Syllabus.of(course));
    CourseDrill chosen = progress.choose(course, drill, isSurprise);
    return new Assignment(chosen, seed == null ? freshSeed.applyAsLong(chosen.scenario()) : seed);
  }
}
