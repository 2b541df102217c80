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
    assertThat(Files.readString(Checkout.path("docs/alerts/audit.md")))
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
  void thePagersOfAProjectHoldForItsFilesFromAnyDirectory(@TempDir Path root) throws IOException {
    Path shop = chatOnly(root.resolve("shop"));
    Path other = chatOnly(root.resolve("other"));
    Path project = project(shop, "pagers: [chat]");

    assertThat(Terminal.real().in(shop).type("audit").out())
        .contains("1 alert")
        .doesNotContain("no-pager");
    assertThat(Terminal.real().in(project).type("audit").out())
        .contains("1 alert")
        .doesNotContain("no-pager");
    assertThat(Terminal.real().type("audit", shop.toString()).out()).doesNotContain("no-pager");
    assertThat(auditFilesOf(shop, project)).contains("1 alert").doesNotContain("no-pager");
    assertThat(auditFilesOf(other, project)).contains("no-pager");
  }

  @Test
  void aCheckOfNamedFilesAlsoUsesThePagersOfTheirProject(@TempDir Path root) throws IOException {
    Path project = project(chatOnly(root), "pagers: [chat]");
    String[] check = {"check", root + "/rules.yml", root + "/alertmanager.yml"};

    assertThat(Terminal.real().type(check).out()).contains("no-pager");
    assertThat(Terminal.real().in(project).type(check).out()).doesNotContain("no-pager");
  }

  @Test
  void anInvalidProjectDoesNotPreventAnAudit(@TempDir Path root) throws IOException {
    project(chatOnly(root), "pager: [chat]");

    Terminal.Answer answer = Terminal.real().in(root).type("audit");

    assertThat(answer.out()).contains("no-pager");
    assertThat(answer.unwrapped().err()).contains("skew-project.yaml", "the audit ignores");
  }

  private static String auditFilesOf(Path repository, Path directory) {
    return Terminal.real()
        .in(directory)
        .type("audit", repository + "/rules.yml", repository + "/alertmanager.yml")
        .out();
  }

  private static Path chatOnly(Path repository) throws IOException {
    Files.createDirectories(repository);
    Files.writeString(
        repository.resolve("rules.yml"),
        "groups: [{ name: a, rules: [{ alert: Down, expr: up == 0, labels: { severity: critical } }] }]");
    Files.writeString(
        repository.resolve("alertmanager.yml"),
        """
        route: { receiver: chat }
        receivers: [{ name: chat, slack_configs: [{ api_url_file: /run/slack, channel: ops }] }]
        """);
    return repository;
  }

  private static Path project(Path repository, String line) throws IOException {
    Path project = Files.createDirectory(repository.resolve("skew"));
    Files.writeString(project.resolve("scenario.yaml"), "name: shop\n");
    Files.writeString(
        project.resolve("skew-project.yaml"),
        "routing: ../alertmanager.yml\nmonitoring: [..]\n" + line + "\n");
    return project;
  }

  @Test
  void aUrlWithoutItsSchemeIsRefusedWithoutItsPassword() {
    Terminal.Answer answer = Terminal.real().type("audit", "me:hunter2@prometheus.invalid");

    assertThat(answer.exitCode()).isEqualTo(2);
    assertThat(answer.err()).contains("a URL begins with http://").doesNotContain("hunter2");
  }
}
