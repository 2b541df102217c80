package dev.skew.rehearse.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.Verdict;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No run passes on a fault whose amount changes nothing. */
class NeutralFaultsIT {

  private static final String SYSTEM =
      """
      name: neutral
      duration: 6s
      topology:
        nodes: [{ role: service, service: web }, { role: mysql, count: 2 }, { role: postgres }]
      services: { graph: [{ name: web }] }
      workloads: [{ name: users, target: services, open: { rate: 10/s } }]
      expect: [{ measure: request-success, comparator: at-least, value: 50% }]
      """;

  private static final String NO_DELAY = "throttle replication --latency 0s --replicas mysql-1";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node slow --factor 1 --nodes web-0",
        "service slow --service web --factor 1",
        "workload --factor 1",
        "network delay --latency 0s --nodes web-0",
        "network loss --probability 0% --nodes web-0",
        "network duplicate --probability 0% --nodes web-0",
        "network reorder --probability 0% --nodes web-0",
        "network corrupt --probability 0% --nodes web-0",
        "firewall add --chain input --target drop --probability 0% --nodes web-0",
        "time drift --rate 0ppm --nodes web-0",
        "time jump --by +0s --nodes web-0",
        "postgres failing-statements --share 0%",
        NO_DELAY
      })
  void aNeutralAmountLeavesTheRunUndecidedExceptInFrozenModels(String command) {
    Report report = run("", command);

    assertThat(report.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(report.expectations()).anyMatch(each -> each.what().contains("has an effect"));
    assertThat(run("model: 6\n", command).verdict()).isEqualTo(Verdict.PASSED);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          workload --name users --factor 2                     | workload --factor 1                | PASSED
          node slow --factor 2 --nodes web-0                   | node slow --factor 1 --nodes web-0 | UNDECIDED
          throttle replication --latency 1s --replicas mysql-1 | throttle replication --latency 0s --replicas mysql-1 | PASSED
          """)
  void aNeutralAmountIsAcceptedWhereItEndsAFault(String fault, String neutral, Verdict verdict) {
    assertThat(run("", fault, neutral).verdict()).isEqualTo(verdict);
  }

  @Test
  void aNeutralAmountCanEndAConfiguredDelay() {
    assertThat(run("replication: { throttle: 1s }\n", NO_DELAY).verdict())
        .isEqualTo(Verdict.PASSED);
  }

  @Test
  void oneStepWithAnEffectIsEnoughForAnEntry() {
    String line =
        "network delay --latency 0s --jitter 1ms --nodes web-0 && chaos workload --factor 1";

    assertThat(run("", line).verdict()).isEqualTo(Verdict.PASSED);
  }

  @Test
  void aCommandCanBeRepeatedWithAnotherAmount() {
    var neutral = TestScenarios.at(1, "chaos node slow --factor 1 --nodes web-0");
    var slow = TestScenarios.at(2, "chaos node slow --factor 2 --nodes web-0");

    assertThat(TestScenarios.simulate(SYSTEM, neutral).verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(TestScenarios.simulate(SYSTEM, neutral, slow).verdict()).isEqualTo(Verdict.PASSED);
  }

  private static Report run(String keys, String... commands) {
    String timeline =
        Arrays.stream(commands)
            .map(each -> "{ at: 2s, fault: \"chaos " + each + "\" }")
            .collect(Collectors.joining(", ", "timeline: [", "]"));
    return TestScenarios.simulate(SYSTEM + keys + timeline);
  }
}
