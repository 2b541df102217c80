package dev.skew.serve.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.Terminal;
import dev.skew.training.input.ExampleCourse;
import dev.skew.training.lesson.SmallLesson;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LearnCommandIT {

  private final ExampleCourse course;
  private final String progress;

  LearnCommandIT(@TempDir Path directory) throws IOException {
    course = ExampleCourse.copyTo(directory.resolve("course"));
    course.write("lessons/three.yaml", SmallLesson.SYSTEM);
    course.write("lessons/small.yml", SmallLesson.TEXT + "drill: orders-fail\n");
    progress = directory.resolve("progress.jsonl").toString();
  }

  private Terminal.Answer learn(String... lines) {
    return Terminal.real()
        .piped(String.join("\n", lines) + "\n")
        .type("learn", "--course", course.root().toString(), "--progress", progress);
  }

  @Test
  void aTeamsLessonIsTaughtAndRecordedOnlyOnceFinished() {
    Terminal.Answer left = learn("date", "next");
    assertThat(left.exitCode()).isEqualTo(1);
    assertThat(left.err()).contains("Continue at step 2", "learn small --course", progress);

    Terminal.Answer played =
        learn(
            "back 1",
            "next",
            "hint",
            "date",
            "next",
            "chaos node pause --nodes etcd-2",
            "back",
            "chaos node crash --nodes etcd-1",
            "wait",
            "answer I don't know",
            "answer etcd-1",
            "next",
            "answer a",
            "answer b",
            "next");

    assertThat(played.out())
        .containsSubsequence(
            "where you left off",
            "Step 2 of 3: Break",
            "Step 1 of 3: Look",
            "needs an action",
            "ssh etcd-1 date",
            "It prints the time.",
            "Passed.",
            "Step 2 does not ask for this",
            "Type back to undo it.",
            "Which member is down?",
            "Not quite.",
            "b) They can.",
            "Count again.",
            "finished 1 of 1 lessons",
            " orders-fail");
    assertThat(played.exitCode()).isZero();
    assertThat(learn().out()).contains("[x] small");
    assertThat(Terminal.real().type("learn", "--list", "--progress", progress).out())
        .containsPattern("first-page .* checkout-errors")
        .contains("finished 0 of 14 lessons.", " learn first-page");
    assertThat(
            Terminal.real()
                .type("train", course.root().toString(), "--overview", "--progress", progress)
                .out())
        .contains(" none");
  }

  @Test
  void aMissingSystemAndAnUnknownDrillAreReportedWithTheirLines() throws IOException {
    course.edit("lessons/small.yml", "three.yaml", "four.yaml");
    course.edit("lessons/small.yml", "orders-fail", "orders-fall");

    assertThat(learn().err()).contains("small.yml:3:", "four.yaml", "small.yml:24:", "orders-fail");
  }

  @Test
  void checkFailsALessonThatCannotBeFinished() throws IOException {
    course.edit("lessons/small.yml", "typed: date", "typed: uptime");

    Terminal.Answer checked = Terminal.real().type("check", course.root().toString());

    assertThat(checked.out()).contains("small.yml: step 1, Look: run does not meet");
    assertThat(checked.exitCode()).isEqualTo(1);
  }
}
