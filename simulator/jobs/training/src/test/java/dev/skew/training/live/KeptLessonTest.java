package dev.skew.training.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.training.course.CourseLesson;
import dev.skew.training.lesson.LessonMove;
import dev.skew.training.lesson.LessonStatus;
import dev.skew.training.lesson.SmallLesson;
import dev.skew.training.lesson.Stage;
import dev.skew.training.progress.FinishedLesson;
import dev.skew.training.progress.ProgressFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeptLessonTest {

  private final List<String> warnings = new ArrayList<>();
  private final Path places;
  private final ProgressFile progress;
  private CourseLesson lesson;

  KeptLessonTest(@TempDir Path directory) throws BadFileException {
    places = directory.resolve("progress.jsonl.lessons");
    progress = new ProgressFile(directory.resolve("progress.jsonl"));
    lesson = SmallLesson.of(SmallLesson.TEXT);
  }

  @Test
  void aLessonThatWasNeverClosedContinuesInTheSameState() {
    try (KeptLesson killed = open("ann")) {
      crashAMember(killed);
      type(killed, "wait");
      LessonStatus left = killed.move(LessonMove.answer(2, "etcd-1"));

      try (KeptLesson resumed = open("ann")) {
        assertThat(resumed.isResumed()).isTrue();
        assertThat(resumed.status()).isEqualTo(left);
        assertThat(type(resumed, "date +%s.%N; promql up"))
            .isEqualTo(type(killed, "date +%s.%N; promql up"));
        assertThat(resumed.move(LessonMove.back(2)).stage()).isEqualTo(Stage.ACT);
      }
    }
    assertThat(warnings).isEmpty();
  }

  @Test
  void aPlaceIsKeptRightAfterAChangeAndAfterGoingBack() {
    leaveAtStepTwo();
    try (KeptLesson resumed = open("ann")) {
      assertThat(resumed.status().stage()).isEqualTo(Stage.WAIT);
      resumed.move(LessonMove.back(2));
    }

    try (KeptLesson resumed = open("ann")) {
      assertThat(resumed.status().step()).isEqualTo(2);
      assertThat(resumed.status().stage()).isEqualTo(Stage.ACT);
    }
    assertThat(warnings).isEmpty();
  }

  @Test
  void anotherLearnerStartsAtTheBeginning() {
    leaveAtStepTwo();

    try (KeptLesson other = open("bob")) {
      assertThat(other.status().step()).isEqualTo(1);
    }
    assertThat(warnings).isEmpty();
  }

  @Test
  void aFinishedLessonLeavesNoPlace() {
    try (KeptLesson play = open("ann")) {
      crashAMember(play);
      type(play, "wait");
      play.move(LessonMove.answer(2, "etcd-1"));
      play.move(LessonMove.next(2));
      play.move(LessonMove.answer(3, "b"));
      assertThat(play.move(LessonMove.next(3)).stage()).isEqualTo(Stage.FINISHED);
    }

    assertThat(places).isEmptyDirectory();
  }

  @Test
  void anEditedLessonStartsAgain() throws BadFileException {
    leaveAtStepTwo();
    lesson = SmallLesson.of(SmallLesson.TEXT.replace("Crash a member.", "Crash etcd-1."));

    assertStartsAgain("files have changed");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "etcd-1 | etcd-2 | is damaged",
        "\"traceHash.* | '' | is damaged",
        ".* | '' | is damaged",
        ".+ | [] | is damaged",
        "\"model\":\\d+ | \"model\":1 | under model 1",
        "\"format\":1 | \"format\":2 | a later release"
      })
  void anUnusableFileIsReportedOnce(String pattern, String replacement, String reason)
      throws IOException {
    leaveAtStepTwo();
    try (Stream<Path> files = Files.list(places)) {
      Path file = files.findFirst().orElseThrow();
      Files.writeString(file, Files.readString(file).replaceFirst(pattern, replacement));
    }

    assertStartsAgain(reason);
  }

  @Test
  void aReplayThatDivergesStartsAgain() {
    leaveAtStepTwo();
    LessonPlace left = placeOf("ann").read().orElseThrow();
    placeOf("ann").write(new LessonPlace(left.state(), left.commands(), left.atNanos(), "0123"));

    assertStartsAgain("differently");
  }

  @Test
  void aPlaceThatCannotBeStoredIsReportedOnceAndTheLessonGoesOn() throws IOException {
    Files.createFile(places);

    try (KeptLesson play = open("ann")) {
      crashAMember(play);
      assertThat(play.keepsPlace()).isFalse();
    }

    assertThat(warnings).singleElement().asString().contains("cannot store", "--progress");
  }

  private void assertStartsAgain(String reason) {
    for (int attempt = 0; attempt < 2; attempt++) {
      try (KeptLesson play = open("ann")) {
        assertThat(play.isResumed()).isFalse();
        assertThat(play.status().step()).isEqualTo(1);
      }
    }
    assertThat(warnings).singleElement().asString().contains("starts again", reason);
  }

  private void leaveAtStepTwo() {
    try (KeptLesson play = open("ann")) {
      crashAMember(play);
    }
  }

  private static void crashAMember(KeptLesson play) {
    type(play, "date");
    play.move(LessonMove.next(1));
    type(play, "chaos node crash --nodes etcd-1");
    assertThat(play.status().stage()).isEqualTo(Stage.WAIT);
  }

  private static String type(KeptLesson play, String line) {
    StringBuilder output = new StringBuilder();
    play.shell().run(line, answer -> output.append(answer.text()), () -> false);
    return output.toString();
  }

  private KeptLesson open(String learner) {
    return KeptLesson.open(lesson, placeOf(learner), () -> {});
  }

  private PlaceFile placeOf(String learner) {
    FinishedLesson owner = new FinishedLesson(learner, "", lesson.name());
    return new PlaceFile(progress, owner, lesson, warnings::add);
  }
}
