package dev.skew.rehearse.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.List;
import org.junit.jupiter.api.Test;

/** kubectl shows failures with the delays of Kubernetes, and kube-state-metrics agrees. */
class KubectlStateIT {

  private static SingleUserShell session(String... faults) {
    StringBuilder scenario =
        new StringBuilder(
            """
            name: kubernetes
            duration: 20m
            monitoring: { scrape_interval: 1s }
            topology: { nodes: [{ role: service, service: web, count: 2 }] }
            hosts: { default: { cores: 2, memory: 1GiB } }
            services: { graph: [{ name: web }] }
            timeline:
            """);
    List.of(faults).forEach(fault -> scenario.append(TestScenarios.entry(21, "chaos " + fault)));
    RunRequest request = RunRequest.of(TestScenarios.read(scenario.toString()), 1);
    return new SingleUserShell(request, 0, List.of(), RunListener.NONE);
  }

  /** The READY, STATUS and RESTARTS of web-0 at a given second, checked against its series. */
  private static String podAt(SingleUserShell session, int second) {
    session.type("sleep " + (second - session.run().nowNanos() / 1_000_000_000L));
    String[] row = session.type("kubectl get pod web-0 | tail -1").out().split("\\s+", -1);
    assertThat(value(session, "kube_pod_status_ready{pod=\"web-0\",condition=\"true\"}"))
        .isEqualTo(row[1].substring(0, 1));
    assertThat(value(session, "kube_pod_container_status_restarts_total{pod=\"web-0\"}"))
        .isEqualTo(row[3]);
    return String.join(" ", row[1], row[2], row[3]);
  }

  private static String value(SingleUserShell session, String selector) {
    return session.type("promql 'sum(" + selector + ")'").out().strip().replaceAll("(?s).*\\s", "");
  }

  private static String node(SingleUserShell session) {
    return session.type("kubectl describe node web-0").out();
  }

  @Test
  void aDeadNodeIsNoticedAfterTheGracePeriodAndItsPodIsEvictedLater() {
    try (SingleUserShell session = session("node crash --nodes web-0 --duration 7m")) {
      assertThat(podAt(session, 64)).isEqualTo("1/1 Running 0");
      assertThat(node(session)).containsPattern("Ready +True");

      assertThat(podAt(session, 67)).isEqualTo("0/1 Unknown 0");
      assertThat(node(session))
          .containsPattern("Ready +Unknown")
          .contains("unreachable:NoSchedule");
      assertThat(session.type("kubectl get deploy").out()).containsPattern("web +1/2");

      assertThat(podAt(session, 364)).isEqualTo("0/1 Unknown 0");
      assertThat(podAt(session, 367)).isEqualTo("0/1 Terminating 0");
      assertThat(podAt(session, 445)).isEqualTo("1/1 Running 0");
    }
  }

  @Test
  void aQuickRebootLeavesOnlyARestart() {
    try (SingleUserShell session = session("node crash --nodes web-0 --duration 20s")) {
      assertThat(podAt(session, 70)).isEqualTo("1/1 Running 1");
      assertThat(session.type("kubectl describe pod web-0").out())
          .containsPattern("Exit Code: +255");
      assertThat(value(session, "changes(kube_node_status_condition[2m])")).isEqualTo("0");
    }
  }

  @Test
  void aFrozenProcessIsReadyUntilThreeProbesHaveFailed() {
    try (SingleUserShell session = session("node pause --nodes web-0 --duration 40s")) {
      assertThat(podAt(session, 49)).isEqualTo("1/1 Running 0");
      assertThat(podAt(session, 52)).isEqualTo("0/1 Running 0");
      assertThat(podAt(session, 69)).isEqualTo("0/1 Running 0");
      assertThat(podAt(session, 72)).isEqualTo("1/1 Running 0");
    }
  }

  @Test
  void aPartitionIsInvisible() {
    try (SingleUserShell session = session("network partition --nodes web-0")) {
      assertThat(podAt(session, 120)).isEqualTo("1/1 Running 0");
    }
  }

  @Test
  void anOomKillBacksOffUntilThePodIsDeleted() {
    try (SingleUserShell session =
        session("host memory-leak --process server --rate 1GiB/s --nodes web-0 --duration 20s")) {
      assertThat(podAt(session, 27)).isEqualTo("0/1 CrashLoopBackOff 0");
      assertThat(podAt(session, 45)).isEqualTo("0/1 CrashLoopBackOff 1");
      assertThat(session.type("kubectl describe pod web-0").out()).contains("OOMKilled", "137");
      assertThat(session.type("kubectl logs web-0").out())
          .doesNotContain("Out of memory", "oom-kill");

      session.type("kubectl delete pod web-0");

      assertThat(podAt(session, 50)).isEqualTo("1/1 Running 0");
    }
  }

  @Test
  void memoryPressureOutlastsItsCauseByFiveMinutes() {
    try (SingleUserShell session =
        session("host memory-leak --rate 100MiB/s --limit 550MiB --nodes web-0 --duration 1m")) {
      podAt(session, 375);
      assertThat(node(session)).containsPattern("MemoryPressure +True").containsPattern("cpu: +2");

      podAt(session, 385);
      assertThat(node(session)).containsPattern("MemoryPressure +False");
    }
  }
}
