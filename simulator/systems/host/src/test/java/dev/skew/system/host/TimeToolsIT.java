package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.rehearse.scenario.ScenarioException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands with which operators repair a clock. */
class TimeToolsIT {

  private static final String SKEW = "round(node_time_seconds - timestamp(node_time_seconds))";

  @ParameterizedTest
  @ValueSource(strings = {"daemon: ntpd", "daemon: chrony", "enabled: false"})
  void ntpdateWorksWhileTheDaemonIsStopped(String ntp) throws ScenarioException {
    try (TimeSession session = new TimeSession(ntp)) {
      session.ssh("sudo date -s '+30 seconds'");
      session.type("ssh mysql-0 sudo systemctl stop ntp");

      String answer = session.ssh("sudo ntpdate -b pool.ntp.org");
      session.run("sleep 20");

      assertThat(answer).containsPattern("step time server pool.ntp.org offset -(29\\.99|30\\.00)");
      assertThat(session.value(SKEW)).isZero();
      assertThat(session.type("ssh mysql-0 ntpq -p").err()).contains("Connection refused");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ntpd", "chrony"})
  void ntpstatReportsTheSourceUntilTheDaemonStops(String daemon) throws ScenarioException {
    try (TimeSession session = new TimeSession("daemon: " + daemon)) {
      assertThat(session.ssh("ntpstat"))
          .containsPattern("^synchronised to NTP server \\([\\d.]+\\) at stratum \\d\n")
          .containsPattern("within \\d{1,3} ms\n   polling server every \\d+ s\n$");

      session.ssh("sudo systemctl stop ntp");

      assertThat(session.type("ssh mysql-0 ntpstat").exitCode()).isEqualTo(2);
    }
  }

  @Test
  void inModelOneNtpdateFailsWhileTheDaemonIsStopped() throws ScenarioException {
    try (TimeSession session = new TimeSession(1, "daemon: ntpd")) {
      session.ssh("date -s '+30 seconds'; systemctl stop ntp");

      assertThat(session.type("ssh mysql-0 ntpdate -b pool.ntp.org").err())
          .contains("no server suitable");
      assertThat(session.skew()).isCloseTo(30, within(0.01));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ntpd", "chrony"})
  void sanityIsZeroUntilMakestepCorrectsTheClock(String daemon) throws ScenarioException {
    try (TimeSession session = new TimeSession("daemon: " + daemon)) {
      assertThat(session.value("min_over_time(node_ntp_sanity[10m])")).isEqualTo(1);
      session.ssh("sudo date -s '+30 seconds'");
      session.run("sleep 200");

      assertThat(session.value("node_ntp_sanity")).isZero();
      assertThat(session.ssh("chronyc sources")).containsPattern("\\[ \\+30\\.0s]");
      assertThat(session.ssh("sudo chronyc makestep")).isEqualTo("200 OK\n");
      session.run("sleep 20");

      assertThat(session.value(SKEW)).isZero();
      assertThat(session.value("node_ntp_sanity")).isEqualTo(1);
    }
  }

  @Test
  void aRestartRevivesNtpdAfterAPanic() throws ScenarioException {
    try (TimeSession session = new TimeSession("daemon: ntpd")) {
      session.ssh("date -s '+1 hour'; sleep 15m");
      assertThat(session.log()).contains("panic_stop");

      session.ssh("systemctl restart ntp; sleep 1m");

      assertThat(session.ssh("ntpq -p")).contains("*pool.ntp.org");
      assertThat(session.skew()).isCloseTo(0, within(0.005));
    }
  }

  @Test
  void theKernelFinishesTheSlewOfAStoppedNtpd() throws ScenarioException {
    try (TimeSession session = new TimeSession("daemon: ntpd")) {
      session.run("chaos time drift --rate +400ppm --nodes all", "sleep 12m");
      assertThat(session.value("node_timex_offset_seconds")).isLessThan(-0.05);

      session.ssh("systemctl stop ntp; sleep 5m");

      assertThat(session.value("node_timex_offset_seconds")).isZero();
    }
  }

  @Test
  void aWrongSourceIsReplacedInTheConfigurationFile() throws ScenarioException {
    try (TimeSession session = new TimeSession("daemon: chrony", TimeSession.ONE)) {
      session.run("chaos time source --name ntp-a --state wrong --error +30s");
      session.ssh("systemctl restart chronyd; sleep 1m");
      assertThat(session.skew()).isBetween(29.9, 30.1);

      session.ssh("sed -i s/ntp-a/ntp-b/ /etc/chrony/chrony.conf");
      assertThat(session.ssh("chronyc sources")).contains("ntp-a").doesNotContain("ntp-b");
      session.ssh("systemctl restart chronyd; sleep 1m");

      assertThat(session.skew()).isBetween(-0.1, 0.1);
      assertThat(session.ssh("timedatectl")).contains("System clock synchronized: yes");
      assertThat(
              session
                  .type("ssh mysql-0 'echo makestep 1 -1 | tee -a /etc/chrony/chrony.conf'")
                  .err())
          .contains("not supported");
    }
  }
}
