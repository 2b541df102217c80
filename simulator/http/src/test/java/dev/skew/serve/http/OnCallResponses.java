package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.testkit.Soak;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Everything that the on-call token gets from a paused drill, on every route of the server. */
final class OnCallResponses {

  private static final String SANDBOX = "/api/sandboxes/{id}";
  private static final List<String> ROUTES =
      ContractIT.routes().entrySet().stream()
          .filter(each -> each.getValue() == Access.ON_CALL || each.getValue() == Access.TRAINER)
          .map(Map.Entry::getKey)
          .toList();

  /** Tools that read monitoring. Those that reach a host are meant to tell causes apart. */
  private static final String TOOLS =
      "alerts; promql up; kubectl get pods,events; runbook member-down; help; escalate status";

  private static final List<String> QUERIES =
      List.of(
          "query?query=" + URLEncoder.encode("{__name__=~\".+\"}[5m]", StandardCharsets.UTF_8),
          "metadata",
          "rules",
          "alerts",
          "targets");

  /** Random IDs, tokens and wall-clock times. */
  private static final Pattern VOLATILE =
      Pattern.compile(
          "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\"token\":\"[\\w-]{43}|\"value\":\\[[\\d.]+");

  private final RunningServer server;
  private final SandboxFixture drill;
  private final Map<String, String> responses = new LinkedHashMap<>();

  private OnCallResponses(RunningServer server, SandboxFixture drill) {
    this.server = server;
    this.drill = drill;
  }

  /** The responses by request. Reading comes first, since a hint may name the cause. */
  static Map<String, String> of(RunningServer server, SandboxFixture drill) {
    OnCallResponses all = new OnCallResponses(server, drill);
    all.send("GET", "/map?at=25", "");
    all.send("GET", "/map?internals=true&picture=true", "");
    if (Soak.ENABLED) {
      all.readCatalogs();
    }
    List<DocumentedCall> examples = DocumentedCall.all(OpenApi.get(), Map.of("id", drill.id()));
    for (String route : ROUTES) {
      List<DocumentedCall> calls =
          examples.stream().filter(each -> each.route().equals(route)).toList();
      assertThat(calls).as("examples of " + route).isNotEmpty();
      if (route.equals("GET " + SANDBOX + "/events")) {
        all.readEvents();
      } else if (route.equals("GET " + SANDBOX + "/shell")) {
        all.useWebSocket();
      } else if (route.endsWith("/metrics")) {
        all.send("GET", route.split("}", 2)[1] + "?virtual=true&target=etcd/etcd-1:2379", "");
      } else if (!route.endsWith("/drill/hint")) {
        calls.forEach(
            each ->
                all.send(each.method(), each.path().substring(drill.path().length()), each.body()));
      }
    }
    return all.responses;
  }

  /** The example of a route reads only one of its dashboards, runbooks or tables. */
  private void readCatalogs() {
    for (String catalog : List.of("dashboards", "runbooks")) {
      for (JsonNode each : send("GET", "/" + catalog, "").get(catalog)) {
        send("GET", "/" + catalog + "/" + each.path("name").asText(), "");
      }
    }
    for (JsonNode table : post("/sql", "query", "SHOW TABLES").get("rows")) {
      post("/sql", "query", "SELECT * FROM " + table.get(0).asText());
    }
    QUERIES.forEach(each -> send("GET", "/prometheus-virtual/api/v1/" + each, ""));
    post("/shell", "line", TOOLS);
  }

  private JsonNode post(String path, String field, String text) {
    return send("POST", path, new ObjectMapper().createObjectNode().put(field, text).toString());
  }

  private JsonNode send(String method, String path, String body) {
    HttpResponse<String> response = server.send(method, drill.path() + path, body, drill.onCall());
    add(method + " " + path + " " + body, response.statusCode() + " " + response.body());
    return RunningServer.json(response.body().startsWith("{") ? response.body() : "{}");
  }

  private void add(String request, String response) {
    responses.put(
        request,
        VOLATILE.matcher(withoutSilenceTimes(response).replace(drill.id(), "ID")).replaceAll("*"));
  }

  /**
   * The Alertmanager API has the wall clock's times, and its example ends at a far date on that
   * clock.
   */
  static String withoutSilenceTimes(String response) {
    String text = response.replaceAll("\"until\":\\d{10}[\\d.]*", "");
    return text.contains("\"updatedAt\"")
        ? text.replaceAll("\"(starts|ends|updated)At\":\"[^\"]*\"", "")
        : text;
  }

  /** The stream stays open, so it is read up to the last line of the log. */
  private void readEvents() {
    JsonNode log = send("GET", "/log?level=debug", "").get("lines");
    long count = log.get(log.size() - 1).get("id").asLong();
    HttpRequest request =
        HttpRequest.newBuilder(server.uri(drill.path() + "/events"))
            .header("Authorization", "Bearer " + drill.onCall())
            .build();
    try (Stream<String> lines =
        HttpClient.newHttpClient()
            .sendAsync(request, HttpResponse.BodyHandlers.ofLines())
            .join()
            .body()) {
      add("events", lines.limit(4 * count).collect(Collectors.joining("\n")));
    }
  }

  private void useWebSocket() {
    CompletableFuture<String> reply = new CompletableFuture<>();
    StringBuilder text = new StringBuilder();
    WebSocket.Listener listener =
        new WebSocket.Listener() {
          @Override
          public @Nullable CompletionStage<?> onText(
              WebSocket socket, CharSequence part, boolean isLast) {
            text.append(part);
            if (isLast) {
              reply.complete(text.toString());
            }
            socket.request(1);
            return null;
          }
        };
    URI uri = URI.create(server.uri(drill.path() + "/shell").toString().replaceFirst("http", "ws"));
    WebSocket socket =
        HttpClient.newHttpClient()
            .newWebSocketBuilder()
            .header("Authorization", "Bearer " + drill.onCall())
            .buildAsync(uri, listener)
            .join();
    socket.sendText(TOOLS, true).join();
    add("WebSocket", reply.join());
    socket.abort();
  }
}
