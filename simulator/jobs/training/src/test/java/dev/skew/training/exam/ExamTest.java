package dev.skew.training.exam;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.training.Play;
import dev.skew.training.PlaySelection;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.input.ExampleCourse;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExamTest {
  private static final CourseDrill DRILL = ExampleCourse.read().drills().get(0);

  @Test
  void anExamContinuesOnlyWithItsOwnPlays() throws Refusal {
    List<Play> earlier = List.of(Play.abandoned(new Assignment(DRILL, 1)));

    Exam continued =
        new Exam(new PlaySelection(List.of(DRILL), List.of(1L, 2L)), earlier, board -> {});

    assertThat(continued.begin(null).seed()).isEqualTo(2);
    assertThatThrownBy(() -> continued.begin(null)).hasMessageContaining("nothing left");
    assertThatThrownBy(
            () -> new Exam(new PlaySelection(List.of(DRILL), List.of(5L)), earlier, board -> {}))
        .hasMessageContaining("other drills or seeds");
  }
}
