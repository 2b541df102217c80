package dev.skew.rehearse.run;

import static dev.skew.rehearse.simulation.TestScenarios.at;
import static dev.skew.rehearse.simulation.TestScenarios.problems;
import static dev.skew.rehearse.simulation.TestScenarios.read;
import static dev.skew.rehearse.simulation.TestScenarios.simulate;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.Verdict;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.StepResult;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs that would pass only because nothing was observed, each beside its sound twin. */
class MissingEvidenceIT {

  private static final String ORDERS =
      """
      name: orders
      duration: 90s
      topology: { nodes: [{ role: service, service: orders, count: 2 }] }
      services: { graph: [{ name: orders }] }
      workloads: [{ name: users, target: services, open: { rate: 2/s } }]
      """;
  private static final String CRASH =
      "timeline: [{ at: 20s, fault: chaos node crash --nodes orders-0 }]\n";

  private static final String LOSING =
      """
      name: lost
      duration: 60s
      topology: { nodes: [{ role: mysql, count: 2 }] }
      workloads: [{ name: w, target: replicas, open: { rate: 5/s }, mix: { write: 1 }, keys: { count: 100000 } }]
      timeline:
        - { at: 20s, fault: chaos network partition --nodes mysql-1 }
        - { at: 30s, fault: chaos node crash --nodes mysql-0 }
        - { at: 31s, fault: chaos network heal }
        - { at: 32s, fault: chaos replication promote --node mysql-1 --force }
      """;

  @ParameterizedTest
  @CsvSource({"order, NOT_CHECKED, FAILED", "orders, EMERGED, PASSED"})
  void aStepDoesNotEmergeFromASeriesThatNeverExisted(
      String name, StepResult.Status status, Verdict verdict) {
    String timeline =
        """
        timeline:
          - { id: down, at: 30s, command: "chaos node crash --nodes orders-0,orders-1" }
          - { after: down, when: { metric: 'absent(up{instance=~"%s-.*"} == 1)' } }
        """
            .formatted(name);

    Report report = simulate(ORDERS + timeline);

    assertThat(report.steps().get(1).status()).isEqualTo(status);
    assertThat(report.verdict()).isEqualTo(verdict);
  }

  @Test
  void aMisspelledAlternativeOfAStepIsNotHiddenByAnother() {
    String timeline =
        "timeline: [{ at: 20s, when: [{ metric: up == 1 }, { alert: NoSuchAlert }] }]";

    assertThat(simulate(ORDERS + timeline).steps().get(0).detail()).contains("NoSuchAlert");
  }

  @ParameterizedTest
  @CsvSource({
    "message-dropped, to: order-0, orders-0",
    "message-dropped, reason: not-conected, not-connected",
    "message-dropped, channel: client-reqest, client-request",
    "connection-lost, cause: rest, reset",
    "machine-changed, status: donw, down",
    "service-call-refused, service: order, orders",
    "service-call-withheld, reason: braker, breaker"
  })
  void aMisspelledValueOfAnEventIsRefused(String event, String where, String meant) {
    String expect =
        "expect: [{ event: %s, where: { %s }, comparator: equal, value: 0 }]\n"
            .formatted(event, where);

    assertThat(problems(ORDERS + expect))
        .singleElement()
        .asString()
        .contains("did you mean", meant);
    assertThat(read(ORDERS + expect + "model: 6").expect()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "message-dropped, to: orders-0, FAILED",
    "message-dropped, to: orders-1, PASSED",
    "message-dropped, message: no-such-kind, UNDECIDED"
  })
  void theAbsenceOfAnEventCountsOnlyIfItsFilterCouldMatch(
      String event, String where, Verdict verdict) {
    String expect =
        "expect: [{ event: %s, where: { %s }, comparator: equal, value: 0 }]"
            .formatted(event, where);

    assertThat(simulate(ORDERS + CRASH + expect).verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"0, UNDECIDED", "25, UNDECIDED", "40, FAILED", "60, FAILED"})
  void aRunThatLosesWritesDoesNotPassByStoppingEarly(int seconds, Verdict verdict) {
    assertThat(until(seconds, LOSING).verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"15, UNDECIDED", "25, PASSED"})
  void aRunWithoutInvariantsCanStopAfterItsLastFaultAndWindow(int seconds, Verdict verdict) {
    String expect =
        "expect: [{ measure: request-success, comparator: at-least, value: 99%, end: 10s }]";

    assertThat(until(seconds, ORDERS + CRASH + expect).verdict()).isEqualTo(verdict);
  }

  @Test
  void aRunWhoseFaultWasRefusedIsUndecided() {
    String scenario =
        """
        name: too-early
        duration: 10s
        topology: { nodes: [{ role: etcd, count: 3 }] }
        expect: [{ invariant: one-leader-per-term }]
        """;
    String fault = "chaos node crash --nodes leader";

    Report report = simulate(scenario + "timeline: [{ at: 1ms, fault: %s }]".formatted(fault));

    assertThat(report.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(report.undecidedExpectations().get(0).what()).contains(fault);
    assertThat(simulate(scenario, at(0, fault)).verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(simulate(scenario, at(0, fault), at(5, fault)).verdict()).isEqualTo(Verdict.PASSED);
  }

  @Test
  void aRunThatOnlyAllowsOutcomesHasCheckedNothing() {
    String open = "expect: [{ invariant: acknowledged-writes, verdict: open }]";
    String violated = "expect: [{ invariant: acknowledged-writes, verdict: violated }]";

    assertThat(simulate(ORDERS).hasCheckedNothing()).isTrue();
    assertThat(simulate(LOSING + open).hasCheckedNothing()).isTrue();
    assertThat(simulate(LOSING + violated).hasCheckedNothing()).isFalse();
  }

  @Test
  void anAllowedLossIsNotBlamedForAnotherFailure() {
    String expect =
        """
        expect:
          - { invariant: acknowledged-writes, verdict: open }
          - { measure: leaderless-time, comparator: equal, value: 0s }
        """;

    Report report = simulate(LOSING + expect);

    assertThat(report.verdict()).isEqualTo(Verdict.FAILED);
    assertThat(report.violations()).isNotEmpty();
    assertThat(report.fatalViolations()).isEmpty();
  }

  @Test
  void aLossThatIsAllowedInOneStoreStillFailsTheRunInAnother() {
    String twoStores =
        LOSING
            .replace("count: 2 }]", "count: 2 }, { role: etcd }]")
            .replace(
                "workloads: [",
                "workloads: [{ name: config, target: consensus, open: { rate: 1/s }, mix: { write: 1 } }, ");
    String allowing = "expect: [{ invariant: acknowledged-writes, verdict: open, workload: %s }]";

    assertThat(simulate(twoStores + allowing.formatted("config")).verdict())
        .isEqualTo(Verdict.FAILED);
    assertThat(simulate(twoStores + allowing.formatted("w")).verdict()).isEqualTo(Verdict.PASSED);
  }

  @ParameterizedTest
  @CsvSource({"1000000, UNDECIDED", "2, PASSED"})
  void aSessionGuaranteeNeedsAReadThatCouldHaveBrokenIt(int keys, Verdict verdict) {
    String scenario =
        """
        name: sessions
        duration: 10s
        topology: { nodes: [{ role: etcd }] }
        workloads:
          - { name: w, target: consensus, closed: { sessions: 1, think: 100ms }, keys: { count: %d },
              mix: { write: 1, linearizable: 1 } }
        expect: [{ invariant: read-your-writes }]
        """
            .formatted(keys);

    assertThat(simulate(scenario).verdict()).isEqualTo(verdict);
  }

  private static Report until(int seconds, String scenario) {
    OptionalLong untilNanos = OptionalLong.of(seconds * SimTime.SECOND);
    return new Simulation()
        .run(new RunRequest(read(scenario), 1, List.of(), untilNanos), RunListener.NONE);
  }
}
