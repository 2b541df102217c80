package dev.skew.serve.http;

import static dev.skew.serve.http.TeamServer.TOKEN;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;

/** A hosted drill on a test server, with its two tokens. */
record GameDay(TeamServer server, String path, String invitation, String trainer) {

  static GameDay hostedOn(TeamServer server) {
    return hostedOn(server, TOKEN);
  }

  static GameDay hostedOn(TeamServer server, String host) {
    JsonNode created =
        server.call(host, "POST /api/course/attempts", "{'hosted': true, 'seed': 7}");
    return new GameDay(
        server,
        TeamServer.path(created),
        created.get("token").asText(),
        created.get("trainerToken").asText());
  }

  String join(String name) {
    return post(invitation, "/drill/participants", "{'name': '" + name + "'}")
        .get("token")
        .asText();
  }

  JsonNode post(String token, String route, String body) {
    return server.call(token, "POST " + path + route, body);
  }

  int status(String token, String route, String body) {
    return server.status(token, "POST " + path + route, body);
  }

  /** Posts as a person who is signed in and has opened a link. */
  RawRequest.Response postSignedIn(String signIn, String link, String route, String body)
      throws IOException {
    return server.raw(signIn + "\nX-Skew-Sandbox-Token: " + link, "POST " + path + route, body);
  }

  int withdraw(String route) {
    return server.status(trainer, "DELETE " + path + "/drill" + route, "");
  }

  boolean admits(String token) {
    return server.status(token, "GET " + path, "") == 200;
  }

  JsonNode get(String token, String route) {
    return server.get(token, path + route);
  }

  String type(String token, String line) {
    JsonNode reply = post(token, "/shell", "{'line': '" + line + "', 'session': 's'}");
    return reply.get("out").asText() + reply.get("err").asText();
  }

  /** Returns once the result is stored. */
  void finish() {
    type(trainer, "finish");
    get(trainer, "/drill/score");
  }

  void runTo(int seconds) {
    server.server().runTo(path, seconds, trainer);
  }
}
