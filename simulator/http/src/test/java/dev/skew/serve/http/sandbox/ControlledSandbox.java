package dev.skew.serve.http.sandbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.http.RunningServer;
import java.net.http.HttpResponse;

/** A client of one sandbox. Bodies use single quotes. */
record ControlledSandbox(RunningServer server, String path, String onCall) {
  private static final String RULES =
      "groups: [{name: g, interval: 5s, rules: [{alert: Down, expr: up == 0, for: 30s}]}]";

  static ControlledSandbox create(RunningServer server, String scenario) {
    return create(server, scenario, RULES);
  }

  static ControlledSandbox create(RunningServer server, String scenario, String rules) {
    return ControlledSandbox.of(
        server,
        server.post(
            "/api/sandboxes",
            JsonText.object(
                json -> json.put("scenario", scenario).put("rules", rules).put("speed", 0))));
  }

  static ControlledSandbox of(RunningServer server, JsonNode created) {
    assertThat(created.has("id")).as("%s", created).isTrue();
    return new ControlledSandbox(
        server,
        "/api/sandboxes/" + created.get("id").asText(),
        created.at("/tokens/onCall").asText());
  }

  HttpResponse<String> send(String method, String route, String body) {
    return server.send(method, path + route, body.replace('\'', '"'), "");
  }

  JsonNode get(String route) {
    return server.get(path + route);
  }

  JsonNode post(String route, String body) {
    HttpResponse<String> response = send("POST", route, body);
    assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
    return RunningServer.json(response);
  }

  void runUntil(String time) {
    post("/clock", "{'action': 'run-until', 'until': '%s', 'wait': true}".formatted(time));
  }

  JsonNode command(String id, String line) {
    return post("/commands", "{'id': '%s', 'command': '%s'}".formatted(id, line));
  }

  void schedule(String id, String at, String line) {
    JsonNode stored =
        post("/commands", "{'id': '%s', 'at': '%s', 'command': '%s'}".formatted(id, at, line));
    assertThat(stored.get("scheduled").asBoolean()).isTrue();
  }

  int end(String fault) {
    return send("DELETE", "/faults/" + fault, "").statusCode();
  }

  String verdict() {
    return get("/report").get("verdict").asText();
  }

  String junit() {
    return send("GET", "/report?format=junit", "").body();
  }

  String hash() {
    return get("").get("traceHash").asText();
  }

  /** A new sandbox that has replayed this one's recording to the end. */
  ControlledSandbox replayed() {
    ControlledSandbox copy =
        of(server, server.post("/api/recordings?speed=0", send("GET", "/recording", "").body()));
    copy.runUntil("3m");
    return copy;
  }
}
