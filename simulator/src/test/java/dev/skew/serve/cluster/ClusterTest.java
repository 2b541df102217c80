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
class ClusterTest {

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
   * The first server will be killed. By default it founds the cluster, and so runs the singletons.
   * In the soak profile, three processes start at once.
   */
  @BeforeEach
  void start(@TempDir Path database, @TempDir Path logs) throws Exception {
    postgres = PostgresServer.in(database);
    servers.add(ClusterServer.inOwnJvm(postgres, logs.resolve("server-0")));
    for (int i = 1; i < 3; i++) {
      if (Soak.ENABLED) {
        servers.add(ClusterServer.inOwnJvm(postgres, logs.resolve("server-" + i)));
      } else {
        servers.get(0).awaitReady();
        servers.add(ClusterServer.inThisJvm(postgres));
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
  void sandboxesOfAKilledServerLiveOnElsewhere() throws Exception {
    new ConcurrentCallers(servers.stream().map(ClusterServer::uri).toList())
        .assertEveryChangeIsAppliedOnce();
    ClusterServer victim = servers.get(0);
    ClusterServer witness = servers.get(1);
    String running = createOn(victim);
    assertThat(witness.type(running, "echo over there").get("out").asText())
        .isEqualTo("over there\n");
    Map<String, JsonNode> standing = new LinkedHashMap<>();
    for (int i = 0; i < 6; i++) {
      String each = create(witness, 0);
      standing.put(each, runTo(witness, each, 20));
    }
    List<JsonNode> acknowledged = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      acknowledged.add(command(witness, running, i));
    }

    victim.insist("PUT", "/api/maturity/answers", "{\"playbooks\": 3}");

    String sweep = sweep(witness);

    victim.close();

    long reached = lastEvent(running);
    Poll.until(() -> lastEvent(running) != reached);
    for (int i = 0; i < acknowledged.size(); i++) {
      assertThat(command(witness, running, i)).isEqualTo(acknowledged.get(i));
    }
    for (Map.Entry<String, JsonNode> each : standing.entrySet()) {
      assertThat(witness.insist("GET", each.getKey(), "")).isEqualTo(each.getValue());
    }
    assertThat(witness.insist("GET", "/api/sandboxes", "").get("sandboxes")).hasSize(7);
    Poll.until(() -> witness.insist("GET", sweep, "").get("over").asBoolean());
    JsonNode swept = witness.insist("GET", sweep, "");
    assertThat(swept.get("done").asInt()).isEqualTo(20);
    assertThat(witness.insist("GET", "/api/maturity", "").get("points").asInt()).isEqualTo(3);
  }

  /** Twenty seeds, of which the server that is killed has begun some. */
  private static String sweep(ClusterServer server) throws IOException, InterruptedException {
    String order = "{\"scenario\": %s, \"lastSeed\": 20}".formatted(SCENARIO);
    return "/api/sweeps/" + server.insist("POST", "/api/sweeps", order).get("id").asText();
  }

  /** Gives the sandbox's path. */
  private static String create(ClusterServer server, int speed)
      throws IOException, InterruptedException {
    String order = "{\"scenario\": %s, \"speed\": %d}".formatted(SCENARIO, speed);
    return "/api/sandboxes/" + server.insist("POST", "/api/sandboxes", order).get("id").asText();
  }

  /** Creates running sandboxes until the cluster places one on this server. */
  private static String createOn(ClusterServer server) throws IOException, InterruptedException {
    String sandbox = create(server, 1);
    while (!server.runs(sandbox)) {
      server.ask("DELETE", sandbox, "");
      sandbox = create(server, 1);
    }
    return sandbox;
  }

  /** Gives the state there, with the hash of all that happened. */
  private static JsonNode runTo(ClusterServer server, String sandbox, int second) throws Exception {
    server.insist(
        "POST", sandbox + "/clock", "{\"action\": \"run-until\", \"until\": \"" + second + "s\"}");
    Poll.until(() -> server.insist("GET", sandbox, "").get("virtualSeconds").asDouble() >= second);
    JsonNode state = server.insist("GET", sandbox, "");
    assertThat(state.get("traceHashAt").asInt()).isEqualTo(second);
    return state;
  }

  private static JsonNode command(ClusterServer server, String sandbox, int number)
      throws IOException, InterruptedException {
    return server.insist(
        "POST",
        sandbox + "/commands",
        "{\"command\": \"chaos network heal\", \"id\": \"command-%d\"}".formatted(number));
  }

  /** What the journal knows of a sandbox, without a question that would wake it. */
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
