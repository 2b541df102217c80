package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.JsonText;
import dev.skew.serve.cli.Terminal;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditCommandTest {
  private static final String EXAMPLE =
      Path.of("")
          .toAbsolutePath()
          .relativize(Checkout.path("docs/example-monitoring").toAbsolutePath().normalize())
          .toString();

  @Test
  void theManualShowsWhatTheExamplePrints() throws IOException {
    Terminal.Answer answer = Terminal.real().type("audit", EXAMPLE, "--verbose");

    assertThat(answer.exitCode()).isEqualTo(1);
    // The length of the paths decides where lines break.
    assertThat(Files.readString(Checkout.path("docs/audit.md")))
        .containsIgnoringWhitespaces(answer.out().replace(EXAMPLE + "/", ""));
  }

  @Test
  void notesDoNotFailAnAudit() {
    Terminal.Answer answer =
        Terminal.real().type("audit", EXAMPLE + "/queue-rules.yaml", EXAMPLE + "/alertmanager.yml");

    assertThat(answer.out()).contains("0 errors, 0 warnings, 2 notes.");
    assertThat(answer.exitCode()).isZero();
  }

  @Test
  void writesAReportAndPrintsText(@TempDir Path directory) throws IOException {
    Path report = directory.resolve("audit.sarif");

    Terminal.Answer answer =
        Terminal.real().type("audit", EXAMPLE, "--format=sarif", "--output=" + report);

    assertThat(answer.out()).contains("2 errors, 1 warning");
    assertThat(JsonText.parse(Files.readString(report)).at("/runs/0/results")).hasSize(3);
  }

  @Test
  void aUrlWithoutItsSchemeIsRefusedWithoutItsPassword() {
    Terminal.Answer answer = Terminal.real().type("audit", "me:hunter2@prometheus.invalid");

    assertThat(answer.exitCode()).isEqualTo(2);
    assertThat(answer.err()).contains("a URL begins with http://").doesNotContain("hunter2");
  }
}
