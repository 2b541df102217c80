package dev.skew.system.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.shell.ShellAnswer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules by which chronyd corrects a clock, as its tools, log and metrics show them. */
class ChronyIT {

  private static TimeSession chrony(String directives) throws ScenarioException {
    return new TimeSession("daemon: chrony", "chrony: {" + directives + "}");
  }

  @Test
  void aHealthyDaemonLeavesTheKernelLoopOff() throws ScenarioException {
    try (TimeSession session = chrony("")) {
      assertThat(session.skew()).isCloseTo(0, within(0.001));
      assertThat(session.value("node_timex_status")).isZero();
      assertThat(session.value("chrony_tracking_stratum")).isEqualTo(3);
      assertThat(session.value("chrony_sources_state_info{source_state=\"sync\"}")).isEqualTo(1);
      assertThat(session.ssh("chronyc tracking")).contains("0A000001 (pool.ntp.org)", "Normal");
      assertThat(session.ssh("chronyc -n sourcestats"))
          .containsPattern("10.0.0.1 +1[0-3] +\\d+ +\\d+ ");
    }
  }

  @Test
  void aLargeOffsetIsSlewedAtOneTwelfthUntilMakestep() throws ScenarioException {
    try (TimeSession session = chrony("")) {
      session.ssh("date -s '+1 hour'");
      assertThat(session.ssh("chronyc tracking")).contains("Not synchronised");
      session.ssh("chronyc makestep");
      assertThat(session.skew()).as("nothing is measured yet").isCloseTo(3600, within(0.01));

      session.run("sleep 5m");
      double before = session.skew();
      session.run("sleep 2m");

      assertThat(before - session.skew()).isCloseTo(10, within(0.01));
      assertThat(session.value("chrony_tracking_system_time_seconds"))
          .isCloseTo(-session.skew(), within(2.0));
      assertThat(session.value("node_timex_offset_seconds")).isZero();
      assertThat(session.value("node_timex_tick_seconds")).isEqualTo(0.009167);
      assertThat(session.value("node_timex_maxerror_seconds")).isEqualTo(16);
      assertThat(session.log())
          .contains("Forward time jump detected!", "System clock wrong by -3")
          .doesNotContain("was stepped by -3", "exiting");

      assertThat(session.ssh("chronyc makestep")).isEqualTo("200 OK\n");

      assertThat(session.skew()).isCloseTo(0, within(0.002));
      assertThat(session.log()).contains("System clock was stepped by -35");
    }
  }

  @Test
  void aRestartStepsOnlyAboveTheThreshold() throws ScenarioException {
    try (TimeSession session = chrony("makeStep: {threshold: 20s}, maxSlewRate: 1000ppm")) {
      session.ssh("date -s '+15 seconds'; systemctl restart chronyd; sleep 104");
      assertThat(session.skew()).isCloseTo(14.9, within(0.005));

      session.ssh("date -s '+15 seconds'; systemctl restart chronyd; sleep 10");
      assertThat(session.skew()).isCloseTo(0, within(0.005));
    }
  }

  @Test
  void withoutALimitEveryUpdateMayStep() throws ScenarioException {
    try (TimeSession session = chrony("makeStep: {limit: -1}")) {
      session.ssh("date -s '-5 minutes'; sleep 4m");

      assertThat(session.skew()).isCloseTo(0, within(0.005));
      assertThat(session.log()).contains("Backward time jump detected!", "was stepped by");
    }
  }

  @Test
  void maxchangeIgnoresOffsetsAndThenExits() throws ScenarioException {
    try (TimeSession session = chrony("maxChange: {offset: 100s, start: 1, ignore: 2}")) {
      session.ssh("date -s '+5 minutes'; sleep 8m");

      assertThat(session.log())
          .containsPattern(
              "(?s)(maximum of 100.000 seconds \\(ignored\\).*){2}\\(exiting\\).*chronyd exiting");
      assertThat(session.skew()).isCloseTo(300, within(0.01));
      assertThat(session.value("chrony_up")).isZero();
      assertThat(session.type("ssh mysql-0 chronyc tracking").out()).contains("506 Cannot talk");
      assertThat(session.type("ssh mysql-0 systemctl is-active chronyd").out()).contains("failed");
      assertThat(session.type("ssh mysql-0 systemctl reset-failed").err()).contains("start it");

      session.ssh("systemctl start chronyd; sleep 10");

      assertThat(session.skew()).isCloseTo(0, within(0.005));
    }
  }

  @Test
  void stoppingTheDaemonEndsItsSlew() throws ScenarioException {
    try (TimeSession session = chrony("")) {
      session.ssh("date -s '+5 minutes'; sleep 5m; systemctl stop chronyd");
      double before = session.skew();

      session.run("sleep 2m");

      assertThat(before).isLessThan(299);
      assertThat(session.skew()).isCloseTo(before, within(0.002));
    }
  }

  @ParameterizedTest
  @CsvSource({"3, -5", "4, 0"})
  void aStepByAnotherProgramEndsTheSlewFromModelFour(int model, double skew)
      throws ScenarioException {
    try (TimeSession session = new TimeSession(model, "daemon: chrony")) {
      session.ssh("date -s '+5 minutes'; sleep 5m; ntpdate -b pool.ntp.org; sleep 1m");

      assertThat(session.skew()).isCloseTo(skew, within(0.01));
    }
  }

  @ParameterizedTest
  @CsvSource({"3, '', 17", "4, '', 1", "4, iburst, 17"})
  void anAddedSourceNeedsIburstFromModelFour(int model, String option, int reach)
      throws ScenarioException {
    try (TimeSession session = new TimeSession(model, "daemon: chrony")) {
      session.ssh("chronyc add server ntp-b " + option + "; sleep 10");

      assertThat(session.ssh("chronyc sources")).containsPattern("ntp-b +2 +6 +" + reach + " ");
    }
  }

  @ParameterizedTest
  @CsvSource({"3, ^+ ntp-c", "4, ^- ntp-c"})
  void aFormerFalsetickerWaitsToBeCombinedFromModelFour(int model, String state)
      throws ScenarioException {
    try (TimeSession session = new TimeSession(model, "daemon: chrony, " + TimeSession.THREE)) {
      session.run("chaos time source --name ntp-c --state wrong --error +30s --duration 15m");
      session.run("sleep 35m");
      assertThat(session.ssh("chronyc sources")).contains(state);

      assertThat(session.ssh("sleep 35m; chronyc sources")).containsPattern("[+*] ntp-c");
    }
  }

  @ParameterizedTest
  @CsvSource({"3, no sources", "4, no selectable sources"})
  void deletingTheLastSourceIsLogged(int model, String reason) throws ScenarioException {
    try (TimeSession session = new TimeSession(model, "daemon: chrony")) {
      session.ssh("chronyc delete pool.ntp.org; sleep 5");

      assertThat(session.log()).contains("Can't synchronise: " + reason);
    }
  }

  @Test
  void activityCountsASourceInItsBurst() throws ScenarioException {
    try (TimeSession session = chrony("")) {
      session.ssh("chronyc add server ntp-b iburst; sleep 3");

      assertThat(session.ssh("chronyc -c activity")).isEqualTo("1,0,1,0,0\n");
      assertThat(session.ssh("sleep 10; chronyc -c activity")).isEqualTo("2,0,0,0,0\n");
    }
  }

  @Test
  void waitsyncKeepsTryingWhileTheDaemonIsStopped() throws ScenarioException {
    try (TimeSession session = chrony("")) {
      session.ssh("systemctl stop chronyd");

      ShellAnswer answer = session.type("ssh mysql-0 chronyc waitsync 2");

      assertThat(answer.out()).isEqualTo("506 Cannot talk to daemon\n".repeat(2));
      assertThat(answer.exitCode()).isEqualTo(1);
    }
  }

  @Test
  void theToolsAnswerInTheWordsOfChrony() throws ScenarioException {
    try (TimeSession session = chrony("")) {
      assertThat(session.ssh("chronyc sources -v"))
          .startsWith("\n  .-- Source mode")
          .hasLineCount(12);
      assertThat(session.ssh("chronyc add server pool.ntp.org")).isEqualTo("200 OK\n");
      assertThat(session.type("ssh mysql-0 chronyc add server 10.0.0.1").out())
          .isEqualTo("511 Source already present\n");
      assertThat(session.type("ssh mysql-0 chronyc delete").err()).contains("syntax for address");
      assertThat(session.type("ssh mysql-0 chronyd -q").err())
          .containsPattern("Another chronyd may already be running \\(pid=\\d+\\)");
    }
  }

  @Test
  void aDriftBeyondTheRangeOfNtpdIsCompensatedInTheTick() throws ScenarioException {
    try (TimeSession session = chrony("")) {
      session.run("chaos time drift --rate +50ms/min --nodes all", "sleep 30m");

      assertThat(session.skew()).isCloseTo(0, within(0.002));
      assertThat(session.value("chrony_tracking_frequency_ppms")).isCloseTo(833, within(2.0));
      assertThat(session.value("node_timex_tick_seconds")).isEqualTo(0.009992);
      assertThat(session.value("node_timex_frequency_adjustment_ratio"))
          .isCloseTo(1 - 33e-6, within(10e-6));
    }
  }

  @Test
  void withoutRtcsyncTheKernelIsNeverSynchronized() throws ScenarioException {
    try (TimeSession session = chrony("rtcSync: false")) {
      assertThat(session.value("node_timex_sync_status")).isZero();
      assertThat(session.value("node_timex_maxerror_seconds")).isLessThan(0.1);
    }
  }
}
