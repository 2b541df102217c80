package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The read-only tools of a node, and those that work on its files. */
class DiagnosticToolsIT {

  @Test
  void eachFaultShowsInItsTools() {
    try (HostSession session =
        new HostSession(
            "",
            "host cpu-hog --nodes etcd-0",
            "host memory-leak --rate 1GiB/s --nodes etcd-1",
            "host fd-leak --rate 1000/s --nodes etcd-2",
            "host nic-errors --nodes etcd-2")) {
      assertThat(session.run("ssh etcd-0 top -bn1"))
          .containsPattern("0.0 id(?s:.*)COMMAND\n.* R 400.0 .* report-job");
      assertThat(session.run("ssh etcd-0 vmstat 1 2")).containsPattern("\n16  0 .* 100 ");
      assertThat(session.run("ssh etcd-0 pgrep -l report")).matches("\\d{5} report-job\n");
      assertThat(session.run("ssh etcd-1 dmesg -T"))
          .containsPattern(
              "^\\[Sun Nov  1 09:00:\\d\\d 2026] Out of memory: Killed process \\d{5}");
      assertThat(session.run("ssh etcd-1 journalctl -k -p err -o cat -g memory"))
          .startsWith("Out of memory");
      assertThat(session.run("ssh etcd-1 \"journalctl -k --since '1 s ago'\""))
          .isEqualTo("-- No entries --\n");
      assertThat(session.type("ssh etcd-2 lsof -c log-shipper").err())
          .containsPattern("has 2\\d{4} open files");
      assertThat(session.run("ssh etcd-2 ethtool eth0")).contains("Half");
      assertThat(session.run("ssh etcd-2 ethtool -r eth0", "ssh etcd-2 ethtool eth0"))
          .contains("Full");
    }
  }

  @Test
  void theJournalShowsThatTheTimeDaemonWasStopped() {
    try (HostSession session = new HostSession("clocks: { default: { ntp: { enabled: true } } }")) {
      session.run("ssh etcd-0 sudo systemctl stop ntp", "ssh etcd-0 sudo systemctl start ntp");

      assertThat(session.run("ssh etcd-0 journalctl -u chrony"))
          .contains("09:00:", "etcd-0 systemd[1]: Stopped ntp.service.");
      assertThat(session.run("ssh etcd-1 journalctl -u ntp")).doesNotContain("Stopped");
    }
  }

  @Test
  void restartingTheWriterFreesADeletedLogButNotItsFault() {
    try (HostSession session =
        new HostSession("", "host log-growth --rate 1GiB/s --nodes etcd-0")) {
      assertThat(session.run("ssh etcd-0 rm /var/log/audit-agent.log", "ssh etcd-0 lsof +L1"))
          .contains("audit-agent.log (deleted)");
      assertThat(session.run("ssh etcd-0 systemctl restart audit-agent", "ssh etcd-0 df"))
          .contains(" 5% /");
      assertThat(session.run("sleep 10", "ssh etcd-0 ls -lh /var/log"))
          .containsPattern("\\dG .* audit-agent.log");
    }
  }

  @Test
  void aGrowingLogKeepsTheDiskBusy() {
    try (HostSession session =
        new HostSession("", "host log-growth --rate 200MiB/s --nodes etcd-0")) {
      assertThat(session.run("ssh etcd-0 iostat -dxy 10 1")).containsPattern(" 4[12]\\.\\d\\d\n");
    }
  }

  @Test
  void ordinaryFilesCanBeCopiedMovedAndDeleted() {
    try (HostSession session = new HostSession("")) {
      assertThat(
              session.run(
                  "mkdir -p /tmp/a/b",
                  "cp /etc/hostname /tmp/a/b",
                  "mv /tmp/a /tmp/c",
                  "find /tmp"))
          .isEqualTo("/tmp\n/tmp/c\n/tmp/c/b\n/tmp/c/b/hostname\n");
      assertThat(session.run("stat -c %s /tmp/c/b/hostname")).isEqualTo("5\n");
      assertThat(session.type("mv /tmp/c /tmp/c/b").err()).contains("to a subdirectory of itself");
      assertThat(session.run("rm -r /tmp/c", "ls /tmp")).isEmpty();
    }
  }

  @Test
  void datesAreReadAndWrittenAsByCoreutils() {
    try (HostSession session = new HostSession("")) {
      assertThat(session.run("date -d '5 minutes ago' -Is"))
          .isEqualTo("2026-11-01T08:55:30+00:00\n");
      assertThat(session.run("date -d '2026-03-05 14:32 UTC +1 day' '+%a %-d %b %R.%3N'"))
          .isEqualTo("Fri 6 Mar 14:32.000\n");
      assertThat(session.run("date -d @86400 +%F")).isEqualTo("1970-01-02\n");
      assertThat(session.type("date -d 2026-02-30").err()).contains("invalid");
      assertThat(session.run("ssh etcd-0 date -s 10:00", "ssh etcd-0 date +%R"))
          .isEqualTo("10:00\n");
    }
  }
}
