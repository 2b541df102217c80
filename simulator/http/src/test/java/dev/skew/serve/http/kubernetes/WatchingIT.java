package dev.skew.serve.http.kubernetes;

import static dev.skew.serve.http.kubernetes.Cluster.PODS;
import static dev.skew.serve.http.kubernetes.Cluster.WEB;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.http.RunningServer;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Watches, and the limits that they share with event streams. */
class WatchingIT {

  static final String INITIAL_EVENTS =
      "sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true";

  private static RunningServer server;

  @BeforeAll
  static void start(@TempDir Path directory) {
    server = new RunningServer(directory, "");
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static String next(Iterator<String> lines) {
    JsonNode event = RunningServer.json(lines.next());
    return (event.get("type").asText()
            + " "
            + event.at("/object/metadata/name").asText(event.at("/object/reason").asText()))
        .strip();
  }

  @Test
  void aWatchContinuesAListAndFollowsItsSelector() throws Exception {
    Cluster cluster = Cluster.on(server);
    String maps = "api/v1/namespaces/shop/configmaps";
    String version = cluster.get(maps).at("/metadata/resourceVersion").asText();
    cluster.send(
        "POST",
        maps,
        "{'apiVersion': 'v1', 'kind': 'ConfigMap', 'metadata': {'name': 'new', 'labels': {'a': 'b'}}}");
    cluster.send("PATCH", maps + "/new", "{'data': {'mode': 'slow'}}");
    cluster.send("PATCH", maps + "/settings", "{'metadata': {'labels': {'a': 'b'}}}");
    cluster.send("PATCH", maps + "/new", "{'metadata': {'labels': {'a': 'c'}}}");

    try (Stream<String> lines =
        cluster.stream(maps + "?watch=true&labelSelector=a%3Db&resourceVersion=" + version)
            .body()) {
      Iterator<String> events = lines.iterator();
      assertThat(List.of(next(events), next(events), next(events), next(events)))
          .containsExactly("ADDED new", "MODIFIED new", "ADDED settings", "DELETED new");

      server.send(
          "POST", cluster.sandbox() + "/shell", "{\"line\": \"kubectl delete cm settings\"}", "");
      assertThat(next(events)).isEqualTo("DELETED settings");
    }
  }

  @Test
  void aWatchCanBeginWithTheCurrentObjectsAndEndsAtItsTimeout() throws Exception {
    List<String> lines =
        Cluster.on(server).stream("api/v1/nodes?watch=1&timeoutSeconds=1&" + INITIAL_EVENTS)
            .body()
            .toList();
    Iterator<String> events = lines.iterator();

    assertThat(List.of(next(events), next(events), next(events)))
        .containsExactly("ADDED kubernetes-0", "ADDED kubernetes-1", "BOOKMARK");
    assertThat(lines).hasSize(3).last().asString().contains("k8s.io/initial-events-end");
  }

  @Test
  void aVersionWhoseChangesAreNoLongerKnownHasExpired() throws Exception {
    Cluster cluster = Cluster.on(server);
    String version = cluster.get(PODS).at("/metadata/resourceVersion").asText();
    cluster.send("PUT", WEB + "/scale", "{'spec': {'replicas': 600}}");
    cluster.get(PODS);
    cluster.send("PUT", WEB + "/scale", "{'spec': {'replicas': 0}}");
    cluster.get(PODS);

    for (String each : List.of(version, "1")) {
      assertThat(
              next(cluster.stream(PODS + "?watch=true&resourceVersion=" + each).body().iterator()))
          .isEqualTo("ERROR Expired");
      assertThat(
              cluster
                  .get(PODS + "?resourceVersionMatch=Exact&resourceVersion=" + each)
                  .get("code")
                  .asInt())
          .isEqualTo(410);
    }
  }

  @Test
  void aWatcherThatDoesNotReadNeitherHoldsUpNorChangesTheRun() throws Exception {
    Cluster watched = Cluster.on(server);
    Cluster alone = Cluster.on(server);

    Stream<String> unread = watched.stream(PODS + "?watch=true").body();

    for (Cluster each : List.of(watched, alone)) {
      each.send("PUT", WEB + "/scale", "{'spec': {'replicas': 200}}");
      each.runTo(60);
    }
    unread.close();

    assertThat(server.get(watched.sandbox()).get("traceHash"))
        .isEqualTo(server.get(alone.sandbox()).get("traceHash"));
  }

  @Test
  void watchesCountAsStreamsAndEndWithThePerson(@TempDir Path directory) throws Exception {
    String admin = "a-server-token-of-sufficient-length";
    try (RunningServer guarded =
        new RunningServer(directory, "http.token = " + admin + ", limits.streams-per-person = 1")) {
      guarded.send("PUT", "/api/people/ann", "{\"role\": \"trainer\"}", admin);
      String token =
          RunningServer.json(guarded.send("POST", "/api/people/ann/tokens", "{}", admin))
              .get("token")
              .asText();
      Cluster cluster = Cluster.on(guarded, Map.of(), admin).as(token);
      Iterator<String> events = cluster.stream(WEB + "?watch=true").body().iterator();
      assertThat(next(events)).isEqualTo("ADDED web");
      assertThat(cluster.get(PODS + "?watch=true").get("reason").asText())
          .isEqualTo("TooManyRequests");

      guarded.send("DELETE", "/api/people/ann", "", admin);
      cluster.as(admin).send("PUT", WEB + "/scale", "{'spec': {'replicas': 3}}");

      assertThat(events.hasNext()).isFalse();
    }
  }
}
