package dev.skew.serve.http;

import static dev.skew.serve.http.TeamServer.TOKEN;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.cli.Terminal;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LessonEndpointsIT {

  private static final String LEARNER = "learner@example.org";
  private static final String START = "POST /api/course/lessons";
  private static final String SMALL = "{'lesson': 'small'}";

  @Test
  void aLearnerGoesBackSurvivesARestartFinishesAndIsErased(@TempDir Path directory)
      throws Exception {
    String token;
    String lesson;
    JsonNode before;
    try (TeamServer server = TeamServer.start(directory, "")) {
      token = server.person(LEARNER, "trainee");
      lesson = TeamServer.path(server.call(token, START, SMALL));
      assertOnlyItsLearnerUses(server, token, lesson);

      Learner learner = new Learner(server, token, lesson);
      assertThat(learner.move("next", 1, "")).isEqualTo("act");
      learner.type("date");
      learner.move("next", 1, "");
      learner.type("chaos node crash --nodes etcd-0; wait");
      learner.type("chaos node pause --nodes etcd-2");
      JsonNode slip = server.get(token, lesson + "/lesson").get("slip");
      assertThat(slip.get("text").asText()).contains("etcd-2");
      assertThat(slip.get("step").asInt()).isEqualTo(2);
      assertThat(learner.move("back", 2, "")).isEqualTo("act");
      assertThat(server.get(token, lesson).get("virtualSeconds").asInt()).isEqualTo(20);
      learner.type("chaos node crash --nodes etcd-2; wait");
      before = server.get(token, lesson + "/lesson");
    }

    try (TeamServer server = TeamServer.start(directory, "")) {
      assertThat(TeamServer.path(server.call(token, START, SMALL))).isEqualTo(lesson);
      assertThat(server.get(token, lesson + "/lesson")).isEqualTo(before);
      assertThat(server.get(token, lesson).has("divergence")).isFalse();

      Learner learner = new Learner(server, token, lesson);
      assertThat(learner.move("answer", 2, "etcd-0")).isEqualTo("answer");
      assertThat(learner.move("answer", 2, "etcd-2")).isEqualTo("passed");
      learner.move("next", 2, "");
      learner.move("answer", 3, "b");
      assertThat(learner.move("next", 3, "")).isEqualTo("finished");

      assertThat(TeamServer.path(server.call(token, START, SMALL))).isNotEqualTo(lesson);
      assertThat(server.get(TOKEN, "/api/sandboxes").get("sandboxes")).hasSize(1);
      assertErasureSparesOthers(server);
    }
  }

  @Test
  void aFullServerGivesUpOnlyAFinishedLessonAndArchivesNone(@TempDir Path directory)
      throws Exception {
    try (TeamServer server = TeamServer.start(directory, "limits.sandboxes = 1")) {
      String token = server.person(LEARNER, "trainee");
      String other = server.person("other", "trainee");
      Learner learner =
          new Learner(server, token, TeamServer.path(server.call(token, START, SMALL)));
      assertThat(server.status(other, START, SMALL)).isEqualTo(409);

      learner.finish();
      Learner next = new Learner(server, other, TeamServer.path(server.call(other, START, SMALL)));
      assertThat(server.status(token, "GET " + learner.path(), "")).isEqualTo(404);

      JsonNode before = server.get(TOKEN, "/api/maturity");
      next.type("chaos node crash --nodes etcd-0; sleep 90");
      server.send(other, "DELETE " + next.path(), "");
      assertThat(server.get(TOKEN, "/api/sandboxes").get("sandboxes")).isEmpty();
      assertThat(server.get(TOKEN, "/api/maturity")).isEqualTo(before);
    }
  }

  private static void assertOnlyItsLearnerUses(TeamServer server, String token, String lesson) {
    String other = server.person("other", "trainee");
    assertThat(server.status(other, "GET " + lesson + "/lesson", "")).isEqualTo(403);
    assertThat(server.status(other, START, "{'lesson': 'small', 'trainee': '" + LEARNER + "'}"))
        .isEqualTo(403);
    assertThat(server.status(token, "POST " + lesson + "/forks", "{}")).isEqualTo(409);
    assertThat(server.status(token, START, "{'lesson': 'smal'}")).isEqualTo(400);
    assertThat(server.status(token, "POST " + lesson + "/lesson", "{'action': 'skip', 'step': 1}"))
        .isEqualTo(400);
  }

  private static void assertErasureSparesOthers(TeamServer server) {
    String url = server.server().uri("").toString();
    Terminal.Answer played =
        Terminal.real()
            .piped(
                "date\nback\ndate\nnext\nchaos node crash --nodes etcd-1\nwait\nanswer etcd-1\nnext\nanswer b\nnext\n")
            .type("learn", "--server", url, "--token", server.person("stayer", "trainee"));
    assertThat(played.out())
        .contains("stayer has passed 0 of 1 drills and finished 1 of 1 lessons");
    assertThat(server.get(TOKEN, "/api/people/" + LEARNER + "/export").get("lessons")).hasSize(1);

    server.call(TOKEN, "DELETE /api/people/" + LEARNER, "");

    assertThat(server.get(TOKEN, "/api/course/trainees").findValuesAsText("trainee"))
        .containsOnly("stayer");
    assertThat(server.get(TOKEN, "/api/sandboxes").findValuesAsText("owner"))
        .containsExactly("stayer");
  }

  private record Learner(TeamServer server, String token, String path) {
    void type(String line) {
      JsonNode reply =
          server.call(token, "POST " + path + "/shell", "{'line': '" + line + "', 'session': 's'}");
      assertThat(reply.get("exitCode").asInt()).as("%s", reply).isZero();
    }

    void finish() {
      type("date");
      move("next", 1, "");
      type("chaos node crash --nodes etcd-2; wait");
      move("answer", 2, "etcd-2");
      move("next", 2, "");
      move("answer", 3, "b");
      assertThat(move("next", 3, "")).isEqualTo("finished");
    }

    /** Returns the stage after the move. */
    String move(String action, int step, String answer) {
      String body = "{'action': '%s', 'step': %d, 'answer': '%s'}".formatted(action, step, answer);
      return server.call(token, "POST " + path + "/lesson", body).get("stage").asText();
    }
  }
}
