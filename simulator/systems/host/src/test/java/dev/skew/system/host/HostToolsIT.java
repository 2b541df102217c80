package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.session.Bastion;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Finding and removing the cause of a host fault in the shell. */
class HostToolsIT {

  /** Types lines on the host ten seconds apart, from one minute after the fault. */
  private static List<String> session(String fault, String... lines) {
    Scenario scenario = TestScenarios.read(HostFaultsIT.scenario("", "1s host " + fault));
    List<String> answers = new ArrayList<>();
    try (Bastion bastion =
        new Bastion(
            RunRequest.of(scenario, 1),
            List.of(),
            AlertingConfig.of(List.of()),
            new RunListener() {})) {
      for (int i = 0; i < lines.length; i++) {
        bastion.type(
            "me",
            (61 + 10L * i) * SimTime.SECOND,
            "ssh etcd-0 " + lines[i],
            (action, number) -> true,
            answer -> answers.add(answer.text()));
      }
      bastion.advanceTo(179 * SimTime.SECOND);
    }
    return answers;
  }

  @Test
  void runawayProcessIsListedFirstUntilItIsKilled() {
    List<String> outputs =
        session(
            "cpu-hog",
            "ps aux --sort=-%cpu | head -n 2",
            "'kill $(pidof report-job)'",
            "ps aux",
            "kill 99999");

    assertThat(outputs.get(0)).containsPattern("\\d{5} +400 .* R .*/report-job");
    assertThat(outputs.get(2)).contains("etcd").doesNotContain("report-job");
    assertThat(outputs.get(3)).contains("No such process");
  }

  @Test
  void aDeletedLogKeepsItsSpaceUntilItsWriterStops() {
    List<String> outputs =
        session(
            "log-growth --rate 10GiB/s",
            "du -ah /var/log",
            "systemctl status etcd",
            "rm /var/log/audit-agent.log",
            "du -sh /var/log",
            "df -h",
            "systemctl stop audit-agent",
            "df -h");

    assertThat(outputs.get(0)).contains("91G\t/var/log/audit-agent.log\n");
    assertThat(outputs.get(1)).contains("activating (auto-restart) (Result: exit-code)");
    assertThat(outputs.get(3)).containsPattern("^[\\d.]+K\t");
    assertThat(outputs.get(4)).contains("100% /");
    assertThat(outputs.get(6)).contains(" 5% /");
  }

  @Test
  void truncatingALogFreesItsSpaceAndStoppingItsWriterDoesNot() {
    List<String> outputs =
        session(
            "log-growth --rate 10GiB/s",
            "systemctl stop audit-agent",
            "df",
            "truncate -s 0 /var/log/audit-agent.log",
            "df");

    assertThat(outputs.get(1)).contains("100% /");
    assertThat(outputs.get(3)).contains(" 5% /");
  }

  @Test
  void aHostWithFreeSpaceCanRunOutOfInodes() {
    List<String> outputs =
        session(
            "inode-leak --rate 200000/s",
            "df -h",
            "df -i",
            "du -sh --inodes /var/spool/mailer",
            "systemctl stop mailer",
            "rm /var/spool/mailer",
            "rm -rf /var/spool/mailer",
            "df -i");

    assertThat(outputs.get(0)).contains(" 5% /");
    assertThat(outputs.get(1)).contains("100% /");
    assertThat(outputs.get(2)).isEqualTo("6.2M\t/var/spool/mailer\n");
    assertThat(outputs.get(4)).contains("Is a directory");
    assertThat(outputs.get(6)).contains(" 2% /");
  }

  @Test
  void findDoesNotMiscountTheFilesOfASpool() {
    List<String> outputs =
        session(
            "inode-leak --rate 200000/s",
            "'find / -xdev -printf \"%h\\n\" | sort | uniq -c | sort -n | tail -3'",
            "'systemctl stop mailer; find /var/spool/mailer -type f -delete; df -i'");

    assertThat(outputs.get(0))
        .matches(
            "(?s)find: Skew does not list the \\d{7} files in /var/spool/mailer\n.*du --inodes\n");
    assertThat(outputs.get(1)).contains(" 2% /");
  }

  @Test
  void aLeakShowsInFreeAndPs() {
    List<String> outputs =
        session(
            "memory-leak --rate 1GiB/s --limit 12GiB",
            "free -h",
            "ps aux --sort=-%mem | head -n 2");

    assertThat(outputs.get(0)).containsPattern("Mem: +16Gi +13Gi");
    assertThat(outputs.get(1)).containsPattern("75.1 .*/metrics-agent");
  }

  @Test
  void unsupportedFormsAreReported() {
    assertThat(
            session("cpu-hog", "ps -L", "rm -rf /usr", "kill -HUP 800", "truncate -s 1 /var/log/x"))
        .hasSize(4)
        .allSatisfy(text -> assertThat(text).contains("supported"));
  }
}
