package dev.skew.scenarios;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleFile.Dialect;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.lint.Finding;
import dev.skew.observe.lint.RuleLint;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.ruletest.RuleTestFile;
import dev.skew.observe.ruletest.RuleTestReport;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.rehearse.scenario.Model;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the built-in rules: the examples with known defects, and their corrected versions. */
class RulePacksIT {

  private static final Path RULES = Path.of("rules");
  private static final long SCRAPE_MILLIS = 15_000;

  @Test
  void exampleRulesParseAndHaveTheKnownFindings() throws IOException, BadFileException {
    List<Finding> findings = RuleLint.findings(read("as-printed.yml"), SCRAPE_MILLIS);

    assertThat(findings)
        .extracting(Finding::check)
        .containsExactly(
            "no-such-label",
            "always-fires",
            "always-fires",
            "precedence",
            "always-fires",
            "own-partner",
            "own-partner",
            "always-fires");
  }

  static List<String> builtInFiles() {
    return Model.DEFAULT.ruleFiles().stream().map(file -> file.name()).toList();
  }

  @ParameterizedTest
  @MethodSource("builtInFiles")
  void standardRulesPassLintAndNameATeamAndARemedy(String name)
      throws IOException, BadFileException {
    RuleFile file = read(name);

    assertThat(RuleLint.findings(file, SCRAPE_MILLIS)).isEmpty();
    for (RuleGroup group : file.groups()) {
      for (Rule rule : group.rules()) {
        if (rule instanceof Rule.Alerting alert) {
          assertThat(alert.labels()).as(alert.name()).containsOnlyKeys("severity", "team");
          assertThat(alert.labels())
              .extractingByKey("severity")
              .extracting(AlertTemplate::text)
              .isIn("warn", "page");
          assertThat(alert.annotations()).as(alert.name()).containsOnlyKeys("remedy", "summary");
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "findings.yml",
        "truth-health.yml",
        "async-health.yml",
        "mysql.yml",
        "applications.yml"
      })
  void alertsPassTheirUnitTests(String name) throws IOException, BadFileException {
    Path file = RULES.resolve("tests").resolve(name);
    for (Mode mode : Mode.values()) {
      RuleTestFile tests = RuleTestFile.read(name, Files.readString(file), mode);
      List<RuleGroup> groups = new ArrayList<>();
      for (String each : tests.ruleFiles()) {
        String text = Files.readString(file.resolveSibling(each));
        groups.addAll(RuleFile.read(each, text, new Dialect(mode, 60_000)).groups());
      }

      RuleTestReport report = tests.run(groups, List.of());

      assertThat(report.failures()).as(mode.toString()).isEmpty();
      assertThat(report.checks()).isGreaterThan(5);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "findings.yml",
        "truth-health.yml",
        "async-health.yml",
        "mysql.yml",
        "applications.yml"
      })
  void promtoolAlsoPassesTheUnitTests(String name) throws IOException, InterruptedException {
    assumeTrue(isInstalled(), "SKIPPED: promtool is not installed");

    String file = RULES.resolve("tests").resolve(name).toString();
    Process promtool =
        new ProcessBuilder("promtool", "test", "rules", file).redirectErrorStream(true).start();
    String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(promtool.waitFor()).as(output).isZero();
  }

  private static boolean isInstalled() throws InterruptedException {
    try {
      return new ProcessBuilder("promtool", "--version").start().waitFor() == 0;
    } catch (IOException e) {
      return false;
    }
  }

  private static RuleFile read(String name) throws IOException, BadFileException {
    return RuleFile.read(name, Files.readString(RULES.resolve(name)), Dialect.DEFAULT);
  }
}
