package dev.skew.system.host;

import static dev.skew.rehearse.simulation.TestScenarios.problems;
import static dev.skew.rehearse.simulation.TestScenarios.simulate;
import static dev.skew.rehearse.simulation.TestScenarios.texts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.RefusedCommand;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.TestScenarios;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Silences in a scenario, under the built-in rules and the default routing. */
class SilenceTimelineIT {

  private static final String ALL = "chaos silence add --id all --matchers alertname=~.+";

  private static String scenario(String line) {
    return """
        name: silenced
        duration: 4m
        topology: { nodes: [{ role: etcd, count: 3 }, { role: client }] }
        workloads: [{ name: config, target: consensus, open: { rate: 1/s }, mix: { write: 1 } }]
        timeline:
          - { at: 10s, fault: "%s" }
          - { at: 20s, fault: "chaos node crash --nodes etcd-0,etcd-1" }
        expect: [{ measure: longest-unpaged-outage, comparator: at-most, value: 3m }]
        """
        .formatted(line);
  }

  @Test
  void aSilencedOutageIsUnpaged() {
    Report report = simulate(scenario(ALL));

    assertThat(report.verdict()).isEqualTo(Report.Verdict.FAILED);
    assertThat(report.expectations().get(0).detail()).contains("it was silenced by");
    assertThat(texts(report)).contains("silence {alertname=~\".+\"} for 1h");
  }

  @ParameterizedTest
  @CsvSource({
    "chaos silence add --matchers job=other",
    ALL + " --for 5s",
    ALL + " --delay 225s",
    ALL + " && sleep 5 && chaos silence expire --id all"
  })
  void aSilenceOfOtherAlertsOrTimesPreventsNoPage(String line) {
    assertThat(simulate(scenario(line)).verdict()).isEqualTo(Report.Verdict.PASSED);
  }

  @Test
  void aMisspelledIdKeepsTheRunFromPassing() {
    Report report = simulate(scenario(ALL + " --for 5s && chaos silence expire --id al"));

    assertThat(report.verdict()).isEqualTo(Report.Verdict.UNDECIDED);
    assertThat(report.refusals()).singleElement().matches(RefusedCommand::invalid);
  }

  @ParameterizedTest
  @CsvSource({
    "--matchers job=~.*, must not match the empty string",
    "--matchers job, must be matchers such as",
    "--matchers job=a --for 0s, must last longer",
    "--matchers job=a --annotations a!=b, must be pairs"
  })
  void anInvalidSilenceIsRejectedWithTheScenario(String flags, String problem) {
    assertThat(problems(scenario("chaos silence add " + flags)).toString()).contains(problem);
  }

  @Test
  void aFrozenModelHasNoSuchCommand() {
    String frozen = "name: old\nmodel: 6\nduration: 5s\ntopology: { nodes: [{ role: etcd }] }";

    assertThat(problems(scenario(ALL) + "model: 6").toString()).contains("from model 7");
    assertThat(simulate(frozen, TestScenarios.at(1, ALL)).refusals())
        .singleElement()
        .matches(RefusedCommand::invalid);
  }
}
