package dev.skew.training.progress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.rehearse.scenario.SystemSeeds;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.Course;
import dev.skew.training.input.ExampleCourse;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AttemptRequestTest {
  private static final Course COURSE = ExampleCourse.read();
  private static final Progress NEWCOMER = Progress.none("ada");
  private static final LocalDate DAY = LocalDate.of(2026, 11, 12);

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
            false,
            false,
            false,
            null);
    AttemptRequest request = new AttemptRequest("ada", null, false, null);

    assertThat(request.assign(COURSE, NEWCOMER.with(earlier)).cause()).contains("pricing");
    assertThat(request.countsTowardProgress()).isTrue();
  }

  @Test
  void aClassSharesASystemButNoIncident() {
    List<Assignment> all =
        Stream.generate(() -> inClass("cart-errors", NEWCOMER, DAY)).limit(200).toList();

    assertThat(all.stream().map(AttemptRequestTest::system).distinct()).hasSize(1);
    assertThat(all.stream().map(Assignment::cause).distinct()).hasSize(4);
  }

  @Test
  void theSystemChangesWithEachAttemptAndEachDay() {
    Progress second =
        NEWCOMER.with(
            new Attempt(
                "1",
                "ada",
                "",
                "slow-pages",
                1,
                "",
                Instant.EPOCH,
                "fail",
                null,
                null,
                false,
                false,
                false,
                null));

    assertThat(
            List.of(
                inClass("cart-errors", NEWCOMER, DAY),
                inClass("cart-errors", second, DAY),
                inClass("cart-errors", NEWCOMER, DAY.plusDays(1))))
        .map(AttemptRequestTest::system)
        .doesNotHaveDuplicates();
  }

  @Test
  void aDrillWithoutAnApplicationHasItsOwnSystem() {
    Assignment assignment = inClass("member-down", NEWCOMER, DAY);

    assertThat(system(assignment)).isEqualTo(assignment.seed());
  }

  private static Assignment inClass(String drill, Progress progress, LocalDate day) {
    return new AttemptRequest("ada", drill, false, null)
        .assignInClass(Course.standard(), progress, day);
  }

  private static long system(Assignment assignment) {
    return SystemSeeds.systemOf(assignment.drill().scenario(), assignment.seed());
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
