package dev.skew.rehearse.monitor;

import static dev.skew.rehearse.simulation.TestScenarios.read;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RulePack;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import org.junit.jupiter.api.Test;

class TelemetryMetersIT {

  /** Two members are partitioned twice, and find a leader again in between. */
  private static final String TWO_PARTITIONS =
      """
      name: twice-cut-off
      duration: 6m
      topology:
        nodes:
          - { role: etcd, count: 5 }
      consensus: { preVote: false } # so that their return deposes the leader
      timeline:
        - { at: 20s, for: 70s, fault: "chaos network partition --nodes etcd-0,etcd-1" }
        - { at: 200s, for: 70s, fault: "chaos network partition --nodes etcd-0,etcd-1" }
      expect:
      """;

  private static final String RULES =
      """
      groups:
        - name: own
          rules:
            - { alert: CutOff, expr: 'etcd_server_has_leader == 0' }
      """;

  @Test
  void alertsOfSeveralInstancesAreOneIncident() {
    assertThat(resultOf("{ alert: MemberWithoutLeader, comparator: equal, value: 2 }"))
        .isEqualTo(met("alert MemberWithoutLeader equal 2", "was 2"));
  }

  @Test
  void onlyAlertsThatBeginWithinTheSpanCount() {
    assertThat(resultOf("{ alert: MemberWithoutLeader, start: 180s }").detail()).isEqualTo("was 1");
    assertThat(resultOf("{ alert: MemberWithoutLeader, end: 30s }").met()).isFalse();
  }

  @Test
  void expectationCanRequireThatAnAlertDoesNotFire() {
    assertThat(resultOf("{ alert: ClockSkewHigh, comparator: equal, value: 0 }").met()).isTrue();
    assertThat(resultOf("{ alert: MemberWithoutLeader, comparator: equal, value: 0 }").met())
        .isFalse();
  }

  @Test
  void unknownAlertFailsWithASuggestion() {
    ExpectationResult result =
        resultOf("{ alert: MemberWithoutLaeder, comparator: equal, value: 0 }");

    assertThat(result.met()).isFalse();
    assertThat(result.detail())
        .isEqualTo("not tested: no rule defines this alert; did you mean MemberWithoutLeader?");
  }

  @Test
  void listenerRulesReplaceTheBuiltInOnes() throws BadFileException {
    RunRequest request = request("{ alert: CutOff }");
    Monitoring own =
        new Monitoring(request, RuleFile.read("own.yml", RULES, RuleFile.Dialect.DEFAULT).groups());

    assertThat(new Simulation().run(request, own).expectations().get(0).met()).isTrue();
    assertThat(new Simulation().run(request, RunListener.NONE).expectations().get(0).met())
        .isFalse();
  }

  @Test
  void alertExpectationsDoNotChangeTheTraceHash() {
    RunRequest request = request("{ alert: MemberWithoutLeader }");
    RunRequest other = request("{ measure: elections, comparator: at-least, value: 1 }");

    Report report = new Simulation().run(request, RunListener.NONE);

    assertThat(report)
        .isEqualTo(new Simulation().run(request, new Monitoring(request, RulePack.standard())));
    assertThat(report.traceHash())
        .isEqualTo(new Simulation().run(other, RunListener.NONE).traceHash());
  }

  @Test
  void everySeriesMustSatisfyTheCondition() {
    String hasLeader = "{ metric: etcd_server_has_leader, comparator: equal, value: 1, ";

    assertThat(resultOf(hasLeader + "end: 60s }"))
        .isEqualTo(
            new ExpectationResult(
                "etcd_server_has_leader equal 1 from 0 s to 60 s",
                false,
                "was 0",
                Report.Scope.EVERY_SEED));
    assertThat(resultOf(hasLeader + "start: 30s, end: 60s, edge: any }").met()).isFalse();
    assertThat(resultOf(hasLeader + "start: 30s, end: 180s, edge: any }").met()).isTrue();
    assertThat(resultOf(hasLeader + "start: 30s, end: 180s, continuous: true }").met()).isFalse();
  }

  @Test
  void queryWithoutDataIsNotTested() {
    assertThat(resultOf("{ metric: upp, comparator: not-equal, value: 0 }"))
        .isEqualTo(
            ExpectationResult.notTested(
                "upp not-equal 0",
                "upp matches no series (no simulated target exports this metric; did you mean up?)",
                Report.Scope.EVERY_SEED));
    assertThat(resultOf("{ metric: up / on (job) up, comparator: at-least, value: 0 }").detail())
        .startsWith("not tested: the query failed to evaluate: found duplicate series");
  }

  @Test
  void anyEdgeReportsTheDecidingValue() {
    String leads = "{ measure: leaders, comparator: equal, value: 0, edge: any, end: 100s }";

    assertThat(resultOf(leads).detail()).isEqualTo("was 0");
  }

  private static ExpectationResult resultOf(String expectation) {
    return new Simulation().run(request(expectation), RunListener.NONE).expectations().get(0);
  }

  private static RunRequest request(String expectation) {
    return RunRequest.of(read(TWO_PARTITIONS + "  - " + expectation + "\n"), 1);
  }

  private static ExpectationResult met(String description, String detail) {
    return new ExpectationResult(description, true, detail, Report.Scope.EVERY_SEED);
  }
}
