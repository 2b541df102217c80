package dev.skew.serve.cli.server;

import static dev.skew.monitoring.api.ScriptedServer.reply;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.monitoring.api.ScriptedServer;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RemoteSandboxTest {

  private static final String RECOVERING =
      "{\"detail\": \"the sandbox is recovering and has replayed 1:00 of 9:00; retry later\"}";

  @Test
  void aReadWaitsForARecovery() throws IOException {
    try (ScriptedServer server = new ScriptedServer(reply(200, "{\"seed\": 7}"))) {
      server.enqueue(reply(503, RECOVERING), reply(503, RECOVERING));

      assertThat(sandbox(server).get("").get("seed").asInt()).isEqualTo(7);
    }
  }

  @Test
  void aRecoveryThatDoesNotEndIsReportedWithItsProgress() throws IOException {
    try (ScriptedServer server = new ScriptedServer(reply(503, RECOVERING))) {
      assertThatThrownBy(() -> sandbox(server).get("")).hasMessageContaining("1:00 of 9:00");
    }
  }

  @Test
  void changesAndOtherFailuresAreNotRepeated() throws IOException {
    try (ScriptedServer server = new ScriptedServer(reply(200, "{}"))) {
      server.enqueue(reply(503, RECOVERING), reply(503, "{\"detail\": \"short of memory\"}"));

      assertThatThrownBy(() -> sandbox(server).post("/commands", Map.of()))
          .hasMessageContaining("recovering");
      assertThatThrownBy(() -> sandbox(server).get("")).hasMessageContaining("short of memory");
      assertThat(server.requests()).hasSize(2);
    }
  }

  private static RemoteSandbox sandbox(ScriptedServer server) {
    return new RemoteSandbox(URI.create("http://" + server.address()), "", "", text -> {})
        .forSandbox("one");
  }
}
