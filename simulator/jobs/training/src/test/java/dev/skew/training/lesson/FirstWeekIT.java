package dev.skew.training.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.training.check.LessonCheck;
import dev.skew.training.course.Course;
import dev.skew.training.course.CourseLesson;
import dev.skew.training.live.LocalLesson;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays the built-in lessons, and faulty ones that the same check must reject. */
class FirstWeekIT {

  static Stream<String> lessons() {
    return Course.standard().lessons().stream().map(CourseLesson::name);
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void eachStepPassesOnlyWithItsActionAndItsAnswer(String name) {
    CourseLesson lesson = Course.standard().findLesson(name).orElseThrow();
    StringBuilder transcript = new StringBuilder();

    Optional<String> failure = LessonCheck.failureOf(lesson, transcript::append);

    assertThat(failure).as("%s", transcript).isEmpty();
    assertThat(Course.standard().find(lesson.lesson().drill())).isPresent();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          typed: date           | promql: up            | step 1, Look: it passes without its command
          typed: date           | typed: uptime         | step 1, Look: run does not meet
          == 0                  | == 2                  | step 2, Break: a promql query of the step returns nothing
          label: instance       | label: region         | step 2, Break: the output of run does not show the answer
          start: 20s            | setup: [{ fault: chaos node crash --nodes etcd-7 }] | setup:
          """)
  void aFaultyLessonFails(String before, String after, String failure) throws BadFileException {
    assertThat(
            LessonCheck.failureOf(SmallLesson.of(SmallLesson.edited(before, after)), output -> {}))
        .get()
        .asString()
        .startsWith(failure);
  }

  @Test
  void theWrongClockOfItsLessonReallyLosesTheLearnersWrite() {
    assertThat(playClocks("Write A", "Set a clock back", "Write B", "Read it back"))
        .contains(" A |");
    assertThat(playClocks("Write A", "Write B", "Read it back")).contains(" B |");
  }

  @Test
  void aPracticedClaimKeepsItsSpecificCause() {
    CourseLesson lesson = Course.standard().findLesson("partition").orElseThrow();
    try (LocalLesson play = new LocalLesson(lesson, () -> {})) {
      assertThat(play.type("claim firewall etcd-2").text())
          .startsWith("recorded: claim firewall etcd-2");
    }
  }

  /** Types the commands of some steps, and returns the output of the last. */
  private static String playClocks(String... titles) {
    CourseLesson clocks = Course.standard().findLesson("clocks").orElseThrow();
    try (LocalLesson play = new LocalLesson(clocks, () -> {})) {
      String output = "";
      for (LessonStep step : clocks.lesson().steps()) {
        if (List.of(titles).contains(step.title())) {
          output = play.type(step.run().strip()).text();
        }
      }
      return output;
    }
  }
}
