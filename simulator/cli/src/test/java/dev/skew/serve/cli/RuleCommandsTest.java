package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RuleCommandsTest {

  private static final String RULES = "groups: [{name: g, rules: [{alert: A, expr: x > 1}]}]\n";

  private static final String TESTS =
      """
      rule_files: [r*.yml]
      tests:
      - input_series: [{series: x, values: 2x9}]
        alert_rule_test: [{eval_time: 1m, alertname: A, exp_alerts: [{}]}]
      """;

  @TempDir Path directory = Path.of("");

  private final Terminal terminal = new Terminal(new FakeRunner());

  @Test
  void checkDetectsFileTypesByTheirKeys() throws IOException {
    write("rules.yml", RULES);
    write("tests.yml", TESTS);
    write("am.yml", "route: {receiver: r}\nreceivers: [{name: r}]\n");

    Answer answer = terminal.type("check", path("rules.yml"), path("tests.yml"), path("am.yml"));

    assertThat(answer.exitCode()).as(answer.err()).isEqualTo(ExitCode.MET);
    assertThat(answer.out().lines()).filteredOn(line -> line.endsWith(".yml: ok")).hasSize(3);
  }

  @Test
  void checkLintsRulesThatPrometheusAccepts() throws IOException {
    write("rules.yml", RULES.replace(" > 1", ""));

    Answer text = terminal.type("check", path("rules.yml"));
    Answer json = terminal.type("check", "--format=json", path("rules.yml"));

    assertThat(text.exitCode()).isEqualTo(ExitCode.FAILED);
    assertThat(text.out())
        .contains("rules.yml:1:45: groups[0].rules[0].expr: has no condition")
        .contains("suggestion: add a comparison with a threshold");
    assertThat(json.exitCode()).isEqualTo(ExitCode.FAILED);
    assertThat(json.out())
        .contains("\"problems\":[],\"findings\":[{\"check\":\"always-fires\",\"line\":1,")
        .contains(
            "\"better\":\"add a comparison with a threshold\",\"effect\":\"always-fires\","
                + "\"page\":\"docs/checks/always-fires.md\"}]");
  }

  @Test
  void checkRefusesRulesThatPrometheusWouldNotLoad() throws IOException {
    write("rules.yml", "groups: [{name: g, rules: [{alert: A, expr: x >}]}]\n");

    Answer answer = terminal.type("check", path("rules.yml"));

    assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).contains("rules.yml:1:48: groups[0].rules[0].expr: invalid PromQL");
  }

  @Test
  void checkComparesWindowsWithTheGivenScrapeInterval() throws IOException {
    write("rules.yml", RULES.replace("x > 1", "'rate(x_total[1m]) > 1'"));

    Answer usual = terminal.type("check", path("rules.yml"));
    Answer slow = terminal.type("check", "--scrape=1m", path("rules.yml"));
    Answer invalid = terminal.type("check", "--scrape=often", path("rules.yml"));

    assertThat(usual.exitCode()).isEqualTo(ExitCode.MET);
    assertThat(slow.out()).contains("(short-window)");
    assertThat(invalid.err()).contains("--scrape must be a duration such as 15s, got often");
  }

  @Test
  void testRulesRunsTheFilesThatPromtoolRuns() throws IOException {
    write("rules.yml", RULES);
    write("tests.yml", TESTS);
    write("failing.yml", TESTS.replace("[{}]", "[]"));

    Answer met = terminal.type("test-rules", path("tests.yml"));
    Answer failed = terminal.type("test-rules", path("tests.yml"), path("failing.yml"));

    assertThat(met.exitCode()).as(met.err()).isEqualTo(ExitCode.MET);
    assertThat(met.out()).isEqualTo("1 check, 0 failures\n");
    assertThat(failed.exitCode()).isEqualTo(ExitCode.FAILED);
    assertThat(failed.out())
        .contains("failing.yml:4:21: tests[0].alert_rule_test[0]: A at 1m: expected []")
        .endsWith("2 checks, 1 failure\n");
  }

  @Test
  void testRulesReportsMissingRuleFiles() throws IOException {
    write("tests.yml", TESTS);

    Answer answer = terminal.type("test-rules", path("tests.yml"));

    assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).contains("tests.yml: rule_files: no file matches r*.yml");
  }

  private String path(String name) {
    return directory.resolve(name).toString();
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(directory.resolve(name), text);
  }
}
