package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.rehearse.monitor.ScrapedScenario;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Hosts and their processes are older than the run, until they start again. */
class HostAgeIT {

  private static final double AGE_SECONDS = (31 * 24 + 2) * 3_600;

  @Test
  void toolsAgreeOnTheAge() {
    try (HostSession session = new HostSession("")) {
      assertThat(session.run("ssh etcd-0 uptime")).contains("up 31 days,  2:00");
      assertThat(session.run("ssh etcd-0 top -bn1")).contains("up 31 days,  2:00");
      assertThat(session.run("ssh etcd-0 who -b")).contains("2026-10-01 07:00");
      assertThat(session.run("ssh etcd-0 systemctl status etcd"))
          .contains("since Thu 2026-10-01 07:00", "1 month 0 days ago");
      assertThat(session.run("ssh etcd-0 ps -o stime,etime -p 1")).contains("Oct01 31-02:00:30");
      assertThat(session.run("ssh etcd-0 journalctl -b")).doesNotContain(": starting");
      assertThat(session.type("ssh etcd-0 journalctl -b -1").text()).contains("No such boot");
    }
  }

  @Test
  void aRestartRenewsTheProcessAndARebootTheHost() {
    try (HostSession session = new HostSession("")) {
      session.run("ssh etcd-0 systemctl restart etcd", "ssh etcd-1 reboot", "sleep 1m");

      assertThat(session.run("ssh etcd-0 uptime")).contains("up 31 days");
      assertThat(session.run("ssh etcd-0 systemctl status etcd")).contains("since Sun 2026-11-01");
      assertThat(session.run("ssh etcd-0 journalctl")).containsOnlyOnce(": starting");
      assertThat(session.run("ssh etcd-1 uptime")).contains("up 0 min");
      assertThat(session.run("ssh etcd-1 journalctl -b -1")).contains("elected leader");
    }
  }

  @Test
  void aFrozenModelBootsWithTheRun() {
    try (HostSession session = new HostSession("model: 3")) {
      assertThat(session.run("ssh etcd-0 uptime")).contains("up 0 min");
      assertThat(session.run("ssh etcd-0 journalctl")).contains(": starting");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "history: 2d"})
  void metricsShowTheSameAgeWithAndWithoutHistory(String history) {
    ScrapedScenario run =
        ScrapedScenario.of(
            """
            name: ages
            duration: 2m
            %s
            topology: { nodes: [{ role: kubernetes }, { role: mysql }, { role: client }] }
            services: { graph: [{ name: web }] }
            kubernetes:
              objects:
                - { kind: Deployment, metadata: { name: web }, spec: { template: { spec: { containers: [{}] } } } }
            timeline: [{ at: 60s, fault: chaos node crash --nodes mysql-0 --duration 5s }]
            """
                .formatted(history));

    for (String age :
        new String[] {
          "min(time() - node_boot_time_seconds)",
          "max(time() - node_boot_time_seconds)",
          "max(time() - process_start_time_seconds)",
          "mysql_global_status_uptime"
        }) {
      assertThat(run.sum(age, 50)).as(age).isCloseTo(AGE_SECONDS + 50, within(20.0));
    }
    double podStart = run.sum("kube_pod_start_time", 50);
    assertThat(podStart).isGreaterThan(run.sum("max(node_boot_time_seconds)", 50));
    assertThat(run.sum("max(process_start_time_seconds)", 50)).isCloseTo(podStart, within(60.0));
    assertThat(run.sum("changes(node_boot_time_seconds[1h])", 50)).isZero();
    assertThat(run.sum("mysql_global_status_uptime", 110)).isLessThan(50);
  }
}
