package dev.skew.system.host;

import static dev.skew.system.host.TimeSession.ONE;
import static dev.skew.system.host.TimeSession.THREE;
import static dev.skew.system.host.TimeSession.TWO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Wrong and unreachable NTP servers, under both daemons. */
class TimeSourcesIT {

  private static final String WRONG = "chaos time source --name ntp-a --state wrong --error ";
  private static final String SILENT = "chaos time source --name ntp-a --state unreachable";
  private static final String WORST_SKEW =
      "max_over_time(abs(node_time_seconds - timestamp(node_time_seconds))[20m:15s])";

  @ParameterizedTest
  @CsvSource({"ntpd,+30s", "ntpd,-400ms", "chrony,+30s", "chrony,-400ms"})
  void threeSourcesOutvoteAWrongOne(String daemon, String error) throws ScenarioException {
    String servers = THREE.replace("ntp-a", "ntp-a, stratum: 1");
    try (TimeSession session = new TimeSession("daemon: " + daemon, servers)) {
      assertThat(session.ssh("ntpq -p")).contains("*ntp-a");

      session.run(WRONG + error, "sleep 20m");

      assertThat(session.value(WORST_SKEW)).isLessThan(0.005);
      assertThat(session.ssh("ntpq -p")).contains("xntp-a").containsPattern("\\*ntp-[bc]");
      assertThat(session.ssh("chronyc sources")).contains("^x ntp-a");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ntpd", "chrony"})
  void twoSourcesHaveNoMajorityUntilAThirdIsAdded(String daemon) throws ScenarioException {
    try (TimeSession session = new TimeSession("daemon: " + daemon, TWO)) {
      session.run(WRONG + "+30s", "sleep 15m");

      assertThat(session.ssh("ntpq -p")).contains("xntp-a", "xntp-b");
      assertThat(session.ssh("chronyc tracking")).contains("Not synchronised");
      session.ssh("systemctl restart ntp; sleep 2m");
      assertThat(session.value(WORST_SKEW)).isLessThan(0.005);

      session.run("chaos time add-source --name ntp-c", "sleep 2m");

      assertThat(session.ssh("ntpq -p")).contains("xntp-a").containsPattern("\\*ntp-[bc]");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ntpd", "chrony"})
  void oneSourceIsFollowedUntilItIsReplaced(String daemon) throws ScenarioException {
    try (TimeSession session = new TimeSession("daemon: " + daemon, ONE)) {
      session.run(WRONG + "+30s", "sleep 25m");

      assertThat(session.skew()).isCloseTo(30, within(0.01));
      assertThat(session.value("node_timex_sync_status * node_ntp_sanity")).isEqualTo(1);

      session.run("chaos time remove-source --name ntp-a", "sleep 2m");
      assertThat(session.ssh("ntpq -p")).hasLineCount(2);
      session.run("chaos time add-source --name ntp-b", "sleep 15m");

      assertThat(session.skew()).isCloseTo(0, within(0.01));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ntpd", "chrony"})
  void unreachableSourceIsDeselectedAndRecovers(String daemon) throws ScenarioException {
    try (TimeSession session = new TimeSession("daemon: " + daemon, TWO)) {
      session.run(SILENT + " --duration 30m", "sleep 29m");

      assertThat(session.ssh("chronyc sources"))
          .containsPattern("ntp-a +2 +6 +0 ")
          .contains("^* ntp-b");
      assertThat(session.value("node_scrape_collector_success{collector=\"ntp\"}")).isZero();
      assertThat(session.type("ssh mysql-0 ntpdate -b ntp-a").err()).contains("no server suitable");

      session.run("sleep 12m");

      assertThat(session.ssh("chronyc sources")).containsPattern("ntp-a +2 +6 +377 ");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ntpd", "chrony"})
  void aRestartUndoesOnlyTemporaryChanges(String daemon) throws ScenarioException {
    try (TimeSession session = new TimeSession("daemon: " + daemon, THREE)) {
      session.run("chaos time remove-source --name ntp-a");
      session.ssh("chronyc delete 10.0.0.2 && chronyc add server ntp-d iburst");
      assertThat(session.ssh("sleep 30; ntpq -p")).contains("ntp-c", "ntp-d").hasLineCount(4);

      session.ssh("systemctl restart chronyd");

      assertThat(session.ssh("sleep 30; ntpq -p")).contains("ntp-b", "ntp-c", "*").hasLineCount(4);
    }
  }

  @Test
  void ntpdateUsesTheNamedServerAndARestartTheMajority() throws ScenarioException {
    try (TimeSession session = new TimeSession(THREE)) {
      session.run(WRONG + "+30s");

      assertThat(session.ssh("ntpdate -q ntp-a")).containsPattern("offset \\+(29\\.99|30\\.00)");
      assertThat(session.skew()).isCloseTo(0, within(0.005));
      session.ssh("ntpdate -b ntp-a");
      assertThat(session.skew()).isCloseTo(30, within(0.005));
      session.ssh("systemctl restart ntp");
      assertThat(session.skew()).isCloseTo(0, within(0.005));
    }
  }

  @Test
  void invalidCommandsAreRejected() throws ScenarioException {
    try (TimeSession session = new TimeSession(TWO)) {
      assertThat(session.type(SILENT.replace("ntp-a", "other")).err())
          .contains("unknown time source", "ntp-a, ntp-b");
      assertThat(session.type("chaos time source --name ntp-a --state wrong").err())
          .contains("requires an error");
      assertThat(session.type("chaos time remove-source --name ntp-c").err())
          .contains("none of the selected nodes uses");
      assertThat(session.type("chaos time add-source --name ntp-b").err()).contains("already use");
      assertThat(session.type("chaos time makestep --nodes all").err()).contains("runs ntpd");
      assertThat(session.type("ssh mysql-0 chronyc delete ntp-c").out())
          .contains("503 No such source");
      assertThat(session.type("ssh mysql-0 chronyc burst 4/4").err()).contains("not supported");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "timeline: [{ at: 1s, fault: " + SILENT + " }] | unknown time source \"ntp-a\"",
        "clocks: { default: { ntp: { chrony: { rtcSync: false } } } } | add daemon: chrony"
      })
  void invalidScenariosAreRejected(String line, String message) {
    String text = "name: s\nduration: 1m\ntopology: { nodes: [{ role: mysql }] }\n" + line;

    assertThatThrownBy(() -> ScenarioReader.read("s.yaml", text)).hasMessageContaining(message);
  }
}
