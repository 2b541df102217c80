package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.journal.PostgresServer;
import dev.skew.testkit.FreePorts;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("soak")
@Timeout(600)
class ClusterJobsIT {
  private static final String SWEEP_REQUEST =
      """
      {"scenario": {"name": "a", "duration": "5m", "topology": {"nodes": [{"role": "etcd", "count": 3}]}},
       "lastSeed": %d}
      """;

  @Test
  void anotherServerRespondsBeforeAndAfterTheOwnerStops(@TempDir Path directory) throws Exception {
    try (PostgresServer database = PostgresServer.startIn(directory);
        RunningServer other = join(database, directory)) {
      String finished;
      String runs;
      String interrupted;
      try (RunningServer owner = join(database, directory)) {
        String metrics = owner.send("GET", "/metrics", "", "").body();
        assertThat(metrics.lines()).contains("skew_cluster_joined 1", "skew_cluster_members 2");

        finished = submit(owner, 4);
        Poll.until(() -> isOver(other.get(finished)));
        runs = owner.send("GET", finished + "/runs", "", "").body();
        assertThat(status(other, "DELETE", submit(owner, 100_000))).isEqualTo(200);
        interrupted = submit(owner, 100_000);
        assertThat(status(other, "GET", interrupted + "/runs")).isEqualTo(200);
      }

      assertThat(other.send("GET", finished + "/runs", "", "").body())
          .hasLineCount(4)
          .isEqualTo(runs);
      Poll.until(() -> status(other, "GET", interrupted) != 503);
      assertThat(status(other, "GET", interrupted)).isEqualTo(410);
    }
  }

  private static boolean isOver(JsonNode status) {
    assertThat(status.has("over")).as("%s", status).isTrue();
    return status.get("over").asBoolean();
  }

  private static String submit(RunningServer server, int seeds) {
    return "/api/sweeps/"
        + server.post("/api/sweeps", SWEEP_REQUEST.formatted(seeds)).get("id").asText();
  }

  private static int status(RunningServer server, String method, String path) {
    return server.send(method, path, "", "").statusCode();
  }

  static RunningServer join(PostgresServer database, Path directory) throws IOException {
    String settings =
        """
        http.port = %d, cluster { enabled = true, port = %d }
        journal { kind = postgresql, url = "%s", user = %s, password = %s }
        """
            .formatted(
                FreePorts.next(),
                FreePorts.next(),
                database.url("postgres"),
                PostgresServer.USER,
                PostgresServer.PASSWORD);
    RunningServer server = new RunningServer(directory, settings);
    Poll.until(() -> status(server, "GET", "/readyz") == 200);
    return server;
  }
}
