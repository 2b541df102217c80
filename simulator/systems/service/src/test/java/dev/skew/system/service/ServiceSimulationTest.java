package dev.skew.system.service;

import static dev.skew.rehearse.simulation.TestScenarios.at;
import static dev.skew.rehearse.simulation.TestScenarios.measured;
import static dev.skew.rehearse.simulation.TestScenarios.simulate;
import static dev.skew.rehearse.simulation.TestScenarios.texts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.TimedCommand;
import org.junit.jupiter.api.Test;

/** End-to-end tests of services: users, instances, network, commands and measures. */
class ServiceSimulationTest {

  private static final String SHOP =
      """
      name: shop
      duration: 30s
      topology:
        nodes:
          - { role: service, service: web, count: 2 }
          - { role: service, service: db }
          - { role: client }
      services:
        graph:
          - { name: web }
          - { name: db, concurrency: 4, work: 10ms, stateful: true }
        edges:
          - { from: web, to: db, timeout: 200ms }
      workloads:
        - name: users
          target: services
          open: { rate: 50/s, sessions: 50 }
          mix: { read: 50, write: 50 }
      """;

  @Test
  void sameSeedGivesTheSameTrace() {
    Report first = run(7);
    Report second = run(7);

    assertThat(first.traceHash()).isEqualTo(second.traceHash());
    assertThat(run(8).traceHash()).isNotEqualTo(first.traceHash());
  }

  @Test
  void withoutFaultsEveryRequestSucceedsOnTheFirstAttempt() {
    Report report = run(1);

    assertThat(report.measures())
        .containsEntry("request-success", 1.0)
        .containsEntry("duplicate-effects", 0.0)
        .containsEntry("wasted-work", 0.0)
        .containsEntry("breaker-open-time", 0.0);
    assertThat(measured(report, "retry-amplification")).isBetween(0.99, 1.0);
    assertThat(measured(report, "goodput")).isBetween(45.0, 55.0);
  }

  @Test
  void usersDoNotWaitForAGatewayThatIsDown() {
    String longTimeout = SHOP + "    requests: { timeout: 10s, retries: 1, backoff: 10ms }\n";

    Report report = simulate(longTimeout, at(5, "chaos node crash --nodes web-0 --duration 20s"));

    assertThat(report.measures()).containsEntry("request-success", 1.0);
    assertThat(measured(report, "request-p99")).isLessThan(0.2);
  }

  @Test
  void diskStallBlocksWritesAndDelaysReads() {
    Report report = run(1, at(10, "chaos node disk --fault stall --nodes db-0 --duration 10s"));

    assertThat(measured(report, "write-availability")).isLessThan(0.75);
    assertThat(measured(report, "read-availability")).isLessThan(0.75);
  }

  @Test
  void diskFaultOnAStatelessServiceIsRejected() {
    Report report = run(1, at(10, "chaos node disk --fault full --nodes web-0"));

    assertThat(texts(report))
        .anyMatch(text -> text.contains("refused") && text.contains("web-0 has no disk"));
  }

  @Test
  void expectationOfAnUncheckedInvariantIsUndecided() {
    Report report = simulate(SHOP + "expect: [{ invariant: linearizability }]\n");

    assertThat(report.expectations())
        .singleElement()
        .satisfies(one -> assertThat(one.met()).isFalse())
        .satisfies(one -> assertThat(one.inconclusive()).isTrue());
  }

  @Test
  void measuresOfAbsentSystemsAreOmitted() {
    Report report = run(1);

    assertThat(report.measures())
        .containsKey("request-success")
        .doesNotContainKeys(
            "fork-length",
            "elections",
            "leader-changes",
            "leaders-at-once",
            "split-brain-time",
            "conflicts",
            "transactions-lost");
  }

  @Test
  void openBreakerBlocksCallsAndIsTimed() {
    Report report = run(1, at(10, "chaos service breaker --state open --duration 5s"));

    assertThat(report.measures()).containsEntry("breaker-open-time", 5.0);
    assertThat(measured(report, "request-success")).isBetween(0.78, 0.88);
  }

  @Test
  void admissionControlAdmitsAFractionOfUsers() {
    Report report = run(1, at(0, "chaos service admit --share 40%"));

    assertThat(measured(report, "request-success")).isBetween(0.2, 0.6);
  }

  @Test
  void expiredCommandsAreReverted() {
    Report report =
        run(
            1,
            at(5, "chaos service slow --service db --factor 3 --duration 5s"),
            at(6, "chaos service timeout --to 10ms --edge web:db --duration 4s"));

    assertThat(report.timeline())
        .extracting(Report.TimelineEntry::text)
        .contains("ended: chaos service timeout --to 10ms --edge web:db --duration 4s");
    assertThat(measured(report, "storm-time")).isBetween(5.0, 8.0);
  }

  @Test
  void callsWithoutATimeoutNeitherFailNorComplete() {
    String stuck = "chaos node pause --nodes db-0";
    Report limited = run(1, at(10, stuck));
    Report endless = run(1, at(5, "chaos service timeout --to 0s --force"), at(10, stuck));

    assertThat(measured(limited, "attempt-success")).isLessThan(0.2);
    assertThat(measured(endless, "attempt-success")).isEqualTo(1);
    assertThat(measured(endless, "request-success")).isLessThan(0.4);
  }

  @Test
  void mitigationDoesNotCountAsAFault() {
    Report report = run(1, at(10, "chaos service admit --share 10% --duration 15s"));

    assertThat(report.measures()).containsEntry("storm-time", 0.0);
  }

  @Test
  void unknownServiceIsRejectedWithASuggestion() {
    Report report = run(1, at(10, "chaos service slow --service bd --factor 3"));

    assertThat(report.timeline())
        .extracting(Report.TimelineEntry::text)
        .contains(
            "refused: chaos service slow --service bd --factor 3: unknown service \"bd\";"
                + " did you mean db?");
  }

  @Test
  void crashedInstanceFailsItsRequestsAndRestartsWithItsConfiguration() {
    Report report =
        run(
            1,
            at(5, "chaos service timeout --to 150ms"),
            at(10, "chaos node crash --nodes db-0 --duration 5s"));

    assertThat(measured(report, "request-success")).isBetween(0.7, 0.9);
    assertThat(measured(report, "storm-time")).isBetween(5.0, 10.0);
  }

  private static Report run(long seed, TimedCommand... commands) {
    return simulate(seed, SHOP, commands);
  }
}
