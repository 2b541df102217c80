package dev.skew.serve.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.JsonText;
import dev.skew.training.Play;
import dev.skew.training.Scoreboard;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.Course;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.Responder;
import dev.skew.training.exam.Exam;
import dev.skew.training.exam.Refusal;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AgentToolsTest {
  private static final CourseDrill DRILL = Course.standard().find("member-down").orElseThrow();

  private final Exam exam = new Exam(List.of(DRILL), List.of(1L, 2L), List.of(), board -> {});

  private static String call(AgentTools tools, String name, Map<String, Object> arguments)
      throws Refusal {
    return tools.call(name, JsonText.parse(JsonText.of(arguments)));
  }

  private static String run(AgentTools tools, String command, int seconds) throws Refusal {
    return call(tools, "run_command", Map.of("command", command, "timeout_seconds", seconds));
  }

  @Test
  void timePassesOnlyAtThePriceOfCommandsAndArgumentsStayText() throws Refusal {
    try (AgentTools tools = new AgentTools(exam, (played, score) -> "")) {
      call(tools, "start_drill", Map.of());
      run(tools, "start=$SECONDS", 1);
      call(tools, "get_briefing", Map.of());
      run(tools, "alerts | grep -c .", 60);
      call(tools, "wait", Map.of("seconds", 1));

      assertThat(run(tools, "echo begun; sleep 600; echo no", 4))
          .startsWith("begun\nInterrupted after 4 s");
      assertThat(run(tools, "echo $((SECONDS - start))", 1)).startsWith("20\n");
      assertThatThrownBy(() -> call(tools, "read_runbook", Map.of("name", "a'; echo 'b")))
          .hasMessageContaining("unknown runbook \"a'; echo 'b\"");
      Map<String, Object> search =
          Map.of("service", "a b", "min_duration", "1s", "errors", true, "limit", 3);
      assertThatThrownBy(() -> call(tools, "search_traces", search))
          .hasMessageContaining("no trace matches");
      assertThatThrownBy(() -> call(tools, "get_trace", Map.of("id", "abcdef")))
          .hasMessageContaining("no trace abcdef");
      assertThat(run(tools, "printf 'a%30000sz'", 1))
          .startsWith("a ")
          .contains("10003 characters omitted", " z\n");
    }
  }

  @Test
  @Tag("soak")
  void anAgentEarnsTheScoreOfAScriptWithTheSameCommands() throws Refusal {
    try (AgentTools tools = new AgentTools(exam, (played, score) -> "")) {
      call(tools, "start_drill", Map.of());
      run(tools, DRILL.responder(), 3600);
      call(tools, "finish", Map.of());
    }

    Play script =
        Play.of(new Assignment(DRILL, 1), new Responder(DRILL.responder(), Responder.HUMAN_PACE));
    assertThat(exam.scoreboard().plays().get(0).score())
        .isEqualTo(String.valueOf(script.score()).replace("responder", "agent"));
  }

  @Test
  void playsThatWereNotStartedOrNotScoredLowerTheShareOfGold() {
    Assignment assignment = new Assignment(DRILL, 1);
    Play gold = new Play("a", 2L, "b", Play.Result.GOLD, List.of(), "{}");
    Play crashed = Play.crashed(assignment, new IllegalStateException("broken"));

    Scoreboard board = new Scoreboard("x", 4, List.of(gold, crashed, Play.noPage(assignment)));

    assertThat(board.lines())
        .contains("    internal error: java.lang.IllegalStateException: broken")
        .endsWith(
            "x: gold in 25.0% of 4 plays (1 gold, 0 silver, 0 bronze, 0 fail, 1 no-page, 1 crashed, 1 not-started)");
    assertThat(board.passes()).isFalse();
  }

  @Test
  void anExamContinuesOnlyWithItsOwnPlays() throws Refusal {
    List<Play> earlier = List.of(Play.abandoned(new Assignment(DRILL, 1)));

    Exam continued = new Exam(List.of(DRILL), List.of(1L, 2L), earlier, board -> {});

    assertThat(continued.begin(null).seed()).isEqualTo(2);
    assertThatThrownBy(() -> continued.begin(null)).hasMessageContaining("nothing left");
    assertThatThrownBy(() -> new Exam(List.of(DRILL), List.of(5L), earlier, board -> {}))
        .hasMessageContaining("other drills or seeds");
  }
}
