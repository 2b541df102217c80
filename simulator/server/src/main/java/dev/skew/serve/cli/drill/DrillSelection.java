package dev.skew.serve.cli.drill;

import dev.skew.kernel.text.Suggestions;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.SeedRange;
import dev.skew.training.course.Course;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.input.CourseReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select the drills of a course. */
final class DrillSelection {
  private static final int MAX_PLAYS = 10_000;

  @Option(
      names = "--course",
      paramLabel = "DIR",
      description = "A course directory or drill file (default: the built-in course).")
  private @Nullable Path course;

  @Option(
      names = "--drills",
      paramLabel = "NAME",
      split = ",",
      description = "Only these drills (default: all).")
  private List<String> names = new ArrayList<>();

  boolean isGiven() {
    return course != null || !names.isEmpty();
  }

  /** The selected drills, in the order of the course. */
  List<CourseDrill> drills(Console console) {
    List<CourseDrill> all =
        (course == null ? Course.standard() : CourseReader.course(course, null, console)).drills();
    List<String> known = all.stream().map(CourseDrill::name).toList();
    for (String name : names) {
      if (!known.contains(name)) {
        throw new BadInputException(
            "--drills: unknown drill '%s'%s\nThe course has: %s"
                .formatted(name, Suggestions.hint(name, known), String.join(", ", known)));
      }
    }
    return all.stream().filter(each -> names.isEmpty() || names.contains(each.name())).toList();
  }

  /** The seeds of a range, if these drills can be played with so many. */
  static List<Long> seeds(SeedRange range, List<CourseDrill> drills) {
    long count = drills.size() * range.count();
    if (count > MAX_PLAYS) {
      throw new BadInputException(
          "%d plays are more than the limit of %d; select fewer --seeds or --drills"
              .formatted(count, MAX_PLAYS));
    }
    return LongStream.rangeClosed(range.first(), range.last()).boxed().toList();
  }
}
