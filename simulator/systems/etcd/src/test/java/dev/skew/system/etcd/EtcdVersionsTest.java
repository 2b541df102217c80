package dev.skew.system.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Version-dependent behavior, member startup and the counting of failed calls. */
class EtcdVersionsTest {

  private static final String PARTITION =
      "timeline: [{ at: 20s, for: 30s, fault: chaos network partition --nodes follower }]\n";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3.5.17 | release: etcd-3.5 | 3.5.17 | true",
        "3.5.17 | checkQuorum: true | 3.5.17 | true",
        "3.6.4 | checkQuorum: true | 3.6.4 | true",
        "2.1.0 | checkQuorum: true | 3.5.17 | true",
        "2.1.0 | release: etcd-3.4 | 3.4.23 | false",
        "3.5.17 | preVote: false | 3.5.17 | false",
        "3.4.23 | checkQuorum: true | 3.4.23 | false",
        "3.4.30 | preVote: true | 3.4.30 | true",
      })
  void theVersionSelectsPreVoteAndIsShownEverywhere(
      String version, String setting, String shown, boolean keepsTerm) {
    try (EtcdShell shell = new EtcdShell(version, "consensus: { " + setting + " }\n" + PARTITION)) {
      String term = "etcdctl endpoint status --cluster -w json | jq .[].Status.raftTerm";
      String before = shell.type(term);

      assertThat(shell.type("sleep 75", term).equals(before)).isEqualTo(keepsTerm);
      assertThat(shell.type("etcdctl endpoint status")).contains(", " + shown + ", ");
      assertThat(shell.type("etcdctl version")).startsWith("etcdctl version: " + shown);
      assertThat(shell.value("count(etcd_server_version{server_version=\"" + shown + "\"})"))
          .isEqualTo(3);
    }
  }

  @Test
  void laterVersionsReportAlarmsAndDropOldNames() {
    try (EtcdShell shell = new EtcdShell("3.6.4", "consensus: { backend: { quota: 1MiB } }\n")) {
      shell.type("chaos etcd runaway-writer --duration 1s", "sleep 20");

      assertThat(shell.type("etcdctl endpoint health")).contains("Active Alarm(s): NOSPACE");
      assertThat(shell.type("etcdctl endpoint status -w table"))
          .contains("| PERCENTAGE NOT IN USE |", "alarm:NOSPACE");
      assertThat(shell.type("curl -s http://etcd-0:2379/health")).contains("ALARM NOSPACE");
      assertThat(shell.type("etcdctl snapshot status a.db")).contains("unknown command");
      assertThat(shell.value("count(etcd_debugging_server_alarms)")).isEqualTo(3);
      assertThat(shell.value("absent(etcd_debugging_mvcc_db_total_size_in_bytes)")).isEqualTo(1);
    }
  }

  @Test
  void putsWhoseDeadlinePassesWithoutAQuorumAreCountedAsUnknown() {
    try (EtcdShell shell = new EtcdShell("3.4.23", "")) {
      shell.type("chaos node crash --kind kill --nodes etcd-1,etcd-2", "sleep 150");

      assertThat(
              shell.type(
                  "promql 'sum by (grpc_code) (rate(grpc_server_handled_total{grpc_method=\"Put\"}[2m])) > 0'"))
          .containsOnlyOnce("grpc_code")
          .contains("Unknown");
    }
  }

  @Test
  void aRestartedMemberServesOnlyOnceItHasAQuorum() {
    try (EtcdShell shell = new EtcdShell("3.4.23", "")) {
      String read = "etcdctl --endpoints=etcd-0:2379 get key-0 --consistency=s";
      shell.type("chaos node crash --kind kill --nodes etcd-1,etcd-2 --duration 30s");
      assertThat(shell.type(read)).startsWith("key-0");

      assertThat(shell.type("chaos node restart --nodes etcd-0", "sleep 5", read))
          .contains("deadline exceeded");
      assertThat(shell.type("sleep 35", read)).startsWith("key-0");
    }
  }

  @Test
  void theTimeFromARestartToServingGrowsWithTheLinkDelay() {
    assertThat(millisToServe("20ms") - millisToServe("1us")).isBetween(100L, 300L);
  }

  private static long millisToServe(String delay) {
    Scenario scenario =
        TestScenarios.read(
            """
        name: restart
        duration: 15s
        topology: { nodes: [{ role: etcd, count: 3 }] }
        nodes: { profile: constant }
        timeline:
          - { at: 0s, fault: chaos network delay --latency %s --nodes all }
          - { at: 5s, fault: chaos node crash --kind kill --nodes follower, for: 5s }
        """
                .formatted(delay));
    long[] servingNanos = new long[1];
    new Simulation()
        .run(
            RunRequest.of(scenario, 1),
            new RunListener() {
              @Override
              public Optional<TraceListener> traceListener() {
                return Optional.of(
                    (atNanos, event) -> {
                      if (event.kind().equals("etcd-published")) {
                        servingNanos[0] = atNanos;
                      }
                    });
              }
            });
    return servingNanos[0] / SimTime.MILLISECOND - 10_000;
  }

  @Test
  void theToolsKeepTheirVersionWhileTheMemberIsStopped() {
    try (EtcdShell shell = new EtcdShell("2.1.0", "")) {
      shell.type("ssh etcd-0 sudo systemctl stop etcd", "sleep 5");

      assertThat(shell.type("ssh etcd-0 etcd --version")).contains("3.5.17");
    }
  }

  @ParameterizedTest
  @CsvSource({"5, 2", "6, 1"})
  void onlyFrozenModelsCountAPreVoteAsAnElection(int model, int elections) {
    Scenario scenario =
        TestScenarios.read(
            """
            name: first-election
            model: %d
            duration: 5s
            topology: { nodes: [{ role: etcd, count: 3, version: 3.5.17 }] }
            """
                .formatted(model));

    Report report = new Simulation().run(RunRequest.of(scenario, 1), RunListener.NONE);

    assertThat(TestScenarios.measured(report, "elections")).isEqualTo(elections);
  }
}
