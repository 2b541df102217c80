package dev.skew.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.WrappedText;
import dev.skew.runs.parallel.Workers;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.Course;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.Responder;
import dev.skew.training.input.ExampleCourse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;

class ScoreJobTest {
  private static final Course COURSE = ExampleCourse.read();
  private static final CourseDrill DRILL = COURSE.drills().get(0);

  @Test
  void theReferenceResponderWinsGold() {
    ScoreRequest request =
        ScoreRequest.ofReference(PlaySelection.of(COURSE, List.of("orders-fail"), List.of(1L)));
    List<Play> reported = new ArrayList<>();

    Scoreboard board = ScoreJob.run(request, Workers.CALLER, reported::add);

    assertThat(String.join("\n", board.lines()))
        .containsPattern("orders-fail +1 +pricing +gold$")
        .contains("reference: gold in 100.0% of 1 play (1 gold, 0 silver, 0 bronze, 0 fail)");
    assertThat(board.passes()).isTrue();
    assertThat(reported).isEqualTo(board.plays());
  }

  @Test
  void playsThatWereNotStartedOrNotScoredLowerTheShareOfGold() {
    Assignment assignment = new Assignment(DRILL, 1);
    Play gold = new Play("a", 2L, "b", Play.Result.GOLD, List.of(), "{}");
    Play crashed = Play.crashed(assignment, new IllegalStateException("broken"));

    Scoreboard board = new Scoreboard("x", 4, List.of(gold, crashed, Play.noPage(assignment)));

    assertThat(WrappedText.joined(String.join("\n", board.lines())).lines())
        .contains("    internal error: java.lang.IllegalStateException: broken")
        .startsWith(
            "x: gold in 25.0% of 4 plays (1 gold, 0 silver, 0 bronze, 0 fail, 1 no-page, 1 crashed, 1 not-started)",
            "", "What to do", "  - Report the failure of the simulation in orders-fail, seed 1.");
    assertThat(board.passes()).isFalse();
  }

  @Test
  void cancelingAbortsTheRunningPlayWithoutAResult() {
    ScoreRequest request =
        ScoreRequest.ofNoResponse(new PlaySelection(List.of(DRILL), List.of(1L)));
    List<Play> reported = new ArrayList<>();
    ScoreJob.Supervisor cancelsSoon =
        new ScoreJob.Supervisor() {
          private int checks;

          @Override
          public void onPlayed(Play play) {
            reported.add(play);
          }

          @Override
          public boolean isCanceled() {
            return ++checks > 3;
          }
        };

    assertThatThrownBy(() -> ScoreJob.run(request, Workers.CALLER, cancelsSoon))
        .isInstanceOf(CancellationException.class);
    assertThat(reported).isEmpty();
  }

  @Test
  void aScriptThatTheShellWouldRefuseIsNotScored() {
    PlaySelection plays = new PlaySelection(List.of(DRILL), List.of(1L));
    Optional<Responder> tooLong = Responder.ifPresent("#".repeat(65_537));

    assertThatThrownBy(() -> new ScoreRequest(plays, "mine.sh", tooLong))
        .hasMessage("mine.sh: a script is limited to 65536 characters, got 65537");
  }
}
