package dev.skew.serve.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.journal.PostgresServer;
import dev.skew.serve.journal.SilentLog;
import dev.skew.testkit.ConcurrentCallers;
import dev.skew.testkit.Poll;
import dev.skew.testkit.Soak;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@Order(2)
@ExtendWith(SilentLog.class)
class ClusterIT {

  private static final String SCENARIO =
      """
      {"name": "shared", "duration": "5m",
       "topology": {"nodes": [{"role": "etcd", "count": 3}, {"role": "client", "count": 1}]},
       "workloads": [{"name": "config", "target": "consensus", "open": {"rate": "5/s"},
                      "keys": {"count": 5}, "mix": {"write": 100}}]}
      """;

  private final List<ClusterServer> servers = new ArrayList<>();
  private PostgresServer postgres;

  /**
   * The first server will be killed. By default it forms the cluster, and so runs the singletons.
   * In the soak profile, three processes start at once.
   */
  @BeforeEach
  void start(@TempDir Path database, @TempDir Path logs) throws Exception {
    postgres = PostgresServer.startIn(database);
    servers.add(ClusterServer.inOwnJvm(postgres, logs.resolve("server-0")));
    for (int i = 1; i < 3; i++) {
      if (Soak.ENABLED) {
        servers.add(ClusterServer.inOwnJvm(postgres, logs.resolve("server-" + i)));
      } else {
        servers.get(0).awaitReady();
        servers.add(ClusterServer.inThisJvm(postgres, logs.resolve("data-" + i)));
      }
    }
    for (ClusterServer each : servers) {
      each.awaitReady();
    }
  }

  @AfterEach
  void stop() {
    servers.forEach(ClusterServer::close);
    if (postgres != null) {
      postgres.close();
    }
  }

  @Test
  @Timeout(600)
  void sandboxesOfAKilledServerFailOver() throws Exception {
    new ConcurrentCallers(servers.stream().map(ClusterServer::uri).toList())
        .assertEveryChangeIsAppliedOnce();
    ClusterServer victim = servers.get(0);
    ClusterServer survivor = servers.get(1);
    String running = createOn(victim);
    assertThat(survivor.runInShell(running, "echo over there").get("out").asText())
        .isEqualTo("over there\n");
    assertThat(
            survivor
                .sendWithRetry("GET", running + "/scrape/targets", "")
                .at("/0/targets/0")
                .asText())
        .as("targets keep the address that Prometheus called")
        .isEqualTo(survivor.uri().getAuthority());
    Map<String, JsonNode> paused = new LinkedHashMap<>();
    for (int i = 0; i < 6; i++) {
      String each = create(survivor, 0);
      paused.put(each, runTo(survivor, each, 20));
    }
    List<JsonNode> acknowledged = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      acknowledged.add(command(survivor, running, i));
    }

    victim.sendWithRetry("PUT", "/api/maturity/answers", "{\"playbooks\": 3}");

    String sweep = sweep(survivor);

    victim.close();

    long reached = lastEvent(running);
    Poll.until(() -> lastEvent(running) != reached);
    for (int i = 0; i < acknowledged.size(); i++) {
      assertThat(command(survivor, running, i)).isEqualTo(acknowledged.get(i));
    }
    for (Map.Entry<String, JsonNode> each : paused.entrySet()) {
      assertThat(survivor.sendWithRetry("GET", each.getKey(), "")).isEqualTo(each.getValue());
    }
    assertThat(survivor.sendWithRetry("GET", "/api/sandboxes", "").get("sandboxes")).hasSize(7);
    Poll.until(() -> survivor.sendWithRetry("GET", sweep, "").get("over").asBoolean());
    JsonNode swept = survivor.sendWithRetry("GET", sweep, "");
    assertThat(swept.get("done").asInt()).isEqualTo(20);
    assertThat(survivor.sendWithRetry("GET", "/api/maturity", "").get("points").asInt())
        .isEqualTo(3);
  }

  /** Starts a sweep of 20 seeds, some of which run on the server to be killed. */
  private static String sweep(ClusterServer server) throws IOException, InterruptedException {
    String body = "{\"scenario\": %s, \"lastSeed\": 20}".formatted(SCENARIO);
    return "/api/sweeps/" + server.sendWithRetry("POST", "/api/sweeps", body).get("id").asText();
  }

  /** Returns the sandbox's path. */
  private static String create(ClusterServer server, int speed)
      throws IOException, InterruptedException {
    String body = "{\"scenario\": %s, \"speed\": %d}".formatted(SCENARIO, speed);
    return "/api/sandboxes/"
        + server.sendWithRetry("POST", "/api/sandboxes", body).get("id").asText();
  }

  /** Creates running sandboxes until the cluster places one on this server. */
  private static String createOn(ClusterServer server) throws IOException, InterruptedException {
    String sandbox = create(server, 1);
    while (!server.hosts(sandbox)) {
      server.send("DELETE", sandbox, "");
      sandbox = create(server, 1);
    }
    return sandbox;
  }

  /** Returns the state at that time, including the trace hash. */
  private static JsonNode runTo(ClusterServer server, String sandbox, int second) throws Exception {
    server.sendWithRetry(
        "POST", sandbox + "/clock", "{\"action\": \"run-until\", \"until\": \"" + second + "s\"}");
    Poll.until(
        () -> server.sendWithRetry("GET", sandbox, "").get("virtualSeconds").asDouble() >= second);
    JsonNode state = server.sendWithRetry("GET", sandbox, "");
    assertThat(state.get("traceHashAt").asInt()).isEqualTo(second);
    return state;
  }

  private static JsonNode command(ClusterServer server, String sandbox, int number)
      throws IOException, InterruptedException {
    return server.sendWithRetry(
        "POST",
        sandbox + "/commands",
        "{\"command\": \"chaos network heal\", \"id\": \"command-%d\"}".formatted(number));
  }

  /**
   * Reads a sandbox's last sequence number from the journal, because a request would start the
   * sandbox.
   */
  private long lastEvent(String sandbox) throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(
                postgres.url("postgres"), PostgresServer.USER, PostgresServer.PASSWORD);
        PreparedStatement query =
            connection.prepareStatement(
                "SELECT max(sequence_number) FROM event_journal WHERE persistence_id = ?")) {
      query.setString(1, sandbox.replace("/api/sandboxes/", "sandbox|"));
      try (ResultSet rows = query.executeQuery()) {
        rows.next();
        return rows.getLong(1);
      }
    }
  }
}
