package dev.skew.serve.http.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.serve.http.RunningServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The postmortem of a hosted drill over HTTP. */
class PostmortemApiIT {

  private static final String SCENARIO =
      """
      name: drill
      duration: 60s
      topology: { nodes: [{ role: etcd, count: 3 }] }
      timeline: [{ at: 5s, for: 30s, fault: chaos node pause --nodes etcd-1 }]
      """;

  @Test
  void itNamesAuthorsAndIsHiddenFromTraineesUntilTheEnd(@TempDir Path directory) throws Exception {
    try (RunningServer server = new RunningServer(directory, "")) {
      JsonNode created =
          server.post(
              "/api/sandboxes", json(Map.of("scenario", SCENARIO, "drill", true, "speed", 0)));
      assertThat(created.has("id")).as(created.toString()).isTrue();
      String sandbox = "/api/sandboxes/" + created.get("id").asText();
      String route = sandbox + "/drill/postmortem";
      String trainer = created.at("/tokens/trainer").asText();
      String invitation = created.at("/tokens/onCall").asText();
      server.runTo(sandbox, 10, trainer);
      for (String name : List.of("ada", "bo")) {
        var joined =
            server.send(
                "POST", sandbox + "/drill/participants", json(Map.of("name", name)), invitation);
        String token = RunningServer.json(joined).get("token").asText();
        String line = "say 'mine | <b>'; ssh etcd-0 sudo systemctl restart ntp";
        var reply = server.send("POST", sandbox + "/shell", json(Map.of("line", line)), token);
        assertThat(RunningServer.json(reply).get("exitCode").asInt()).as(reply.body()).isZero();
        server.runTo(sandbox, name.equals("ada") ? 30 : 50, trainer);
      }
      server.send(
          "POST",
          sandbox + "/commands",
          json(Map.of("command", "chaos node pause --nodes etcd-0 --duration 2s")),
          trainer);

      assertThat(server.send("GET", route, "", trainer).statusCode()).isEqualTo(200);
      assertThat(server.send("GET", route, "", invitation).statusCode()).isEqualTo(403);
      server.runToEnd(sandbox, trainer);
      JsonNode postmortem = RunningServer.json(server.send("GET", route, "", invitation));

      assertThat(postmortem.get("timeline"))
          .extracting(each -> each.get("kind").asText() + ":" + each.path("who").asText())
          .containsSubsequence(
              "cause:",
              "role:ada",
              "message:ada",
              "change:ada",
              "change:bo",
              "complication:trainer");
      assertThat(postmortem.get("marks").findValuesAsText("text"))
          .containsExactly("More than one person changed etcd-0 between 0:10 and 0:30.");
      assertThat(postmortem.get("timeline"))
          .as("the earlier replay is not reused")
          .anyMatch(each -> each.get("at").asInt() > 55);
      assertThat(markdown(server.uri(route)))
          .contains("| message | bo | mine \\| \\<b\\> |", "The impact on users was not measured.");
    }
  }

  private static String markdown(URI uri) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(uri).header("Accept", "text/markdown").build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
  }

  private static String json(Map<String, Object> fields) {
    return new ObjectMapper().valueToTree(fields).toString();
  }
}
