package dev.skew.serve.cli.drill;

import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.SeedRange;
import dev.skew.training.PlaySelection;
import dev.skew.training.course.Course;
import dev.skew.training.input.CourseReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select the drills of a course. */
final class DrillSelection {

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

  /** The selected drills, with the seeds of a range if one was given. */
  PlaySelection read(@Nullable SeedRange range, List<Long> defaultSeeds, Console console) {
    return PlaySelection.of(
        course == null ? Course.standard() : CourseReader.course(course, null, console),
        names,
        range == null
            ? defaultSeeds
            : LongStream.rangeClosed(range.first(), range.last()).boxed().toList());
  }
}
