package dev.skew.serve.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Simulation;
import dev.skew.serve.cli.Terminal.Answer;
import dev.skew.serve.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A scenario with alert expectations tests the rules that it is run with. */
class ExpectedAlertsTest {

  private static final String SCENARIO =
      """
      name: crash
      duration: 80s
      topology:
        nodes:
          - { role: etcd, count: 3 }
      timeline:
        - { at: 20s, fault: chaos node crash --nodes etcd-1 }
      """;

  private static final String RULES =
      """
      groups:
      - name: members
        interval: 15s
        rules: [{ alert: Gone, expr: 'up{job="etcd"} == 0', for: %s }]
      """;

  @TempDir Path directory = Path.of("");

  private final Terminal terminal = new Terminal(new Simulation());

  @BeforeEach
  void writeScenariosAndRules() throws IOException {
    Files.writeString(directory.resolve("silent.yaml"), SCENARIO);
    Files.writeString(directory.resolve("crash.yaml"), SCENARIO + "expect: [{ alert: Gone }]\n");
    Files.writeString(directory.resolve("quick.yml"), RULES.formatted("15s"));
    Files.writeString(directory.resolve("slow.yml"), RULES.formatted("5m"));
  }

  @Test
  void everyRunOfASweepEvaluatesTheRules() {
    Answer quick = run("crash.yaml", "quick.yml", "--seeds=1..3");
    Answer slow = run("crash.yaml", "slow.yml", "--seeds=1..3");

    assertThat(quick.exitCode()).as(quick.err()).isEqualTo(ExitCode.MET);
    assertThat(slow.exitCode()).as(slow.err()).isEqualTo(ExitCode.FAILED);
    assertThat(slow.out())
        .endsWith(" --rules %s --seed 1\n".formatted(directory.resolve("slow.yml")));
  }

  @Test
  void singleRunNeedsNoAlertsOption() {
    assertThat(run("crash.yaml", "quick.yml").out()).contains("alert Gone at-least 1");
    assertThat(run("crash.yaml", "quick.yml").exitCode()).isEqualTo(ExitCode.MET);
    assertThat(run("crash.yaml", "slow.yml", "--alerts").exitCode()).isEqualTo(ExitCode.FAILED);
  }

  @Test
  void rulesThatASweepWouldNotUseAreAnError() {
    Answer answer = run("silent.yaml", "quick.yml", "--seeds", "1..2");

    assertThat(answer.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(answer.err()).contains("--rules has no effect on a sweep");
  }

  @ParameterizedTest
  @CsvSource({"text, Gone", "json, Gone", "junit, <testsuite"})
  void rulesAskForAlertsInEveryFormat(String format, String output) {
    Answer answer = run("silent.yaml", "quick.yml", "--format", format);

    assertThat(answer.exitCode()).as(answer.err()).isEqualTo(ExitCode.MET);
    assertThat(answer.out()).contains(output);
  }

  private Answer run(String scenario, String rules, String... options) {
    List<String> words = new ArrayList<>();
    words.addAll(List.of("run", directory.resolve(scenario).toString()));
    words.addAll(List.of("--rules", directory.resolve(rules).toString()));
    words.addAll(List.of(options));
    return terminal.type(words.toArray(String[]::new));
  }
}
