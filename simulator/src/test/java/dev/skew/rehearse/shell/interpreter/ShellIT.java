package dev.skew.rehearse.shell.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.system.etcd.server.MemberId;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The shell opens while one of three members is partitioned and one store's clock is ahead. */
class ShellIT {

  private static final String SCENARIO =
      """
      name: on-call
      start: 2026-11-01T09:00:00Z
      duration: 2m
      topology:
        nodes:
          - { role: etcd, count: 3, version: 3.4.23 }
          - { role: store, count: 3, version: v2.1.0 }
          - { role: mysql, count: 2 }
          - { role: client, count: 1 }
      workloads:
        - name: config
          target: consensus
          open: { rate: 5/s, sessions: 2 }
          keys: { count: 10 }
          mix: { write: 100 }
      timeline:
        - { at: 10s, fault: chaos network partition --nodes etcd-2 }
        - { at: 10s, nodes: store-1, fault: date -s '+5 minutes' }
      """;

  /** The commands of the two operator pages, with placeholders filled in. */
  private static final List<String> RUNBOOK_COMMANDS =
      List.of(
          "chaos network partition --duration 60s --nodes 40%",
          "chaos deploy --version mixed --ratio 50:50",
          "chaos node lie --probability 0.1 --duration 5m",
          "chaos time drift --rate +50ms/min --nodes 20%",
          "chaos throttle replication --latency 10s --replicas 1",
          "kubectl exec -it etcd-0 -- etcdctl endpoint status --cluster",
          "kubectl patch deployment api-server -p '{\"spec\":{\"replicas\":0}}'",
          "SELECT MAX(committed_index) FROM raft_log GROUP BY node_id;",
          "etcdctl endpoint status --cluster",
          "SHOW SLAVE STATUS\\G",
          "kubectl cordon store-1",
          "kubectl drain store-1 --force",
          "ssh store-1 ntpq -p",
          "ssh store-1 sudo systemctl restart ntp",
          "ssh store-1 sudo ntpdate -b pool.ntp.org",
          "ssh store-1 \"sudo date -s '+30 seconds'\"",
          "ssh store-1 tc qdisc add dev eth0 root netem delay 100ms 50ms",
          "ssh store-1 iptables -A INPUT -m statistic --mode random --probability 0.1 -j DROP",
          "ssh store-1 \"sudo date -s '+5 minutes' && sleep 1 && sudo ntpdate -b pool.ntp.org\"",
          "promql 'max by (instance) (node_ntp_offset_seconds * 1000)'",
          "POD=etcd-0; kubectl exec $POD -- kill -TERM 1");

  private SingleUserShell session;

  private static RunRequest request() throws ScenarioException {
    return RunRequest.of(ScenarioReader.read("on-call.yaml", SCENARIO), 7);
  }

  @BeforeEach
  void open() throws ScenarioException {
    session =
        new SingleUserShell(
            request(), 30 * SimTime.SECOND, RunbookPack.standard(), RunListener.NONE);
  }

  @AfterEach
  void close() {
    session.close();
  }

  private String type(String line) {
    return session.type(line).text();
  }

  private long now() {
    return session.run().nowNanos() / SimTime.SECOND;
  }

  private static String id(int member) {
    return MemberId.of(new NodeId(member, "etcd-" + member));
  }

  private int leader() {
    return type("etcdctl endpoint status --endpoints=http://etcd-0:2379 | grep true").isEmpty()
        ? 1
        : 0;
  }

  @Test
  void runbookCommandsWork() {
    // The two partitions leave etcd without a quorum.
    Map<String, String> failures =
        Map.of(
            "kubectl exec -it etcd-0 -- etcdctl endpoint status --cluster",
            "context deadline exceeded",
            "kubectl drain store-1 --force",
            "error when evicting");

    assertThat(RUNBOOK_COMMANDS)
        .allSatisfy(
            line -> {
              ShellAnswer answer = session.type(line);
              String failure = failures.get(line);
              assertThat(answer.exitCode()).as(answer.text()).isEqualTo(failure == null ? 0 : 1);
              if (failure != null) {
                assertThat(answer.text()).contains(failure);
              }
              assertThat(answer.text())
                  .doesNotContain("not found", "unknown", "usage", "expected one of", "support");
            });
  }

  @Test
  void isolatedMemberRespondsToTheBastionWithNoLeader() {
    List<String> lines = type("etcdctl endpoint status --cluster").lines().toList();

    assertThat(lines).hasSize(3);
    assertThat(lines.stream().filter(each -> each.endsWith("etcdserver: no leader")))
        .singleElement()
        .asString()
        .startsWith("http://etcd-2:2379, " + id(2) + ", 3.4.23, ");
  }

  @Test
  void requestAcrossThePartitionTimesOut() {
    ShellAnswer answer =
        session.type(
            "kubectl exec etcd-0 -- etcdctl endpoint status --cluster --command-timeout=2s");

    assertThat(answer.exitCode()).isEqualTo(1);
    assertThat(answer.out().lines()).hasSize(2);
    assertThat(answer.err())
        .endsWith(
            "Failed to get the status of endpoint http://etcd-2:2379 (context deadline"
                + " exceeded)\n");
    assertThat(now()).isEqualTo(32);
  }

  @Test
  void aMemberThatIsDownRefusesTheConnection() {
    session.type("chaos node crash --nodes etcd-1 --kind kill");

    assertThat(session.type("etcdctl endpoint status --cluster").err())
        .isEqualTo(
            """
            {"level":"warn","ts":"2026-11-01T09:00:35.000Z","caller":"clientv3/retry_interceptor.go:62","msg":"retrying of unary invoker failed","target":"passthrough:///http://etcd-1:2379","attempt":0,"error":"rpc error: code = DeadlineExceeded desc = latest balancer error: connection error: desc = \\"transport: Error while dialing dial tcp etcd-1:2379: connect: connection refused\\""}
            Failed to get the status of endpoint http://etcd-1:2379 (context deadline exceeded)
            """);
  }

  @Test
  void moveLeaderTransfersLeadership() {
    int from = leader();
    int to = 1 - from;

    assertThat(type("etcdctl move-leader " + id(to)))
        .isEqualTo("Leadership transferred from " + id(from) + " to " + id(to) + "\n");
    assertThat(leader()).isEqualTo(to);
  }

  @Test
  void moveLeaderErrorsMatchTheRealTool() {
    String follower = "--endpoints=http://etcd-" + (1 - leader()) + ":2379 ";

    assertThat(session.type("etcdctl " + follower + "move-leader " + id(0)))
        .isEqualTo(
            ShellAnswer.failure(
                128,
                "Error: no leader endpoint given at [" + follower.strip().substring(12) + "]"));
    assertThat(type("etcdctl move-leader deadbeefdeadbeef"))
        .endsWith("Error: etcdserver: bad leader transferee\n");
    assertThat(type("etcdctl move-leader zzz"))
        .isEqualTo("Error: strconv.ParseUint: parsing \"zzz\": invalid syntax\n");
  }

  @Test
  void ntpdateCorrectsTheClock() {
    assertThat(type("ssh store-1 date")).isEqualTo("Sun Nov  1 09:05:30 UTC 2026\n");

    assertThat(type("ssh store-1 sudo ntpdate -b pool.ntp.org"))
        .startsWith(" 1 Nov 09:00:30 ntpdate[")
        .contains("offset -300.0");

    assertThat(type("ssh store-1 date")).isEqualTo("Sun Nov  1 09:00:30 UTC 2026\n");
  }

  @Test
  void clockStepIsLoggedByTheMachineButNotThePod() {
    String lines = "SELECT node_id FROM events WHERE message LIKE 'Clock change detected%'";

    assertThat(type(lines)).contains("store-1").doesNotContain("store-0");
    assertThat(type("kubectl logs store-1")).contains("starting").doesNotContain("Clock change");
  }

  @Test
  void apiServerScalesToZeroAndBack() {
    type("kubectl scale deployment api-server --replicas=0");
    assertThat(type("kubectl get deploy | grep api-server")).contains("0/0");

    type("kubectl scale deployment/api-server --replicas=3");
    assertThat(type("kubectl rollout status deployment api-server"))
        .isEqualTo("deployment \"api-server\" successfully rolled out\n");
    assertThat(type("kubectl get deploy | grep api-server")).contains("3/3");
  }

  @Test
  void theThreadsOfAReplicaAreStoppedAndStarted() {
    type("ssh mysql-1 \"mysql -e 'STOP REPLICA SQL_THREAD'\"");
    type("sleep 1");
    assertThat(type("SHOW SLAVE STATUS\\G")).contains("Slave_SQL_Running: No");

    type("ssh mysql-1 \"mysql -e 'START SLAVE;'\"");
    type("sleep 1");
    assertThat(type("SHOW SLAVE STATUS\\G")).contains("Slave_SQL_Running: Yes");
    assertThat(type("mysql -e 'START REPLICA'")).contains("use -h NODE");
  }

  /** The scenario's partition isolates etcd-2 from everything but the bastion. */
  @Test
  void pingShowsThePartition() {
    long before = now();

    assertThat(type("ssh etcd-0 ping etcd-1")).contains("3 received, 0% packet loss");
    assertThat(type("ssh etcd-0 ping -c 2 etcd-2")).contains("0 received, 100% packet loss");
    assertThat(type("ping -c 1 etcd-2")).contains("(10.0.0.12): icmp_seq=1");

    assertThat(now() - before).isEqualTo(3);
  }

  @Test
  void processesServeHttp() {
    assertThat(type("curl http://etcd-0:2379/health")).isEqualTo("{\"health\":\"true\"}");
    assertThat(type("curl -s http://etcd-2:2379/health")).isEqualTo("{\"health\":\"false\"}\n");
    assertThat(type("curl -s etcd-0:2379/metrics | grep ^etcd_server_has_leader"))
        .isEqualTo("etcd_server_has_leader 1\n");
    assertThat(type("curl store-1:80")).contains("(7) Failed to connect to store-1 port 80");
    assertThat(type("curl https://example.org")).contains("(6) Could not resolve host");
    assertThat(type("ssh etcd-0 curl -m 2 etcd-2:2379/health"))
        .contains("timed out after 2000 milliseconds");
  }

  @Test
  void serverReportsOnlyItsOwnReplicaStatus() {
    assertThat(type("mysql -h mysql-1 -e 'SHOW REPLICA STATUS\\G'"))
        .contains("Source_Host: mysql-0");
    assertThat(type("ssh mysql-0 \"mysql -e 'SHOW SLAVE STATUS'\"")).isEmpty();
  }

  @Test
  void mysqlReportsConnectionErrors() {
    assertThat(type("mysql -h mysql-9 -e 'SHOW REPLICA STATUS'"))
        .startsWith("ERROR 2005 (HY000): Unknown MySQL server host 'mysql-9'");
    assertThat(type("mysql -h etcd-0 -e 'SHOW REPLICA STATUS'"))
        .startsWith("ERROR 2003 (HY000): Can't connect to MySQL server on 'etcd-0:3306' (111)");
    assertThat(type("ssh mysql-1 \"mysql -h localhost -e 'SHOW REPLICA STATUS'\""))
        .contains("Waiting for source to send event");
  }

  @Test
  void promqlNeedsNoCommandBeforeIt() {
    assertThat(type("sum(up{job=\"etcd\"})")).isEqualTo("{} => 3\n");
    assertThat(type("/ 2")).isEqualTo("{} => 1.5\n");
    assertThat(List.of("sum by (job) (", "sum(up) /", "1 - (")).allMatch(Shell::isUnfinished);
    assertThat(List.of("sum(up)", "etcd_server_has_leader == 0")).noneMatch(Shell::isUnfinished);
  }

  @Test
  void theManualOpensThePageOfAnAlert() {
    assertThat(type("man ClockSkewHigh")).isEqualTo(type("man clocks")).startsWith("Clock skew");
    assertThat(type("man operations")).doesNotContain("skew shell --scenario", "](", "```");
    assertThat(type("man ClockSkewHihg")).contains("did you mean ClockSkewHigh?");
  }

  @Test
  void unknownCommandGetsASuggestion() {
    assertThat(session.type("ectdctl member list"))
        .isEqualTo(ShellAnswer.failure(127, "ectdctl: command not found; did you mean etcdctl?"));
  }

  @Test
  void lineIsUnfinishedWhereBashOrMysqlWouldWait() {
    assertThat(List.of("sql 'SELECT", "date |", "date &&", "date \\", "SELECT 1", "WITH a AS ("))
        .allMatch(Shell::isUnfinished);
    assertThat(List.of("date", "SELECT 1;", "SHOW SLAVE STATUS\\G", "echo it\\'s", "show", ""))
        .noneMatch(Shell::isUnfinished);
  }

  @Test
  void onlyFaultInjectionRequiresATrainer() {
    assertThat(session.shell().type("chaos node pause --nodes store-0"))
        .isInstanceOfSatisfying(Turn.Act.class, act -> assertThat(act.isInjection()).isTrue());
    assertThat(
            List.of(
                "chaos writes freeze",
                "chaos replication promote --node mysql-1 --force",
                "kubectl delete pod store-0"))
        .allSatisfy(
            line ->
                assertThat(session.shell().type(line))
                    .isInstanceOfSatisfying(
                        Turn.Act.class, act -> assertThat(act.isInjection()).isFalse()));
  }

  @Test
  void pathologicalLinesAreBounded() {
    assertThat(type("export A='sh -c \"$A\"'; sh -c \"$A\"")).contains("nesting depth exceeded");
    assertThat(type("A=aaaa;" + "A=$A$A;".repeat(21))).contains("too long");
    assertThat(type("a;".repeat(2_000)).lines()).hasSize(2_000);
    assertThat(type("echo " + "a".repeat(2_000) + " | grep -E '(a+)+$b'")).isEmpty();
  }

  @Test
  void pipesFilter() {
    assertThat(type("etcdctl member list | grep -c 'etcd-[01]\\|none'")).isEqualTo("2\n");
    assertThat(type("etcdctl member list | sort -r -k 3 | head -n 1 | grep -o 'etcd-.,'"))
        .isEqualTo("etcd-2,\n");
    assertThat(type("etcdctl member list -w json | jq -r .members[0].name")).startsWith("etcd-");
    assertThat(type("etcdctl member list | cut -d, -f2-3 | sort -u | head -n 1"))
        .isEqualTo(" started, etcd-0\n");
    assertThat(type("etcdctl member list | awk -F, '/etcd-1/ {print $3, $NF}'"))
        .isEqualTo(" etcd-1  false\n");
    assertThat(type("etcdctl member list | awk '{print $2}' | sort -u")).isEqualTo("started,\n");
    assertThat(type("etcdctl move-leader zzz | grep x")).startsWith("Error");
    assertThat(type("etcdctl move-leader zzz 2>&1 | grep -v x")).isEmpty();
  }

  /** Each fails as the real tool would, without affecting the cluster or the real machine. */
  @Test
  void invalidCommandsFailWithoutAffectingTheRun() {
    Map<String, String> answers =
        Map.ofEntries(
            Map.entry("cat /etc/passwd", "No such file or directory"),
            Map.entry("ssh store-1 \"date -s '; reboot'\"", "unsupported date"),
            Map.entry("ssh 'store-1 --nodes store-2' date", "Could not resolve hostname"),
            Map.entry(
                "chaos node pause --nodes 'store-1; reboot'", "--nodes must be a node selector"),
            Map.entry("sql 'DROP TABLE events'", "only read-only statements"),
            Map.entry("echo \"open", "unterminated quote"),
            Map.entry("etcdctl member list --frob", "unknown flag: --frob"),
            Map.entry("kubectl get pods -o frob", "unable to match a printer"),
            Map.entry("kubectl logs etcd-0 --tail=x", "--tail must be a number of lines"),
            Map.entry(
                "kubectl scale deployment api-server --replicas=-1", "from 0 to 9999, got -1"),
            Map.entry("sleep 99999999999999999999", "sleep: invalid time interval"));

    assertThat(answers)
        .allSatisfy(
            (line, reason) -> {
              ShellAnswer answer = session.type(line);
              assertThat(answer.exitCode()).as(line).isNotZero();
              assertThat(answer.err()).as(line).contains(reason);
            });
    assertThat(session.run().commands()).isEmpty();
    assertThat(type("date; date").lines()).hasSize(2);
  }

  @Test
  void controlCharactersAndOverlongLinesAreRejected() {
    assertThat(session.type("date \u001b[A").exitCode()).isEqualTo(2);
    assertThat(type("x".repeat(70_000))).contains("limited to 65536 characters");
  }

  @Test
  void readOnlyCommandsKeepTheTraceHash() throws ScenarioException {
    List.of(
            "etcdctl endpoint status --cluster -w table; etcdctl endpoint health --cluster",
            "etcdctl get --prefix ''; etcdctl member list -w json",
            "kubectl get pods -o wide; kubectl get nodes; kubectl get deploy; kubectl logs etcd-0",
            "ssh store-1 'ntpq -p; chronyc tracking; chronyc sources; date; systemctl status ntp'",
            "promql up",
            "SHOW SLAVE STATUS\\G",
            "SELECT count(*) FROM events")
        .forEach(session::type);
    session.run().advanceTo(session.run().endNanos());

    assertThat(session.run().report().traceHash())
        .isEqualTo(new Simulation().run(request(), RunListener.NONE).traceHash());
  }
}
