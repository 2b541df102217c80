package dev.skew.training.input;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.testkit.Checkout;
import dev.skew.training.check.CauseCheck;
import dev.skew.training.check.LessonCheck;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.Course;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A course as its author first wrote it. */
class OwnCourseIT {

  private static final Path ORIGINAL =
      Checkout.path("simulator/jobs/training/src/test/resources/own-course");
  private static final String LESSON = "lessons/01-maintenance.yml";

  private final ExampleCourse course;

  OwnCourseIT(@TempDir Path directory) throws IOException {
    course = new ExampleCourse(directory);
    try (Stream<Path> files = Files.walk(ORIGINAL)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        course.write(ORIGINAL.relativize(file).toString(), Files.readString(file));
      }
    }
  }

  @Test
  void aShellCommandAsDidAndAReasonedNumberPass() {
    assertThat(lessonFailure()).isEmpty();
  }

  @Test
  void aWrongDidIsAnsweredWithWhatTheCommandDoes() throws IOException {
    course.edit(LESSON, "did: systemctl stop etcd", "did: chaos node crash");

    assertThat(lessonFailure()).contains("it did chaos unit stop --nodes etcd-2");
  }

  @Test
  void aLessonsFailedCommandIsShownWithItsOutput() throws IOException {
    course.edit(LESSON, "ssh etcd-2", "ssh etcd-7");

    assertThat(lessonFailure())
        .containsPattern("\\$ ssh etcd-7 sudo systemctl stop etcd\n .*etcd-7");
  }

  @Test
  void aRespondersFailedCommandIsShownWithItsOutput() throws IOException {
    course.edit("config-writes.sh", "kill -s SIGCONT", "thaw-now");
    Assignment frozen =
        CauseCheck.assignments(read().find("config-writes").orElseThrow()).stream()
            .filter(each -> each.cause().orElseThrow().equals("frozen"))
            .findFirst()
            .orElseThrow();

    assertThat(CauseCheck.of(frozen).failures())
        .singleElement()
        .asString()
        .containsPattern("\\$ .*systemctl thaw-now etcd\n .*thaw-now");
  }

  private String lessonFailure() {
    return LessonCheck.failureOf(read().lessons().get(0), output -> {}).orElse("");
  }

  private Course read() {
    return course.read(new MessageLog());
  }
}
