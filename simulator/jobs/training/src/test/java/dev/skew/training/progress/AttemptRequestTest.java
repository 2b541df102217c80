package dev.skew.training.progress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.training.course.Course;
import dev.skew.training.input.ExampleCourse;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class AttemptRequestTest {
  private static final Course COURSE = ExampleCourse.read();
  private static final Progress NEWCOMER = Progress.none("ada");

  @Test
  void anOpenRequestGetsTheNextDrillWithAnUnseenCause() {
    Attempt earlier =
        new Attempt(
            "1",
            "ada",
            COURSE.name(),
            "orders-fail",
            1,
            "stock",
            Instant.EPOCH,
            "fail",
            null,
            null,
            false);
    AttemptRequest request = new AttemptRequest("ada", null, false, null);

    assertThat(request.assign(COURSE, NEWCOMER.with(earlier)).cause()).contains("pricing");
    assertThat(request.countsTowardProgress()).isTrue();
  }

  @Test
  void aChosenSeedIsOnlyPractice() {
    AttemptRequest request = new AttemptRequest("ada", "orders-fail", false, 7L);

    assertThat(request.assign(COURSE, NEWCOMER).seed()).isEqualTo(7);
    assertThat(request.countsTowardProgress()).isFalse();
  }

  @Test
  void aNamedDrillMustExistAndCannotBeASurprise() {
    assertThatThrownBy(
            () -> new AttemptRequest("ada", "orders-fial", false, null).assign(COURSE, NEWCOMER))
        .hasMessageContaining("did you mean orders-fail");
    assertThatThrownBy(() -> new AttemptRequest("ada", "orders-fail", true, null))
        .hasMessageContaining("cannot be used together");
  }
}
