package dev.skew.serve.parity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.http.RunningServer;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** {@code skew audit} and {@code POST /api/audits} give the same result. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class AuditParityIT {
  private static final Path EXAMPLE = Checkout.path("docs/example-monitoring").normalize();

  private RunningServer server;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    server = new RunningServer(directory, "");
  }

  @AfterAll
  void stop() {
    server.close();
  }

  @Test
  void filesGiveTheSameAudit() {
    List<SourceText> files =
        RepositoryFile.at(EXAMPLE).stream()
            .map(file -> new SourceText(file.path(), file.content().get()))
            .toList();

    Terminal.Answer printed = Terminal.real().type("audit", EXAMPLE.toString(), "--format=json");
    JsonNode served = server.post("/api/audits", JsonText.of(Map.of("files", files)));

    assertThat(printed.exitCode()).isEqualTo(1);
    assertThat(served).isEqualTo(RunningServer.json(printed.out().replace(EXAMPLE + "/", "")));
    assertThat(served.findValuesAsText("check"))
        .containsExactly("not-scraped", "not-loaded", "unused-route");
  }

  @Test
  void aProjectGivesBothItsPagers(@TempDir Path root) throws IOException {
    List<SourceText> files =
        List.of(
            new SourceText(
                "alertmanager.yml",
                """
                route: { receiver: chat }
                receivers: [{ name: chat, slack_configs: [{ api_url_file: /run/slack }] }]
                """),
            new SourceText(
                "rules.yml",
                """
                groups:
                  - name: own
                    rules: [{ alert: Down, expr: up == 0, labels: { severity: critical } }]
                """),
            new SourceText("scenario.yaml", "name: shop"),
            new SourceText("skew-project.yaml", "pagers: [chat]"));
    for (SourceText file : files) {
      Files.writeString(root.resolve(file.name()), file.text());
    }

    Terminal.Answer printed = Terminal.real().type("audit", root.toString(), "--format=json");
    JsonNode served = server.post("/api/audits", JsonText.of(Map.of("files", files)));

    assertThat(served).isEqualTo(RunningServer.json(printed.out().replace(root + "/", "")));
    assertThat(served.findValuesAsText("check")).doesNotContain("no-pager");
  }

  @Test
  void aRequestCannotNameAUrl() {
    var response =
        server.send("POST", "/api/audits", "{\"source\": \"http://prometheus.invalid\"}", "");

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("a server reads no URL");
  }
}
