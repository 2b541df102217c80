package dev.skew.serve.parity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.http.RunningServer;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MaturityParityIT {

  @Test
  void theSameAnswersGiveTheSameReportButOnlyAServerKeepsAHistory(@TempDir Path directory)
      throws IOException {
    Path answers = Checkout.path("docs/answers.yaml");
    Terminal.Answer local =
        Terminal.real().type("maturity", "--answers=" + answers, "--format=json");

    try (RunningServer server = new RunningServer(directory, "")) {
      JsonNode overHttp =
          RunningServer.json(
              server.send("PUT", "/api/maturity/answers", Files.readString(answers), ""));

      assertThat(overHttp.get("history")).hasSize(1);
      ((ObjectNode) overHttp).putArray("history");
      assertThat(JsonText.parse(local.out())).isEqualTo(overHttp);
    }
  }
}
