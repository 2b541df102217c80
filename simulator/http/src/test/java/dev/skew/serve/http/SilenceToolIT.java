package dev.skew.serve.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SilenceToolIT {

  @Test
  void amtoolChangesTheSilencesOfTheSandbox(@TempDir Path directory) {
    try (RunningServer server = new RunningServer(directory, "")) {
      String path = "/api/sandboxes/" + server.sandboxAt("plain-cluster", 5, "").get("id").asText();

      String id = shell(server, path, "amtool silence add 'job=~et.*' -c upgrade").strip();

      JsonNode stored = server.get(path + "/silences").get("silences");
      assertThat(stored).hasSize(1);
      assertThat(stored.toString()).contains(id, "et.*", "upgrade");
      assertThat(
              shell(server, path, "amtool silence expire " + id + "; amtool silence -q --expired"))
          .isEqualTo(id + "\n");
    }
  }

  private static String shell(RunningServer server, String path, String line) {
    String body = new ObjectMapper().createObjectNode().put("line", line).toString();
    return server.post(path + "/shell", body).get("out").asText();
  }
}
