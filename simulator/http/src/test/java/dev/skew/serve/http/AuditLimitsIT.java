package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.testkit.Poll;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An audit on a server stays within its memory and time, and ends with its client. */
class AuditLimitsIT {
  private static final String OF_SOURCE = "{\"source\": \"stalled\"}";

  @Test
  void filesBeyondTheMemoryBudgetAreRefused(@TempDir Path directory) {
    try (RunningServer server = new RunningServer(directory, "limits.sandbox-memory = 64MiB")) {
      HttpResponse<String> audit = post(server, "/api/audits", Map.of("files", targets(100_000)));
      HttpResponse<String> tuning =
          post(
              server,
              "/api/tuning-plans",
              Map.of(
                  "monitoring",
                  targets(100_000),
                  "rules",
                  "groups: [{name: a, rules: [{alert: Down, expr: up == 0}]}]"));

      assertThat(List.of(audit, tuning))
          .allSatisfy(
              response -> {
                assertThat(response.body())
                    .contains("the audit needs about", "skew.limits.sandbox-memory is 64 MiB");
                assertThat(response.statusCode()).isEqualTo(413);
              });
      assertThat(post(server, "/api/audits", Map.of("files", targets(100))).statusCode())
          .isEqualTo(200);
      assertThat(post(server, "/api/audits", Map.of()).body()).contains("nothing-to-audit");
    }
  }

  @Test
  void anAuditEndsAtItsDeadline(@TempDir Path directory) {
    try (RunningServer server =
        new RunningServer(directory, "limits { audit-time = 1ms, sandbox-memory = 1GiB }")) {
      HttpResponse<String> response = post(server, "/api/audits", Map.of("files", targets(50_000)));

      assertThat(response.statusCode()).isEqualTo(503);
      assertThat(response.body()).contains("skew.limits.audit-time (1ms)");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"keep-alive", "close"})
  void anAuditLastsAsLongAsItsClientWaits(String connection, @TempDir Path directory)
      throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket source = new ServerSocket(0, 1, loopback);
        RunningServer server =
            new RunningServer(
                directory,
                "history-sources.stalled.url = \"http://127.0.0.1:"
                    + source.getLocalPort()
                    + "\"")) {
      source.setSoTimeout(30_000);
      Socket client = new Socket(loopback, server.uri("/").getPort());
      client
          .getOutputStream()
          .write(
              "POST /api/audits HTTP/1.1\r\nHost: localhost\r\nConnection: %s\r\nContent-Type: application/json\r\nContent-Length: %s\r\n\r\n%s"
                  .formatted(connection, OF_SOURCE.length(), OF_SOURCE)
                  .getBytes(StandardCharsets.UTF_8));
      try (Socket query = source.accept()) {
        query.setSoTimeout(1_000);
        assertThatThrownBy(query.getInputStream()::readAllBytes)
            .isInstanceOf(SocketTimeoutException.class);
        assertThat(holdsMemory(server)).isTrue();
        assertThat(server.send("GET", "/readyz", "", "").statusCode()).isEqualTo(200);

        client.close();

        query.setSoTimeout(20_000);
        assertThat(query.getInputStream().read()).isEqualTo(-1);
        Poll.until(() -> !holdsMemory(server));
      }
    }
  }

  private static boolean holdsMemory(RunningServer server) {
    return !server
        .send("GET", "/metrics", "", "")
        .body()
        .contains("skew_memory_estimated_bytes{state=\"running\"} 0");
  }

  private static HttpResponse<String> post(RunningServer server, String path, Map<String, ?> body) {
    return server.send("POST", path, JsonText.of(body), "");
  }

  private static List<SourceText> targets(int count) {
    String text =
        IntStream.range(0, count)
            .mapToObj(i -> "'h" + i + ":80'")
            .collect(
                Collectors.joining(
                    ",", "scrape_configs: [{job_name: a, static_configs: [{targets: [", "]}]}]"));
    return List.of(new SourceText("prometheus.yml", text));
  }
}
