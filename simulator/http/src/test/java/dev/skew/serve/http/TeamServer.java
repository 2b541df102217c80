package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.serve.journal.PostgresServer;
import dev.skew.testkit.FreePorts;
import dev.skew.testkit.Poll;
import dev.skew.training.course.Course;
import dev.skew.training.course.CourseDrill;
import dev.skew.training.course.DrillFiles;
import dev.skew.training.lesson.SmallLesson;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * A server with a token, a trusted proxy on 127.0.0.1 and a course of one small drill and lesson.
 */
record TeamServer(RunningServer server) implements AutoCloseable {

  static final String TOKEN = "token-of-the-server";
  static final String HEADER = "X-Forwarded-Email";

  static final String DRILL =
      """
      name: small
      duration: 1m
      topology:
        nodes: [{ role: etcd, count: 3 }, { role: client, count: 1 }]
      workloads:
        - { name: config, target: consensus, open: { rate: 1/s }, keys: { count: 5 }, mix: { write: 100 } }
      timeline:
        - { at: 10s, for: 20s, fault: chaos node crash --nodes etcd-1 }
      drill: { level: 1 }
      """;

  static TeamServer start(Path directory, String settings) throws Exception {
    CourseDrill drill =
        CourseDrill.of(ScenarioReader.read("small.yaml", DRILL), DRILL, DrillFiles.NONE, "");
    return new TeamServer(
        new RunningServer(
            directory,
            "http.token = %s, auth-proxy { header = %s, trusted = 127.0.0.1 }, %s"
                .formatted(TOKEN, HEADER, settings),
            new Course("team", "Team", List.of(drill), List.of(SmallLesson.of(SmallLesson.TEXT)))));
  }

  /** Starts a member of the cluster that uses the database. */
  static TeamServer join(Path directory, PostgresServer database) throws Exception {
    TeamServer member =
        start(
            directory,
            """
        http.port = %d, cluster { enabled = true, port = %d }
        journal { kind = postgresql, url = "%s", user = "%s", password = "%s" }
        """
                .formatted(
                    FreePorts.next(),
                    FreePorts.next(),
                    database.url("postgres"),
                    PostgresServer.USER,
                    PostgresServer.PASSWORD));
    Poll.until(() -> member.status("", "GET /readyz", "") == 200);
    return member;
  }

  /** Adds a person and returns their token. */
  String person(String name, String role) {
    call(TOKEN, "PUT /api/people/" + name, "{'role': '" + role + "'}");
    return call(TOKEN, "POST /api/people/" + name + "/tokens", "").get("token").asText();
  }

  /** Starts a stepped attempt and returns its path. */
  String attempt(String token) {
    return path(call(token, "POST /api/course/attempts", "{'step': '1s'}"));
  }

  static String path(JsonNode created) {
    return "/api/sandboxes/" + created.get("id").asText();
  }

  /** The body of a request that creates a paused drill. */
  static String sandboxRequest() {
    return JsonText.of(Map.of("scenario", DRILL, "speed", 0, "drill", true));
  }

  JsonNode get(String token, String path) {
    return call(token, "GET " + path, "");
  }

  /** Sends a request that must succeed. The body may use single quotes. */
  JsonNode call(String token, String request, String body) {
    HttpResponse<String> response = send(token, request, body);
    assertThat(response.statusCode()).as("%s: %s", request, response.body()).isLessThan(300);
    return RunningServer.json(response);
  }

  int status(String token, String request, String body) {
    return send(token, request, body).statusCode();
  }

  HttpResponse<String> send(String token, String request, String body) {
    String[] words = request.split(" ", 2);
    return server.send(words[0], words[1], body.replace('\'', '"'), token);
  }

  /** Sends a request with the given header lines. */
  RawRequest.Response raw(String headers, String request, String body) throws IOException {
    return RawRequest.of(
            request, headers + "\n", body.replace('\'', '"').getBytes(StandardCharsets.UTF_8))
        .sendTo(server.uri(""));
  }

  static String bearer(String token) {
    return "Authorization: Bearer " + token;
  }

  @Override
  public void close() {
    server.close();
  }
}
