package dev.skew.serve.cli.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.oracle.RealTools;
import dev.skew.serve.cli.Terminal;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Audits changes to a Git repository whose first commit already has a defect. */
class AuditSinceIT {
  private static final String RULES =
      "groups:\n- name: a\n  rules:\n  - {alert: Old, expr: up > 1}\n";

  @TempDir private Path directory = Path.of("");

  @BeforeEach
  void commitADefect() throws Exception {
    RealTools.require("git");
    git("init", "-b", "main");
    write("ops/rules.yml", RULES);
    commit();
    git("checkout", "-b", "change");
  }

  @Test
  void aMovedDefectIsKnownAndTheRepositoryIsUntouched() throws Exception {
    JsonNode before = report("sarif").findValue("partialFingerprints");
    git("mv", "ops/rules.yml", "ops/renamed.yml");
    write("ops/renamed.yml", "# moved down\n" + RULES);
    String status = git("status", "--short");

    Terminal.Answer answer = audit("ops", "main", "text");

    assertThat(answer.out()).contains("New since main: 0 errors").doesNotContain(": error: ");
    assertThat(answer.exitCode()).isZero();
    assertThat(report("json").at("/passed")).hasToString("false");
    assertThat(report("json").at("/since/passed")).hasToString("true");
    assertThat(report("sarif").findValuesAsText("uri")).containsOnly("ops/renamed.yml");
    assertThat(report("sarif").findValues("partialFingerprints")).contains(before);
    assertThat(git("status", "--short")).isEqualTo(status);
  }

  @Test
  void aKnownDefectThatGainsAnAlertIsNewInEveryFormat() throws IOException {
    write("ops/rules.yml", RULES + "  - {alert: Added, expr: up > 1}\n");

    Terminal.Answer answer = audit("ops", "main", "text");

    assertThat(answer.exitCode()).isEqualTo(1);
    assertThat(answer.out()).contains("new for: Added\n");
    assertThat(audit("ops", "main", "markdown").out())
        .contains("## New findings", "new for: Added");
    assertThat(report("json").at("/findings/0/newAlerts").findValuesAsText("name"))
        .containsExactly("Added");
    assertThat(report("sarif").findValuesAsText("baselineState")).containsExactly("new");
  }

  @Test
  void onlyTheCopyOfADefectIsNew() throws IOException {
    write("ops/copy/rules.yml", RULES);

    assertThat(report("json").findValuesAsText("new")).containsExactly("true", "false");
    assertThat(audit("ops/copy", "main", "text").exitCode()).isEqualTo(1);
  }

  @Test
  void aNoteThatBecomesAnErrorIsNew() throws Exception {
    write("ops/rules.yml", RULES.replace("up > 1", "up > 1 or up == 0"));
    commit();
    assertThat(report("json").findValuesAsText("new")).containsExactly("false");
    write("ops/rules.yml", RULES);

    assertThat(audit("ops", "HEAD", "text").exitCode()).isEqualTo(1);
  }

  @Test
  void aLaterFixOnTheOtherBranchDoesNotCount() throws Exception {
    git("checkout", "main");
    write("ops/rules.yml", RULES.replace("> 1", "== 0"));
    commit();
    git("checkout", "change");

    assertThat(audit("ops", "main", "text").exitCode()).isZero();
  }

  @Test
  void aDeletedFileIsNamedAsInTheWorkingTreeInEveryFormat() throws Exception {
    write(
        "ops/prometheus.yml",
        "rule_files: [more.yml]\nalerting: { alertmanagers: [{ static_configs: [{ targets: [a.test] }] }] }\n");
    write("ops/more.yml", RULES.replace("Old, expr: up > 1", "Beat, expr: vector(1)"));
    Files.delete(directory.resolve("ops/rules.yml"));
    commit();
    Files.delete(directory.resolve("ops/prometheus.yml"));

    Terminal.Answer answer = audit("ops", "HEAD", "text");

    assertThat(answer.exitCode()).isEqualTo(1);
    assertThat(answer.out()).contains("(regression)").doesNotContain("skew-base");
    assertThat(JsonText.parse(audit("ops", "HEAD", "json").out()).at("/since/passed"))
        .hasToString("false");
    assertThat(JsonText.parse(audit("ops", "HEAD", "sarif").out()).findValuesAsText("uri"))
        .contains("ops/prometheus.yml");
  }

  @Test
  void aMissingCommitIsExplained() throws Exception {
    commit();
    git("clone", "--depth=1", "--no-single-branch", directory.toUri().toString(), "shallow");

    assertThat(audit("shallow", "origin/main", "text").err())
        .contains("share no commit", "fetch-depth: 0");
    assertThat(audit("shallow", "HEAD~1", "text").err()).contains("git fetch --unshallow");
    assertThat(audit("ops", "mian", "text").err()).contains("has no commit \"mian\"; fetch it");
    assertThat(audit("ops", "", "text").exitCode()).isEqualTo(2);
  }

  private JsonNode report(String format) {
    return JsonText.parse(audit("ops", "main", format).out());
  }

  private Terminal.Answer audit(String path, String ref, String format) {
    return Terminal.real()
        .type("audit", directory.resolve(path).toString(), "--since", ref, "--format", format);
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), text);
  }

  private void commit() throws Exception {
    git("add", "--all");
    git(
        "-c",
        "user.name=test",
        "-c",
        "user.email=test@example.org",
        "commit",
        "--allow-empty",
        "--no-gpg-sign",
        "--message=test");
  }

  private String git(String... arguments) throws Exception {
    Process process =
        new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
