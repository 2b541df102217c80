package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.journal.JournalSettings;
import dev.skew.testkit.Poll;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Jobs on a server that was restarted after {@code kill -9}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
class StoredJobsIT {
  private static final String SCENARIO =
      """
      name: small
      start: 2026-11-01T09:00:00Z
      duration: 60s
      topology: { nodes: [{ role: etcd, count: 3 }] }
      timeline:
        - { at: 0s, fault: chaos node pause --nodes leader --duration 1s }
        - { at: 10s, fault: chaos time jump --by +2s --nodes 1 }
      """;

  private static final String DECISION =
      """
      decision: One member
      scenario: small.yaml
      change: { "topology.nodes[0].count": 1 }
      every: 7d
      since: 2026-11-01
      after: 90d
      prices: { hourlyRate: 60, minutesPerConflict: 6, revenueLossPerConflict: 25, budget: 500 }
      """;

  private static final String RULES = "groups: [{name: a, rules: [{alert: Down, expr: up == 0}]}]";

  private static final Map<String, Map<String, ?>> REQUESTS =
      Map.of(
          "/api/sweeps", Map.of("scenario", SCENARIO, "lastSeed", 3, "model", 1),
          "/api/tunings", Map.of("scenario", SCENARIO, "rules", RULES, "lastSeed", 2, "model", 1),
          "/api/searches",
              Map.of("scenario", SCENARIO, "promises", List.of("invariant"), "runs", 1, "model", 1),
          "/api/debts",
              Map.of("decision", DECISION, "scenario", SCENARIO, "lastSeed", 2, "model", 1));

  private final Map<String, String> beforeKill = new LinkedHashMap<>();
  private final List<String> finished = new ArrayList<>();
  private String unpolled;
  private String interrupted;
  private RunningServer server;

  @BeforeAll
  @Timeout(300)
  void killAndRestart(@TempDir Path directory) throws Exception {
    try (ServerProcess first = ServerProcess.start(directory)) {
      unpolled = submit(first, "/api/sweeps", Map.of("scenario", SCENARIO, "lastSeed", 1));
      REQUESTS.forEach((route, body) -> finished.add(submit(first, route, body)));
      awaitStored(first, directory);
      for (String job : finished) {
        for (String resource :
            job.contains("sweeps")
                ? List.of("", "/scenario", "/runs", "/runs?from=2", "/runs?failed=true")
                : List.of("")) {
          beforeKill.put(job + resource, first.text(job + resource));
        }
      }
      interrupted = submit(first, "/api/sweeps", Map.of("scenario", SCENARIO, "lastSeed", 100_000));
    }
    server = new RunningServer(directory, "");
  }

  private static String submit(ServerProcess server, String route, Map<String, ?> body) {
    return route
        + "/"
        + server.post(route, body).orElseThrow(() -> new AssertionError(route)).get("id").asText();
  }

  /** Watches the database, so that no request can be what stores a result. */
  private static void awaitStored(ServerProcess server, Path directory) throws SQLException {
    try (Connection connection = JournalSettings.file(directory).connect();
        PreparedStatement sql =
            connection.prepareStatement("SELECT 1 FROM job WHERE NOT finished")) {
      for (boolean running = true; running; server.run(Duration.ofMillis(50))) {
        try (ResultSet rows = sql.executeQuery()) {
          running = rows.next();
        }
      }
    }
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void finishedJobsRespondAsBeforeEvenAfterDelete() {
    for (String job : finished) {
      JsonNode status = RunningServer.json(server.send("DELETE", job, "", ""));
      assertThat(status.get("over").asBoolean()).as(job).isTrue();
      assertThat(status.get("model").asInt()).as(job).isEqualTo(1);
      assertThat(status.hasNonNull("problem")).as("%s", status).isFalse();
    }

    assertThat(beforeKill)
        .hasSize(8)
        .allSatisfy((path, body) -> assertThat(text(path)).isEqualTo(body));
  }

  @Test
  void aJobThatWasNeverPolledIsKept() {
    assertThat(server.get(unpolled).get("model").asInt()).isEqualTo(Model.DEFAULT.number());
    assertThat(text(unpolled + "/scenario")).isEqualTo(SCENARIO);
    assertThat(seeds(unpolled + "/runs")).containsExactly(1);
  }

  @Test
  void aSweepRunsUnderTheRequestedModel() throws Exception {
    String sweep = finished.stream().filter(job -> job.contains("sweeps")).findAny().orElseThrow();
    RunRequest request = RunRequest.of(ScenarioReader.read("small", SCENARIO, Model.V1), 1);

    String hash = new Simulation().run(request, RunListener.NONE).traceHash();

    assertThat(text(sweep + "/runs")).contains(hash);
    assertThat(seeds(sweep + "/runs?from=2")).containsExactly(3);
  }

  @Test
  void anUnknownModelIsRejected() {
    REQUESTS.forEach(
        (route, body) ->
            assertThat(
                    server
                        .post(route, json(body).replace("\"model\":1", "\"model\":99"))
                        .get("detail")
                        .asText())
                .startsWith("unknown model 99"));
  }

  @Test
  void anInterruptedJobIsGoneAndAnUnknownOneIsNotFound() {
    for (String resource : List.of("", "/runs", "/scenario")) {
      HttpResponse<String> response = server.send("GET", interrupted + resource, "", "");

      assertThat(response.statusCode()).isEqualTo(410);
      assertThat(response.body())
          .contains("its server stopped before it finished; submit it again");
    }
    assertThat(server.send("GET", "/api/sweeps/none", "", "").statusCode()).isEqualTo(404);
  }

  @Test
  void concurrentCallersEachGetTheirOwnResult() throws Exception {
    List<Callable<Object>> callers = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      int first = 10 * i;
      callers.add(Executors.callable(() -> assertSweeps(first)));
    }
    REQUESTS.forEach(
        (route, body) -> {
          Runnable caller = () -> cancel(start(route, body));
          String shared = start(route, body);
          callers.add(Executors.callable(caller));
          callers.addAll(Collections.nCopies(2, Executors.callable(() -> cancel(shared))));
        });

    ExecutorService pool = Executors.newFixedThreadPool(callers.size());
    try {
      for (Future<Object> caller : pool.invokeAll(callers)) {
        caller.get();
      }
    } finally {
      pool.shutdownNow();
    }
  }

  private void assertSweeps(int first) {
    String job =
        start(
            "/api/sweeps", Map.of("scenario", SCENARIO, "firstSeed", first, "lastSeed", first + 2));
    awaitOver(job);
    assertThat(seeds(job + "/runs")).containsExactly(first, first + 1, first + 2);
  }

  private void cancel(String job) {
    assertThat(server.send("DELETE", job, "", "").statusCode()).isEqualTo(200);
    awaitOver(job);
  }

  private String start(String route, Map<String, ?> body) {
    return route + "/" + server.post(route, json(body)).get("id").asText();
  }

  /** One caller polls at a time, which leaves the CPUs to the jobs. */
  private synchronized void awaitOver(String job) {
    Poll.until(
        () -> {
          JsonNode status = server.get(job);
          assertThat(job).as("%s", status).endsWith("/" + status.path("id").asText());
          return status.get("over").asBoolean();
        });
  }

  private List<Integer> seeds(String path) {
    return text(path).lines().map(run -> RunningServer.json(run).get("seed").asInt()).toList();
  }

  private String text(String path) {
    return server.send("GET", path, "", "").body();
  }

  private static String json(Map<String, ?> body) {
    return new ObjectMapper().valueToTree(body).toString();
  }
}
