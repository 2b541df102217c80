package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.oracle.RealTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Runs the commands of the GitHub Action and the pre-commit hooks with the packaged program. */
class ActionAndHooksIT {
  private static final String RULES =
      "groups: [{name: a, rules: [{alert: NoLeader, expr: etcd_server_has_leader == 0, for: 1m}]}]";

  @SuppressWarnings("NullAway.Init")
  private static Installation installation;

  @TempDir private Path directory = Path.of("");

  @BeforeAll
  static void unpack(@TempDir Path target) throws Exception {
    installation = Installation.unpackInto(target);
  }

  @Test
  void theActionInstallsTheArchiveAndKeepsArgumentsAsText() throws Exception {
    String file = "my $(touch made) *.yml";
    Files.writeString(directory.resolve(file), RULES);
    String archive = System.getProperty("skew.archive");
    String sha256 = installation.bash(directory, "sha256sum <'" + archive + "'").substring(0, 64);

    assertThat(
            action(
                Map.of("arguments", file + "\n", "archive", "file://" + archive, "sha256", sha256)))
        .contains(file + ": ok")
        .endsWith("exit 0\n");
    assertThat(directory.resolve("made")).doesNotExist();
    assertThat(Path.of(Files.readString(directory.resolve("path")).strip(), "skew")).isExecutable();
  }

  @Test
  void theActionFailsIfSkewDoes() throws Exception {
    assertThat(action(Map.of("command", "tune", "arguments", "missing.yml\n--dry-run")))
        .contains("missing.yml")
        .endsWith("exit 2\n");
  }

  @Test
  void theActionAndTheHookAuditTheWorkingDirectory() throws Exception {
    Files.writeString(directory.resolve("rules.yml"), RULES);
    Files.writeString(directory.resolve("prometheus.yml"), "rule_files: []");

    assertThat(action(Map.of()))
        .contains("rules.yml:1: error: no Prometheus loads this file")
        .endsWith("exit 1\n");
    assertThat(yaml(".pre-commit-hooks.yaml").at("/2/entry").asText()).isEqualTo("skew audit");
    assertThat(action(Map.of("since", "no-such-branch"))).contains("--since").endsWith("exit 2\n");
  }

  @Test
  void theActionRefusesBadInputs() throws Exception {
    Files.writeString(directory.resolve("other.tar.gz"), "");

    assertThat(action(Map.of("command", "tune", "since", "main")))
        .endsWith("command audit\nexit 2\n");
    assertThat(action(Map.of("command", "serve"))).endsWith("check or tune\nexit 2\n");
    assertThat(action(Map.of("archive", "file:///a"))).endsWith("is a URL\nexit 2\n");
    assertThat(action(Map.of("archive", "other.tar.gz", "sha256", "0")))
        .endsWith("differs from sha256\nexit 2\n");
  }

  @Test
  void theHooksRunWithTheirArguments() throws Exception {
    Files.writeString(directory.resolve("rules.yml"), RULES);
    JsonNode hooks = yaml(".pre-commit-hooks.yaml");

    assertThat(List.of("a.yml", "a.rules", "a.json", "a.yml.j2", "a.tftpl"))
        .allMatch(Pattern.compile(hooks.at("/0/files").asText()).asPredicate());

    assertThat(installation.bash(directory, hooks.at("/0/entry").asText() + " rules.yml"))
        .contains("rules.yml: ok");
    assertThat(installation.bash(directory, hooks.at("/1/entry").asText() + " rules.yml --dry-run"))
        .contains("etcd");
  }

  @Test
  @Tag("soak")
  void preCommitStopsACommitWithABrokenRule() throws Exception {
    RealTools.require("pre-commit", "git");
    Files.writeString(directory.resolve("good"), RULES);
    Files.writeString(
        directory.resolve("bad"), RULES.replace("etcd_server_has_leader == 0", "avg(up) < 80"));
    String page = Files.readString(installation.home().resolve("docs/alerts/ci.md"));
    Files.writeString(
        directory.resolve("config"),
        page.replaceFirst("(?s).*```yaml\n(repos:.*?)```.*", "$1")
            .replaceFirst("https://\\S+", directory.resolve("hooks").toString()));
    String script =
        """
        export HOME=$PWD PRE_COMMIT_HOME=$PWD/cache GIT_CONFIG_GLOBAL=$PWD/gitconfig
        git config --global user.name test; git config --global user.email test@example.org
        git init -q hooks; cp '%s' hooks
        (cd hooks; git add -A; git commit -qm hooks)
        git init -q project; cd project; sed "s/COMMIT/$(git ls-remote ../hooks HEAD | cut -f 1)/" ../config > .pre-commit-config.yaml
        pre-commit install -t pre-commit -t pre-push
        cp ../good rules.yml; git add -A; git commit -m good
        cp ../bad rules.yml; git commit -am bad || echo refused
        git checkout -q HEAD rules.yml; pre-commit run --hook-stage pre-push skew-tune --all-files --verbose || true
        """;

    assertThat(
            installation.bash(
                directory, script.formatted(installation.home().resolve(".pre-commit-hooks.yaml"))))
        .containsPattern(
            "(?s)skew check\\.+Passed.*skew check\\.+Failed.*always.*\nrefused\n.*skew tune\\.+.*recall>=0.95");
  }

  /** Runs the action's only step as a runner does, and appends its exit code to its output. */
  private String action(Map<String, String> inputs) throws Exception {
    JsonNode action = yaml("action.yml");
    JsonNode step = action.at("/runs/steps/0");
    assertThat(step.get("run").asText()).doesNotContain("${{");
    Files.writeString(directory.resolve("step"), step.get("run").asText());
    StringBuilder script = new StringBuilder("RUNNER_TEMP=$PWD GITHUB_PATH=path");
    for (Map.Entry<String, JsonNode> variable : step.get("env").properties()) {
      String input = variable.getValue().asText().replaceFirst(".*inputs\\.(\\S+).*", "$1");
      String fallback = action.get("inputs").get(input).get("default").asText();
      script.append(" %s='%s'".formatted(variable.getKey(), inputs.getOrDefault(input, fallback)));
    }
    return installation.bash(
        directory, script + " bash -eo pipefail step && echo exit 0 || echo exit $?");
  }

  private static JsonNode yaml(String file) throws IOException {
    String text = Files.readString(installation.home().resolve(file));
    Object document = new Load(LoadSettings.builder().build()).loadFromString(text);
    return JsonText.mapper().valueToTree(document);
  }
}
