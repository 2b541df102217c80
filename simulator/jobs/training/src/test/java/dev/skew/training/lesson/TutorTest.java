package dev.skew.training.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.training.live.LocalLesson;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TutorTest {
  private static final String CRASH = "chaos node crash --nodes etcd-2";

  private final AtomicInteger finishes = new AtomicInteger();
  private final LocalLesson lesson;

  TutorTest() throws BadFileException {
    lesson = new LocalLesson(SmallLesson.of(SmallLesson.TEXT), finishes::incrementAndGet);
  }

  @AfterEach
  void close() {
    lesson.close();
  }

  @Test
  void aTypedCommandCountsOnlyIfItSucceeds() {
    assertThat(stageAfter("ssh etcd-9 date")).isEqualTo(Stage.ACT);
    assertThat(stageAfter("hint")).isEqualTo(Stage.ACT);
    assertThat(lesson.move(LessonMove.next(1)).step()).isEqualTo(1);
    assertThat(stageAfter("ssh etcd-0 date")).isEqualTo(Stage.PASSED);
  }

  @Test
  void anActionOfAnEarlierStepDoesNotCountEvenAtTheSameTime() {
    lesson.type(CRASH);
    passFirstStep();

    assertThat(stageAfter("sleep 30")).isEqualTo(Stage.ACT);
    assertThat(stageAfter("chaos node crash --nodes etcd-9")).isEqualTo(Stage.ACT);
    assertThat(lesson.move(LessonMove.answer(2, "etcd-2")).stage()).isEqualTo(Stage.ACT);
  }

  @Test
  void anAnswerIsCheckedAgainstWhatTheLearnerReallyDid() {
    passFirstStep();

    assertThat(stageAfter(CRASH)).isEqualTo(Stage.WAIT);
    assertThat(lesson.status().page().ask()).isEmpty();
    assertThat(stageAfter("wait")).isEqualTo(Stage.ANSWER);
    assertThat(lesson.move(LessonMove.answer(2, "etcd-1")).feedback()).startsWith("Not quite");
    assertThat(lesson.move(LessonMove.answer(2, "etcd-1 etcd-2")).stage()).isEqualTo(Stage.ANSWER);
    assertThat(lesson.move(LessonMove.answer(2, " 'ETCD-2' ")).stage()).isEqualTo(Stage.PASSED);
  }

  @Test
  void aChoiceGetsItsReasonAndTheLessonIsRecordedOnce() {
    passTwoSteps();

    assertThat(JsonText.object(lesson.status()::writeTo)).doesNotContain("majority", "Count again");
    assertThat(lesson.move(LessonMove.answer(3, "a")).feedback()).endsWith("Count again.");
    assertThat(lesson.move(LessonMove.answer(3, "B")).page().conclusion()).contains("majority");
    assertThat(lesson.move(LessonMove.next(2)).stage()).isEqualTo(Stage.PASSED);
    assertThat(finishes).hasValue(0);

    lesson.move(LessonMove.next(3));
    lesson.move(LessonMove.next(3));

    assertThat(finishes).hasValue(1);
  }

  @Test
  void goingBackUndoesOnlyWhatFollowedTheStartOfThatStep() {
    passTwoSteps();
    lesson.type("chaos node crash --nodes etcd-0");

    lesson.move(LessonMove.back(3));
    assertThat(lesson.tutor().run().commands()).map(TimedCommand::line).containsExactly(CRASH);

    assertThat(lesson.move(LessonMove.back(2)).stage()).isEqualTo(Stage.ACT);
    assertThat(lesson.tutor().run().nowNanos()).isEqualTo(20 * SimTime.SECOND);
    assertThat(lesson.type("ssh etcd-2 systemctl is-active etcd").out()).isEqualTo("active\n");
    assertThat(lesson.move(LessonMove.back(3)).step()).isEqualTo(2);
  }

  private Stage stageAfter(String line) {
    lesson.type(line);
    return lesson.status().stage();
  }

  private void passFirstStep() {
    lesson.type("date");
    lesson.move(LessonMove.next(1));
  }

  private void passTwoSteps() {
    passFirstStep();
    lesson.type(CRASH + "; wait");
    lesson.move(LessonMove.answer(2, "etcd-2"));
    assertThat(lesson.move(LessonMove.next(2)).step()).isEqualTo(3);
  }
}
