package dev.skew.serve.cli.input;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.kernel.Seed;
import dev.skew.monitoring.input.FileKind;
import dev.skew.monitoring.input.RuleFiles;
import dev.skew.observe.alert.Phases;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.ruletest.RuleTestFile;
import dev.skew.oracle.PublicRules;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RuleFilesTest {
  private static final Path SAMPLES = Checkout.testResource("rule-files");

  private final Terminal terminal = new Terminal(new Simulation());

  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @ValueSource(strings = {"wrapped", "dialects", "dotted"})
  void checkAcceptsTheSamples(String name) {
    Answer result = terminal.type("check", SAMPLES.resolve(name + ".rules.yml").toString());

    assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
  }

  @Test
  void ignoredKeysAreNoted() throws Exception {
    assertThat(read(SAMPLES.resolve("dialects.rules.yml")).merged().notes())
        .singleElement()
        .asString()
        .endsWith(
            "ignored keys of other rulers: namespace, partial_response_strategy, concurrency");
  }

  @Test
  void openMetricsMayQuoteNames() {
    String file = SAMPLES.resolve("quoted-name.om").toString();

    assertThat(terminal.type("query", "--openmetrics", file, "{\"a.b\", \"c.d\"=\"e\"}").out())
        .containsPattern("a\\.b.*c\\.d.* 1\\b");
  }

  @Test
  void directoryIsReadInOrderAndEachFileOnce() throws Exception {
    Path last = write("z.yml", group("z"));
    write("team/b.rules", group("b"));
    write("..2026_01/a.yml", group("a"));
    write("dashboard.json", "{\"panels\": []}");
    write("tests.yml", "rule_files: [z.yml]");
    Files.createSymbolicLink(directory.resolve("..data"), Path.of("..2026_01"));
    Files.createSymbolicLink(directory.resolve("a.yml"), Path.of("..data/a.yml"));
    Files.createSymbolicLink(directory.resolve("team/loop"), directory);

    RuleFiles rules = read(directory, last);

    assertThat(rules.groups()).extracting(RuleGroup::name).containsExactly("a", "b", "z");
    assertThat(rules.notes()).singleElement().asString().endsWith("dashboard.json, tests.yml");
  }

  @Test
  void brokenRuleFilesInADirectoryAreAllReported() throws Exception {
    write("a.yml", group("a").replace("groups", "group"));
    write("b.yml", group("b") + "]");
    write("c.yml", group("c"));

    assertThatThrownBy(() -> read(directory)).hasMessageContainingAll("a.yml:1:1", "b.yml:1:");
  }

  @Test
  void directoryWithoutRulesOrTooDeepIsRejected() throws Exception {
    assertThatThrownBy(() -> read(directory)).hasMessageContaining("no rule files");
    write("d/".repeat(33) + "a.yml", "");
    assertThatThrownBy(() -> read(directory)).hasMessageContaining("more than 32 levels");
  }

  @Test
  void phasesDoNotDependOnTheFileName() throws Exception {
    Phases phases = Phases.spread(new Seed(1));
    List<RuleGroup> groups =
        read(write("a.yml", group("g")), write("b/c.yml", group("g"))).groups();

    assertThat(phases.phaseMillis(groups.get(0))).isEqualTo(phases.phaseMillis(groups.get(1)));
    assertThat(phases.phaseMillis(read(Path.of("truth-health")).groups().get(0)))
        .isEqualTo(phases.phaseMillis(Model.DEFAULT.rules().get(0)));
  }

  @Test
  void severalFilesCannotBeWrittenToOne() throws Exception {
    Path first = write("a.yml", group("a"));
    Path second = write("b.yml", group("b"));

    Answer result =
        terminal.type(
            "tune",
            first.toString(),
            second.toString(),
            "--write",
            directory.resolve("out.yml").toString());

    assertThat(result.err()).contains("name a directory");
  }

  @Test
  void checkOfASkippedAlertFails() throws Exception {
    write("a.yml", group("a").replace("up == 0", "up default 0"));
    write("t.yml", "rule_files: [a.yml]\ntests: [{alert_rule_test: [{alertname: Down}]}]");

    Answer result = terminal.type("test-rules", directory.toString());

    assertThat(result.exitCode()).isEqualTo(1);
    assertThat(result.out()).contains("Down cannot be tested: MetricsQL");
    assertThat(result.err()).contains("skipped Down");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "{kind: VMRule, spec: {groups: []}};RULES",
        "null;RULES",
        "{\"rule_files\": []};RULE_TESTS",
        "jobs: {etcd: kube-etcd};PROFILE",
        "{name: ci, on: push, jobs: {}};SCENARIO",
        "{global: {}, rule_files: []};SCENARIO",
        "{kind: Secret, stringData: {alertmanager.yaml: \"route: {receiver: a}\\nreceivers: []\"}};ROUTING"
      })
  void kindFollowsFromTheStructure(String text, FileKind kind) {
    assertThat(FileKind.of(text)).isEqualTo(kind);
  }

  @Test
  void publicRulesAndTestsAreRead() throws Exception {
    Path root = PublicRules.path("");
    assumeTrue(Files.isDirectory(root), "no public rule files; set SKEW_MONITORING_FILES");

    RuleFiles rules = read(root);

    assertThat(rules.files()).hasSizeGreaterThanOrEqualTo(20);
    assertThat(rules.merged().skipped()).isEmpty();
    for (String name : List.of("etcd/test.yaml", "thanos/tests.yaml")) {
      assertThat(RuleTestFile.read(name, Files.readString(root.resolve(name)), Mode.V3).tests())
          .isNotEmpty();
    }
  }

  private static String group(String name) {
    return "groups: [{name: " + name + ", rules: [{alert: Down, expr: up == 0}]}]";
  }

  private static RuleFiles read(Path... paths) throws BadInputException {
    return RuleFiles.read(List.of(paths), Model.DEFAULT, RuleFile.Dialect.DEFAULT);
  }

  private Path write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.resolve("..").normalize());
    return Files.writeString(file, text);
  }
}
