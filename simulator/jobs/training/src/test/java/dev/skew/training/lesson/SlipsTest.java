package dev.skew.training.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.training.live.LocalLesson;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A step that has only its command, and a learner who types something else. */
class SlipsTest {

  private static final String LESSON =
      """
      lesson: slips
      title: Slips
      system: three.yaml
      start: 5s
      steps:
        - { title: Break, text: Kill it., run: chaos node crash --kind kill --nodes etcd-1 }
        - title: Repair
          text: Start it, and write.
          run: ssh etcd-1 sudo systemctl start etcd; etcdctl put color green
        - { title: Look, text: Read its clock., run: date }
      """;
  private static final String KILL = "chaos node crash --kind kill --nodes etcd-1";

  private final LocalLesson lesson;

  SlipsTest() throws BadFileException {
    lesson = new LocalLesson(SmallLesson.of(LESSON), () -> {});
  }

  @AfterEach
  void close() {
    lesson.close();
  }

  @Test
  void anEquivalentActionPassesAndAWriteIsNoSlip() {
    LessonStatus status = after("etcdctl put size 1; ssh etcd-1 sudo systemctl stop etcd");

    assertThat(status.stage()).isEqualTo(Stage.PASSED);
    assertThat(status.slip()).isEmpty();
  }

  @Test
  void theWrongNodeIsNamedUntilTheLearnerGoesBack() {
    LessonStatus wrong = after("chaos node crash --nodes etcd-2");
    assertThat(wrong.stage()).isEqualTo(Stage.ACT);
    assertThat(LessonText.slip(wrong))
        .contains("you acted on etcd-2, but the step is about etcd-1", "Type back to undo");

    after(KILL);
    LessonStatus later = lesson.move(LessonMove.next(1));
    assertThat(LessonText.step(later)).contains("Step 2 of 3", "etcd-2", "Type back 1 to undo");

    assertThat(lesson.move(LessonMove.back(1)).slip()).isEmpty();
  }

  @Test
  void anotherFaultOnTheRightNodeIsToldApart() {
    LessonStatus status = after("chaos node pause --nodes etcd-1");

    assertThat(status.stage()).isEqualTo(Stage.ACT);
    assertThat(status.slip().orElseThrow().text()).contains("pause", "The step asks for this");
  }

  @Test
  void aStepNeedsAllItsChangesOrElseItsCommand() {
    after(KILL);
    lesson.move(LessonMove.next(1));

    assertThat(after("ssh etcd-1 sudo systemctl restart etcd").feedback())
        .contains("still needs", "green");
    assertThat(after("etcdctl put color red").slip().orElseThrow().text()).contains("red", "green");
    assertThat(after("etcdctl put color green").slip()).isEmpty();
    assertThat(lesson.move(LessonMove.next(2)).step()).isEqualTo(3);
    assertThat(after("uptime").stage()).isEqualTo(Stage.ACT);
    assertThat(after("date").stage()).isEqualTo(Stage.PASSED);
  }

  private LessonStatus after(String line) {
    lesson.type(line);
    return lesson.status();
  }
}
