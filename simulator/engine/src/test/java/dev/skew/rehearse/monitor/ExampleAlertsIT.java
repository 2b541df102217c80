package dev.skew.rehearse.monitor;

import static dev.skew.rehearse.simulation.TestScenarios.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.promql.Mode;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks how the example rules and the upstream rules of etcd and the exporters react to faults;
 * {@code rules/tests/findings.yml} checks the same on fixed series. The faults persist, so an alert
 * that is not pending will never fire.
 */
class ExampleAlertsIT {

  /** The maximum delay from scrape and evaluation phases, at 15 s each. */
  private static final double PHASES_SECONDS = 30;

  private static final int ONSET_SECONDS = 60;

  private static final String GROUP =
      """
      name: group
      duration: %s
      topology:
        nodes:
          - { role: etcd, count: 5 }
      timeline:
      """;

  private static final String NTP_OFF = "chaos time ntp --state off --nodes etcd-1";

  private static final String SERVERS =
      """
      name: servers
      duration: %s
      topology:
        nodes:
          - { role: mysql, count: 3 }
          - { role: client }
      workloads:
        - name: orders
          target: replicas
          open: { rate: 5/s, sessions: 5 }
          mix: { write: 100 }
      timeline:
      """;

  private static final String CONFLICTS =
      """
      name: conflicts
      duration: 330s
      topology:
        nodes:
          - { role: store, count: 5 }
          - { role: client }
      store:
        keyspaces:
          - { name: carts, versioning: vector-clock, merge: newest }
      workloads:
        - name: carts
          target: store
          open: { rate: 220/s, sessions: 50 }
          keys: { keyspace: carts, count: 50 }
          mix: { write: 100 }
      """;

  /** Parts of the example rules, to show that the symptoms they miss are present. */
  private static final String CONTROLS =
      """
      groups:
      - name: controls
        rules:
        - alert: PeersFail
          expr: rate(etcd_network_peer_sent_failures_total[2m]) > 0.01
        - alert: ConflictsOfAll
          expr: sum(rate(conflicts_total[5m])) > 200
      """;

  /**
   * etcd counts send failures only once the kernel's buffer is full, minutes later, and {@code A or
   * B} drops them where A has the same labels, as with real series.
   */
  @Test
  void partitionedMemberStaysUpAndOnlyTheNoLeaderAlertFires() {
    String partition = entry(ONSET_SECONDS, "chaos network partition --nodes etcd-3,etcd-4");

    AlertTimes times = run(GROUP.formatted("10m") + partition);

    times.assertFires("etcdNoLeader", 60);
    times.assertNeverPending("SplitBrainDetected", "etcdInsufficientMembers", "etcdMembersDown");
    assertThat(times.firing.get("PeersFail")).isGreaterThan(300);
  }

  /** The mixin sums over instances, and the region label splits that sum. */
  @Test
  void losingTheOnlyMemberOfARegionFiresInsufficientMembers() {
    String spread =
        GROUP
            .formatted("6m")
            .replace("topology:", "topology:\n  regions: [east, west, north]")
            .replace("count: 5", "count: 5, regions: [east, east, west, west, north]");

    AlertTimes times =
        run(
            spread
                + entry(
                    ONSET_SECONDS, "chaos node crash --kind kill --nodes etcd-4 --duration 10m"));

    times.assertFires("etcdInsufficientMembers", 180);
  }

  /**
   * The example rule reads a metric that only Skew exports, so it never fires with real exporters.
   */
  @Test
  void configuredDelayIsNotLagForTheRuleThatSubtractsIt() {
    String delay =
        entry(ONSET_SECONDS, "chaos throttle replication --latency 600s --replicas mysql-2");

    AlertTimes times = run(SERVERS.formatted("15m") + delay);

    times.assertFires("ReplicationLagHigh", 300);
    times.assertNeverPending("MySQLReplicationLag", "MySQLReplicationNotRunning");
  }

  @Test
  void mixinIgnoresTenSecondsOfLag() {
    String slow =
        entry(ONSET_SECONDS, "chaos throttle replication --latency 10s --replicas mysql-2");

    AlertTimes times = run(SERVERS.formatted("7m") + slow);

    times.assertFires("ReplicationLagHigh", 300);
    times.assertNeverPending("MySQLReplicationLag");
  }

  /** A replica resumes after a ten-minute stop, and is slower than its primary. */
  @Test
  void tenMinutesOfLagAreDetectedInOneMinute() {
    int restart = ONSET_SECONDS + 600;
    String backlog =
        entry(ONSET_SECONDS, "chaos replication stop --thread sql --nodes mysql-2")
            + entry(restart, "chaos node disk --fault slow --latency 1s --nodes mysql-2")
            + entry(restart, "chaos replication start --thread sql --nodes mysql-2");

    AlertTimes times = run(SERVERS.formatted("14m") + backlog);

    times.assertFires("MySQLReplicationNotRunning", 120);
    times.assertFires("MySQLReplicationLag", 600 + 60);
  }

  @Test
  @Tag("soak")
  void perNodeConflictRateMissesAHighTotal() {
    AlertTimes times = run(CONFLICTS);

    assertThat(times.firing).containsKey("ConflictsOfAll");
    times.assertNeverPending("ConflictRateHigh");
  }

  @Test
  void driftWithoutNtpIsDetectedLate() {
    String drift =
        entry(ONSET_SECONDS, NTP_OFF)
            + entry(ONSET_SECONDS, "chaos time drift --rate +50ms/min --nodes etcd-1");

    AlertTimes times = run(GROUP.formatted("45m") + drift);

    times.assertFires("ClockSkewHigh", 540);
    times.assertNeverPending("NodeClockSkewDetected", "NodeClockNotSynchronising");
  }

  /**
   * ntpd slews part of the drift and repeatedly steps the rest, before any alert's {@code for}
   * elapses.
   */
  @Test
  void ntpHidesDriftFromEveryAlert() {
    String drift = entry(ONSET_SECONDS, "chaos time drift --rate +50ms/min --nodes etcd-1");

    AlertTimes times = run(GROUP.formatted("45m") + drift);

    assertThat(times.firing).isEmpty();
    assertThat(times.pending).containsKeys("ClockSkewHigh", "NodeClockSkewDetected");
  }

  @Test
  void clockStepIsDetectedAfterFiveMinutes() {
    String step = entry(ONSET_SECONDS, "chaos time jump --by +5m --nodes etcd-1");

    AlertTimes times = run(GROUP.formatted("12m") + step);

    times.assertFires("ClockSkewHigh", 300);
    assertThat(times.firing).containsOnlyKeys("ClockSkewHigh");
  }

  /** Setting a clock resets the kernel's error estimate. */
  @Test
  void steppedClockWithoutNtpIsImmediatelyUnsynchronized() {
    String step =
        entry(ONSET_SECONDS, NTP_OFF)
            + entry(ONSET_SECONDS, "chaos time jump --by +5m --nodes etcd-1");

    AlertTimes times = run(GROUP.formatted("12m") + step);

    times.assertFires("ClockSkewHigh", 300);
    times.assertFires("NodeClockNotSynchronising", 600);
  }

  /** The seconds from the onset until each alert was first pending and first fired. */
  private record AlertTimes(Map<String, Double> pending, Map<String, Double> firing) {

    void assertFires(String alert, double afterSeconds) {
      assertThat(firing).containsKey(alert);
      assertThat(firing.get(alert))
          .as(alert)
          .isCloseTo(afterSeconds + PHASES_SECONDS / 2, Offset.offset(PHASES_SECONDS / 2));
    }

    void assertNeverPending(String... alerts) {
      assertThat(pending).doesNotContainKeys(alerts);
    }
  }

  private static AlertTimes run(String scenario) {
    RunRequest request = RunRequest.of(TestScenarios.read(scenario), 1);
    Monitoring monitoring = new Monitoring(request, rules());
    Report report = new Simulation().run(request, monitoring);
    AlertHistory alerts = monitoring.alerts(Routing.usual(), report.virtualNanos());
    AlertTimes times = new AlertTimes(new TreeMap<>(), new TreeMap<>());
    for (AlertEpisode each : alerts.episodes()) {
      double pending = afterOnset(alerts, each.activeAtMillis());
      if (pending >= 0) {
        times.pending.putIfAbsent(each.alertName(), pending);
        each.firedAtMillis()
            .ifPresent(
                at -> times.firing.merge(each.alertName(), afterOnset(alerts, at), Math::min));
      }
    }
    return times;
  }

  private static double afterOnset(AlertHistory alerts, long millis) {
    return (double) alerts.nanosAt(millis) / SimTime.SECOND - ONSET_SECONDS;
  }

  private static List<RuleGroup> rules() {
    try {
      List<RuleGroup> groups = new ArrayList<>();
      for (String file : List.of("as-printed.yml", "tests/upstream.yml")) {
        groups.addAll(read(file, Files.readString(Checkout.path("scenarios/rules").resolve(file))));
      }
      groups.addAll(read("controls.yml", CONTROLS));
      return groups;
    } catch (IOException | BadFileException e) {
      throw new AssertionError(e);
    }
  }

  private static List<RuleGroup> read(String name, String text) throws BadFileException {
    return RuleFile.read(name, text, new RuleFile.Dialect(Mode.V3, 15_000)).groups();
  }
}
