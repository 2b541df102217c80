package dev.skew.rehearse.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Criterion.Judgement;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.nemesis.FaultAuditEntry;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CriteriaIT {

  private static final String QUIET =
      """
      name: quiet
      duration: 30s
      topology:
        nodes:
          - { role: etcd, count: 3 }
          - { role: client, count: 1 }
      workloads:
        - name: config
          target: consensus
          open: { rate: 50/s, sessions: 5 }
          keys: { count: 20000 }
          mix: { linearizable: 50, write: 50 }
          start: 3s
          stop: 25s
      """;

  private static final String SKIPS_FSYNC =
      """
      consensus:
        unsafe: { fsyncSkipped: true }
      timeline:
        - { at: 10s, fault: chaos node crash --nodes all --kind power --duration 2s }
      expect:
        - { invariant: acknowledged-writes, verdict: open }
        - { invariant: linearizability, verdict: open }
        - { invariant: one-leader-per-term, verdict: open }
        - { invariant: log-matching, verdict: open }
        - { invariant: committed-agreement, verdict: open }
        - { invariant: commit-monotone, verdict: open }
        - { invariant: leader-completeness, verdict: open }
      """;

  private static final String DATABASE =
      """
      name: database
      duration: 50s
      topology:
        nodes:
          - { role: mysql, count: 3 }
          - { role: client, count: 1 }
      workloads:
        - name: orders
          target: replicas
          open: { rate: 50/s, sessions: 5 }
          mix: { one: 50, write: 50 }
      """;

  private static final String WRONG_CLOCK =
      """
      name: wrong-clock
      model: %d
      duration: 40s
      topology: { nodes: [{ role: store, count: 3 }, { role: client }] }
      store: { keyspaces: [{ name: posts, versioning: %s }] }
      workloads:
        - { name: posts, target: store, open: { rate: 10/s }, keys: { keyspace: posts, count: 5 }, mix: { write: 1 }, stop: 35s }
      timeline: [{ at: 10s, fault: chaos time jump --by +5m --nodes store-0 }]
      expect: [{ invariant: acknowledged-writes, verdict: open }]
      """;

  private static final NodeId NODE = new NodeId(0, "etcd-0");
  private static final FaultCommand PAUSE =
      FaultCommand.of(new NodeFault.Pause(), NodeSelector.ALL);

  @Test
  void auditTrailReportsMissingAndAlteredEvents() {
    AuditTrail trail = new AuditTrail();
    trail.onTrace(5, new FaultEvent.Injected("a", PAUSE, List.of(NODE)));
    trail.onTrace(9, new FaultEvent.Cleared("a", PAUSE, List.of(NODE)));
    FaultAuditEntry started =
        new FaultAuditEntry(
            5, FaultAuditEntry.Kind.INJECTED, "a", "chaos node pause --nodes all", List.of(NODE));
    FaultAuditEntry ended =
        new FaultAuditEntry(
            9, FaultAuditEntry.Kind.CLEARED, "a", "chaos node pause --nodes all", List.of(NODE));
    FaultAuditEntry later =
        new FaultAuditEntry(
            10, FaultAuditEntry.Kind.CLEARED, "a", "chaos node pause --nodes all", List.of(NODE));

    AuditTrail.Findings complete = trail.compare(List.of(started, ended), List.of("a"));
    AuditTrail.Findings otherTime = trail.compare(List.of(started, later), List.of());
    AuditTrail.Findings untraced = trail.compare(List.of(started, ended), List.of("command-0"));

    assertThat(complete).isEqualTo(new AuditTrail.Findings(1, 1, 0, 0, 0));
    assertThat(otherTime).isEqualTo(new AuditTrail.Findings(1, 1, 0, 1, 1));
    assertThat(untraced.missing()).isEqualTo(1);
    assertThat(Criteria.audit(complete).judgement()).isEqualTo(Judgement.MET);
    assertThat(Criteria.audit(otherTime).judgement()).isEqualTo(Judgement.NOT_MET);
  }

  @Test
  void runWithoutFaultsLosesNothingAndHasNothingToRecoverFrom() throws ScenarioException {
    Report report = run(QUIET, List.of());

    assertThat(report.criteria())
        .extracting(Criterion::name, Criterion::judgement)
        .containsExactly(
            tuple("no-data-loss", Judgement.MET),
            tuple("conflicts-resolved", Judgement.NOT_APPLICABLE),
            tuple("degradation-not-failure", Judgement.MET),
            tuple("automatic-recovery", Judgement.NOT_APPLICABLE),
            tuple("audit-trail", Judgement.NOT_APPLICABLE));
    assertThat(report.measures()).containsEntry("failed-time", 0.0);
  }

  @Test
  void losingAcknowledgedWritesFailsTheDataLossCriterion() throws ScenarioException {
    Report report = run(QUIET + SKIPS_FSYNC, List.of());

    Criterion loss = report.criteria().get(0);
    assertThat(loss.judgement()).isEqualTo(Judgement.NOT_MET);
    assertThat(loss.figures().get("lost"))
        .isEqualTo(
            Objects.requireNonNull(report.measures().get("acknowledged-writes-lost")).longValue());
    assertThat(judgement(report, "degradation-not-failure")).isEqualTo(Judgement.NOT_MET);
    assertThat(judgement(report, "automatic-recovery")).isEqualTo(Judgement.MET);
    assertThat(judgement(report, "audit-trail")).isEqualTo(Judgement.MET);
  }

  @ParameterizedTest
  @CsvSource({
    "6, last-write-wins, NOT_MET, NOT_APPLICABLE",
    "6, hlc, MET, MET",
    "5, last-write-wins, NOT_MET, MET"
  })
  void aClusterThatLosesWritesToAWrongClockHasNotRecovered(
      int model, String versioning, Judgement loss, Judgement recovery) throws ScenarioException {
    Report report = run(WRONG_CLOCK.formatted(model, versioning), List.of());

    assertThat(judgement(report, "no-data-loss")).isEqualTo(loss);
    assertThat(judgement(report, "automatic-recovery")).isEqualTo(recovery);
  }

  @Test
  void restartByAnOperatorEndsACrashInTheTraceToo() throws ScenarioException {
    Report report =
        run(
            QUIET,
            List.of(
                new TimedCommand(10 * SimTime.SECOND, "chaos node crash --nodes etcd-1"),
                new TimedCommand(15 * SimTime.SECOND, "chaos node restart --nodes etcd-1")));

    Criterion audit = report.criteria().get(4);
    assertThat(audit.judgement()).isEqualTo(Judgement.MET);
    assertThat(audit.figures()).containsEntry("faults", 2L).containsEntry("ended", 1L);
    assertThat(report.timeline())
        .anyMatch(line -> line.text().startsWith("ended: chaos node crash"));
  }

  @Test
  void noRecoveryUntilADeadPrimaryIsReplaced() throws ScenarioException {
    TimedCommand crash = new TimedCommand(10 * SimTime.SECOND, "chaos node crash --nodes mysql-0");
    TimedCommand promotion =
        new TimedCommand(30 * SimTime.SECOND, "chaos replication promote --node mysql-1 --force");

    Report unrepaired = run(DATABASE, List.of(crash));
    Report repaired = run(DATABASE, List.of(crash, promotion));

    assertThat(unrepaired.measures()).doesNotContainKey("recovery-time");
    assertThat(repaired.measures()).containsKey("recovery-time");
  }

  @Test
  void noRecoveryUntilAFormerPrimaryRejoins() throws ScenarioException {
    TimedCommand partition =
        new TimedCommand(
            10 * SimTime.SECOND, "chaos network partition --nodes mysql-0 --duration 10s");
    TimedCommand promotion =
        new TimedCommand(12 * SimTime.SECOND, "chaos replication promote --node mysql-1 --force");
    TimedCommand copy =
        new TimedCommand(
            25 * SimTime.SECOND,
            "chaos replication follow --nodes mysql-0 --source mysql-1 --force"
                + " && sleep 1 && chaos replication rebuild --nodes mysql-0");

    Report unrepaired = run(DATABASE, List.of(partition, promotion));
    Report repaired = run(DATABASE, List.of(partition, promotion, copy));

    assertThat(unrepaired.measures()).doesNotContainKey("recovery-time");
    assertThat(repaired.criteria().get(3).detail()).endsWith("but only after an operator action");
  }

  @Test
  void noRecoveryWhileReadsFail() throws ScenarioException {
    TimedCommand crash =
        new TimedCommand(10 * SimTime.SECOND, "chaos node crash --nodes role:etcd");
    String readers = QUIET.replace("linearizable: 50, write: 50", "linearizable: 100");

    assertThat(run(readers, List.of(crash)).measures()).doesNotContainKey("recovery-time");
  }

  @Test
  void recoveryIsNotAutomaticIfAnOperatorActedFirst() throws ScenarioException {
    TimedCommand crash =
        new TimedCommand(
            10 * SimTime.SECOND, "chaos node crash --nodes etcd-1,etcd-2 --duration 5s");
    String wait = "chaos client timeout --factor 2";

    Report early = run(QUIET, List.of(crash, new TimedCommand(12 * SimTime.SECOND, wait)));
    Report late = run(QUIET, List.of(crash, new TimedCommand(22 * SimTime.SECOND, wait)));

    assertThat(early.criteria().get(3).detail()).endsWith("but only after an operator action");
    assertThat(late.criteria().get(3).judgement()).isEqualTo(Judgement.MET);
  }

  private static Report run(String text, List<TimedCommand> commands) throws ScenarioException {
    return new Simulation()
        .run(
            new RunRequest(
                ScenarioReader.read("test.yaml", text), 7, commands, OptionalLong.empty()),
            RunListener.NONE);
  }

  private static Judgement judgement(Report report, String name) {
    return report.criteria().stream()
        .filter(criterion -> criterion.name().equals(name))
        .findFirst()
        .orElseThrow()
        .judgement();
  }
}
