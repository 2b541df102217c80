package dev.skew.training;

import dev.skew.kernel.text.Suggestions;
import dev.skew.runs.input.BadInputException;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.Course;
import dev.skew.training.course.CourseDrill;
import java.util.List;

/**
 * Drills that are each played once with each seed.
 *
 * @param drills the drills, in the order of their course
 */
public record PlaySelection(List<CourseDrill> drills, List<Long> seeds) {

  private static final int MAX_PLAYS = 10_000;

  public PlaySelection {
    requireAtMost(MAX_PLAYS, (long) drills.size() * seeds.size());
    drills = List.copyOf(drills);
    seeds = List.copyOf(seeds);
  }

  /** Selects drills by their names, or all drills if there are no names. */
  public static PlaySelection of(Course course, List<String> names, List<Long> seeds) {
    List<String> known = course.drills().stream().map(CourseDrill::name).toList();
    for (String name : names) {
      if (!known.contains(name)) {
        throw new BadInputException(
            "unknown drill '%s'%s\nThe course has: %s"
                .formatted(name, Suggestions.hint(name, known), String.join(", ", known)));
      }
    }
    return new PlaySelection(
        course.drills().stream()
            .filter(each -> names.isEmpty() || names.contains(each.name()))
            .toList(),
        seeds);
  }

  public int count() {
    return drills.size() * seeds.size();
  }

  /** Applies a caller's own, lower limit on the number of plays. */
  public void requireAtMost(int limit) {
    requireAtMost(limit, count());
  }

  private static void requireAtMost(int limit, long count) {
    if (count > limit) {
      throw new BadInputException(
          "%d plays are more than the limit of %d; select fewer seeds or drills"
              .formatted(count, limit));
    }
  }

  public List<Assignment> assignments() {
    return drills.stream()
        .flatMap(drill -> seeds.stream().map(seed -> new Assignment(drill, seed)))
        .toList();
  }
}
