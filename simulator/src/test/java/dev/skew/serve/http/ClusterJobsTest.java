package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.journal.PostgresServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("soak")
@Timeout(180)
class ClusterJobsTest {
  private static final String ORDER =
      """
      {"scenario": {"name": "a", "duration": "5m", "topology": {"nodes": [{"role": "etcd", "count": 3}]}},
       "lastSeed": %d}
      """;

  @Test
  void anotherServerAnswersBeforeAndAfterTheOwnerStops(@TempDir Path folder) throws Exception {
    try (PostgresServer database = PostgresServer.in(folder);
        RunningServer other = join(database, folder)) {
      String finished;
      String runs;
      String interrupted;
      try (RunningServer owner = join(database, folder)) {
        finished = submit(owner, 4);
        JsonNode status;
        do {
          status = other.get(finished);
          assertThat(status.has("over")).as("%s", status).isTrue();
        } while (!status.get("over").asBoolean());
        runs = owner.ask("GET", finished + "/runs", "", "").body();
        assertThat(status(other, "DELETE", submit(owner, 100_000))).isEqualTo(200);
        interrupted = submit(owner, 100_000);
        assertThat(status(other, "GET", interrupted + "/runs")).isEqualTo(200);
      }

      assertThat(other.ask("GET", finished + "/runs", "", "").body())
          .hasLineCount(4)
          .isEqualTo(runs);
      int code;
      do {
        code = status(other, "GET", interrupted);
      } while (code == 503);
      assertThat(code).isEqualTo(410);
    }
  }

  private static String submit(RunningServer server, int seeds) {
    return "/api/sweeps/" + server.post("/api/sweeps", ORDER.formatted(seeds)).get("id").asText();
  }

  private static int status(RunningServer server, String method, String path) {
    return server.ask(method, path, "", "").statusCode();
  }

  private static RunningServer join(PostgresServer database, Path folder) throws IOException {
    String settings;
    try (ServerSocket http = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        ServerSocket cluster = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      settings =
          """
          http.port = %d, cluster { enabled = true, port = %d }
          journal { kind = postgresql, url = "%s", user = %s, password = %s }
          """
              .formatted(
                  http.getLocalPort(),
                  cluster.getLocalPort(),
                  database.url("postgres"),
                  PostgresServer.USER,
                  PostgresServer.PASSWORD);
    }
    RunningServer server = new RunningServer(folder, settings);
    while (status(server, "GET", "/readyz") != 200) {
      Thread.onSpinWait();
    }
    return server;
  }
}
