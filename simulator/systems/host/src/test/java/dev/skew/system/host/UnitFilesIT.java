package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UnitFilesIT {
  private static String on(HostSession shell, String line) {
    return shell.type("ssh etcd-1 '" + line + "'").text();
  }

  private static void reboot(HostSession shell) {
    shell.run("ssh etcd-1 sudo reboot", "sleep 50");
  }

  @Test
  void aDisabledUnitRunsUntilTheNextBoot() {
    try (HostSession shell =
        new HostSession(
            "clocks: { default: { ntp: { enabled: true } } }",
            "host cpu-hog --process hog --nodes etcd-1")) {
      assertThat(on(shell, "systemctl disable etcd ntp hog")).contains("Removed \"/etc/systemd");
      assertThat(on(shell, "systemctl is-enabled etcd || systemctl is-active etcd ntp hog"))
          .isEqualTo("disabled\n" + "active\n".repeat(3));

      reboot(shell);
      assertThat(on(shell, "systemctl is-active etcd ntp hog")).isEqualTo("inactive\n".repeat(3));
      assertThat(on(shell, "systemctl enable --now etcd ntp; systemctl is-active etcd ntp"))
          .endsWith(".service.\nactive\nactive\n");

      reboot(shell);
      assertThat(on(shell, "systemctl is-active etcd")).isEqualTo("active\n");
    }
  }

  @Test
  void aStoppedProcessCanStillBeDisabled() {
    try (HostSession shell = new HostSession("", "host cpu-hog --process hog --nodes etcd-1")) {
      assertThat(shell.run("ssh etcd-1 'systemctl stop hog && systemctl disable hog'")).isEmpty();
      assertThat(on(shell, "systemctl list-unit-files")).containsPattern("hog.service +disabled");
    }
  }

  @Test
  void aMaskedUnitDoesNotStart() {
    try (HostSession shell = new HostSession("")) {
      assertThat(on(shell, "systemctl mask etcd; pkill -9 etcd; sleep 15; systemctl status etcd"))
          .contains("→ /dev/null", "Loaded: masked", "Active: inactive");
      assertThat(on(shell, "systemctl start etcd")).contains("Unit etcd.service is masked.");
      assertThat(shell.type("kubectl delete pod etcd-1").err()).contains("masked");
      assertThat(
              on(shell, "systemctl unmask etcd; systemctl start etcd; systemctl is-enabled etcd"))
          .endsWith("\nenabled\n");
    }
  }

  @Test
  void resetFailedMakesAFailedUnitInactive() {
    try (HostSession shell = new HostSession("", "node crash --kind kill --nodes etcd-1")) {
      assertThat(
              on(
                  shell,
                  "systemctl is-active etcd; systemctl reset-failed; systemctl is-active etcd"))
          .isEqualTo("failed\ninactive\n");
    }
  }

  @Test
  void aKernelLimitLastsUntilTheNextBoot() {
    try (HostSession shell = new HostSession("")) {
      assertThat(on(shell, "sysctl -w net.nf_conntrack_max=500000; sysctl -a"))
          .contains("filter.nf_conntrack_max = 500000");

      reboot(shell);
      assertThat(on(shell, "sysctl -a")).contains("nf_conntrack_max = 262144");
    }
  }
}
