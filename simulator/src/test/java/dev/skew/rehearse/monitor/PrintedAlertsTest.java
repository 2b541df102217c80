package dev.skew.rehearse.monitor;

import static dev.skew.rehearse.simulation.Plays.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.promql.Mode;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Plays;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What printed alerts, and those that etcd and the exporters ship, make of a cluster that suffers;
 * {@code rules/tests/findings.yml} says the same of series that somebody typed. The faults last, so
 * that an alert which is not even pending will never fire.
 */
class PrintedAlertsTest {

  /** Everything is scraped and evaluated every 15 s, and both may have just been done. */
  private static final double PHASES_SECONDS = 30;

  private static final int ONSET = 60;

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

  /** The halves of printed rules, to show that what they miss is there. */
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
   * What etcd could not send is counted only once the kernel takes no more, minutes later; and
   * {@code A or B} drops that where A has the same labels, as it has with real ones.
   */
  @Test
  void whoIsCutOffIsUpAndOnlyItsMissingLeaderTells() {
    String cut = entry(ONSET, "chaos network partition --nodes etcd-3,etcd-4");

    Alarms alarms = watch(GROUP.formatted("10m") + cut);

    alarms.assertFires("etcdNoLeader", 60);
    alarms.assertNeverPending("SplitBrainDetected", "etcdInsufficientMembers", "etcdMembersDown");
    assertThat(alarms.firing.get("PeersFail")).isGreaterThan(300);
  }

  /** The mixin adds up over instances, and what targets say of their place splits the sum. */
  @Test
  void oneMemberOfFiveIsTooManyWhereItIsAloneInItsRegion() {
    String spread =
        GROUP
            .formatted("6m")
            .replace("topology:", "topology:\n  regions: [east, west, north]")
            .replace("count: 5", "count: 5, regions: [east, east, west, west, north]");

    Alarms alarms =
        watch(spread + entry(ONSET, "chaos node crash --kind kill --nodes etcd-4 --duration 10m"));

    alarms.assertFires("etcdInsufficientMembers", 180);
  }

  /**
   * The printed name is one that the sandbox adds: with no more than real exporters it is silent.
   */
  @Test
  void wantedDelayIsNoLagForTheRuleThatSubtractsIt() {
    String delay = entry(ONSET, "chaos throttle replication --latency 600s --replicas mysql-2");

    Alarms alarms = watch(SERVERS.formatted("15m") + delay);

    alarms.assertFires("ReplicationLagHigh", 300);
    alarms.assertNeverPending("MySQLReplicationLag", "MySQLReplicationNotRunning");
  }

  @Test
  void tenSecondsAreNoLagForTheMixin() {
    String slow = entry(ONSET, "chaos throttle replication --latency 10s --replicas mysql-2");

    Alarms alarms = watch(SERVERS.formatted("7m") + slow);

    alarms.assertFires("ReplicationLagHigh", 300);
    alarms.assertNeverPending("MySQLReplicationLag");
  }

  /** A replica that stood for ten minutes goes on, and is slower than its primary. */
  @Test
  void lagOfTenMinutesIsFoundInOne() {
    int restart = ONSET + 600;
    String backlog =
        entry(ONSET, "chaos replication stop --thread sql --nodes mysql-2")
            + entry(restart, "chaos node disk --fault slow --latency 1s --nodes mysql-2")
            + entry(restart, "chaos replication start --thread sql --nodes mysql-2");

    Alarms alarms = watch(SERVERS.formatted("14m") + backlog);

    alarms.assertFires("MySQLReplicationNotRunning", 120);
    alarms.assertFires("MySQLReplicationLag", 600 + 60);
  }

  @Test
  @Tag("soak")
  void conflictsOfAllNodesAreTooFewOnEach() {
    Alarms alarms = watch(CONFLICTS);

    assertThat(alarms.firing).containsKey("ConflictsOfAll");
    alarms.assertNeverPending("ConflictRateHigh");
  }

  @Test
  void driftIsFoundLateWhereNobodyCorrectsIt() {
    String drift =
        entry(ONSET, NTP_OFF) + entry(ONSET, "chaos time drift --rate +50ms/min --nodes etcd-1");

    Alarms alarms = watch(GROUP.formatted("45m") + drift);

    alarms.assertFires("ClockSkewHigh", 540);
    alarms.assertNeverPending("NodeClockSkewDetected", "NodeClockNotSynchronising");
  }

  /** It slews what it can and steps the rest, again and again, before any alert has held. */
  @Test
  void timeDaemonHidesDriftFromEveryAlert() {
    String drift = entry(ONSET, "chaos time drift --rate +50ms/min --nodes etcd-1");

    Alarms alarms = watch(GROUP.formatted("45m") + drift);

    assertThat(alarms.firing).isEmpty();
    assertThat(alarms.pending).containsKeys("ClockSkewHigh", "NodeClockSkewDetected");
  }

  @Test
  void leapOfAClockIsFoundAfterFiveMinutes() {
    String leap = entry(ONSET, "chaos time jump --by +5m --nodes etcd-1");

    Alarms alarms = watch(GROUP.formatted("12m") + leap);

    alarms.assertFires("ClockSkewHigh", 300);
    assertThat(alarms.firing).containsOnlyKeys("ClockSkewHigh");
  }

  /** Setting a clock makes the kernel forget how wrong it may be. */
  @Test
  void clockThatWasSetIsUnsynchronisedAtOnceWhereNobodyCorrectsIt() {
    String leap = entry(ONSET, NTP_OFF) + entry(ONSET, "chaos time jump --by +5m --nodes etcd-1");

    Alarms alarms = watch(GROUP.formatted("12m") + leap);

    alarms.assertFires("ClockSkewHigh", 300);
    alarms.assertFires("NodeClockNotSynchronising", 600);
  }

  /** When each alert was first pending and first fired after the onset, in seconds after that. */
  private record Alarms(Map<String, Double> pending, Map<String, Double> firing) {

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

  private static Alarms watch(String scenario) {
    RunRequest request = RunRequest.of(Plays.read(scenario), 1);
    Monitoring monitoring = new Monitoring(request, rules());
    Report report = new Simulation().run(request, monitoring);
    AlertHistory alerts = monitoring.alerts(Routing.usual(), report.virtualNanos());
    Alarms alarms = new Alarms(new TreeMap<>(), new TreeMap<>());
    for (AlertEpisode each : alerts.episodes()) {
      double pending = afterOnset(alerts, each.activeAtMillis());
      if (pending >= 0) {
        alarms.pending.putIfAbsent(each.alertName(), pending);
        each.firedAtMillis()
            .ifPresent(
                at -> alarms.firing.merge(each.alertName(), afterOnset(alerts, at), Math::min));
      }
    }
    return alarms;
  }

  private static double afterOnset(AlertHistory alerts, long millis) {
    return (double) alerts.nanosAt(millis) / SimTime.SECOND - ONSET;
  }

  private static List<RuleGroup> rules() {
    try {
      List<RuleGroup> groups = new ArrayList<>();
      for (String file : List.of("as-printed.yml", "tests/upstream.yml")) {
        groups.addAll(read(file, Files.readString(Path.of("../scenarios/rules").resolve(file))));
      }
      groups.addAll(read("controls.yml", CONTROLS));
      return groups;
    } catch (IOException | BadFileException wrong) {
      throw new AssertionError(wrong);
    }
  }

  private static List<RuleGroup> read(String name, String text) throws BadFileException {
    return RuleFile.read(name, text, new RuleFile.Dialect(Mode.V3, 15_000)).groups();
  }
}
