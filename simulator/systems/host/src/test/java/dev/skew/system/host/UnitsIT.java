package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Commands on a process do not reach its machine, or a cause outside the process. */
class UnitsIT {

  private static String state(HostSession session) {
    return session.type("ssh etcd-1 systemctl is-active etcd").text().strip();
  }

  @Test
  void noUnitCommandPowersAMachineOn() {
    try (HostSession session = new HostSession("", "node crash --nodes etcd-1")) {
      assertThat(session.type("chaos unit restart --nodes etcd-1").err())
          .contains("machine of etcd-1 is down");
      assertThat(session.type("chaos host reboot --nodes etcd-1").exitCode()).isOne();
      assertThat(state(session)).contains("Connection timed out");
    }
  }

  @Test
  void aRestartRevivesAKilledOrFrozenProcess() {
    for (String fault : List.of("node crash --kind kill", "node pause")) {
      try (HostSession session = new HostSession("", fault + " --nodes etcd-1")) {
        assertThat(
                session.run(
                    "ssh etcd-1 systemctl restart etcd", "ssh etcd-1 ps -C etcd -o pid=,s="))
            .containsPattern("\\d+ S");
        assertThat(session.cleared()).hasSize(1);
      }
    }
  }

  @Test
  void aStoppedUnitStaysStoppedWhenAFaultEnds() {
    try (HostSession session =
        new HostSession("", "node crash --kind kill --nodes etcd-1 --duration 1m")) {
      session.run("ssh etcd-1 systemctl stop etcd", "sleep 2m");
      assertThat(state(session)).isNotEqualTo("active");
      assertThat(session.type("nc -zv etcd-1 2379").err()).contains("Connection refused");
      session.run("ssh etcd-1 systemctl start etcd", "nc -z etcd-1 2379");
      assertThat(state(session)).isEqualTo("active");
    }
  }

  @Test
  void theUnitRestartsAServerAfterSigkillButNotAfterSigterm() {
    try (HostSession session = new HostSession("")) {
      session.run("ssh etcd-1 pkill -9 etcd", "sleep 15");
      assertThat(session.run("ssh etcd-1 systemctl show etcd -p NRestarts"))
          .isEqualTo("NRestarts=1\n");
      session.run("ssh etcd-1 'kill $(pidof etcd)'", "sleep 30");
      assertThat(state(session)).isEqualTo("inactive");
    }
  }

  @Test
  void aSlowDiskSurvivesARestartAndAReboot() {
    try (HostSession session =
        new HostSession("", "node disk --fault slow --latency 200ms --nodes etcd-1")) {
      session.run("ssh etcd-1 systemctl restart etcd", "ssh etcd-1 reboot");
      assertThat(state(session)).contains("Connection timed out");
      assertThat(session.run("sleep 1m", "ssh etcd-1 uptime")).contains("up 0 min");
      assertThat(session.run("ssh etcd-1 iostat -dxy 10 1")).containsPattern(" 20\\d\\.\\d\\d ");
    }
  }

  @Test
  void aFullDiskHasAFileThatCanBeDeleted() {
    try (HostSession session = new HostSession("", "node disk --fault full --nodes etcd-1")) {
      assertThat(session.run("ssh etcd-1 find / -type f -size +1G"))
          .isEqualTo("/var/lib/etcd/backup.tar\n");
      assertThat(session.run("ssh etcd-1 rm /var/lib/etcd/backup.tar", "ssh etcd-1 df"))
          .contains(" 5% /");
      assertThat(session.cleared()).hasSize(1);
    }
  }
}
