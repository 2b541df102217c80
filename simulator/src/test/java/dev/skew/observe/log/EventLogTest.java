package dev.skew.observe.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.Seed;
import dev.skew.kernel.SimTime;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.system.etcd.server.EtcdLogged;
import dev.skew.system.etcd.server.VoteEvent;
import dev.skew.world.clock.ClockProfile;
import dev.skew.world.clock.NodeClock;
import dev.skew.world.clock.WallTime;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.node.ClockStepped;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.node.NtpdLogged;
import dev.skew.world.node.NtpdLogged.Finding;
import dev.skew.world.quorum.StoreEvent;
import dev.skew.world.raft.RaftNotice;
import dev.skew.world.raft.Role;
import dev.skew.world.topology.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventLogTest {

  private static final long NOON = 1_793_534_400L * SimTime.SECOND;
  private static final long FIVE_MINUTES = 5 * SimTime.MINUTE;
  private static final NodeId NODE = new NodeId(0, "etcd-0");
  private static final NodeId PEER = new NodeId(1, "etcd-1");

  private final RandomSource random = new Seed(1).random();
  private final WallTime time = new WallTime(NOON);
  private final NodeClock fast =
      new NodeClock(time, new ClockProfile(FIVE_MINUTES, 0, ClockProfile.Walk.NONE), random);
  private final SiteClocks clocks = new SiteClocks(time, node -> fast);

  @Test
  void aLineHasItsNodeTimestampAndItsIngestionTime() {
    EventLog log = new EventLog(clocks);

    log.onTraceEvent(SimTime.SECOND, elected(3));

    LogRecord line = log.records().get(0);
    assertThat(line.ingestedNanos()).isEqualTo(NOON + SimTime.SECOND);
    assertThat(line.writtenNanos()).isEqualTo(NOON + SimTime.SECOND + FIVE_MINUTES);
    assertThat(line.node()).isEqualTo("etcd-0");
    assertThat(line.line().level()).isEqualTo(Level.INFO);
    assertThat(line.line().message()).isEqualTo("became leader at term 3");
    assertThat(line.line().fields())
        .isEqualTo("{\"node\":\"etcd-0\",\"from\":\"candidate\",\"role\":\"leader\",\"term\":3}");
  }

  @Test
  void aFloodOfOneKindDoesNotEvictOtherKinds() {
    EventLog log = new EventLog(clocks, 10);
    log.onTraceEvent(0, elected(1));

    for (int i = 1; i <= 100; i++) {
      log.onTraceEvent(i, new StoreEvent.HintStored(NODE, PEER, "key-" + i));
    }

    assertThat(log.records()).hasSize(11);
    assertThat(log.records().get(0).line().kind()).isEqualTo("role-changed");
    assertThat(log.dropped()).containsOnlyKeys("hint-stored").containsValue(90L);
  }

  @Test
  void byzantineBehaviorKillsAndFaultsAreNotLogged() throws FaultSyntaxException {
    EventLog log = new EventLog(clocks);

    log.onTraceEvent(0, new StoreEvent.LieTold(NODE, PEER, "key", "value"));
    log.onTraceEvent(0, new VoteEvent.VotedTwice(NODE, PEER, NODE, 1));
    log.onTraceEvent(0, new MachineChanged(NODE, "down"));
    log.onTraceEvent(0, new MachineChanged(NODE, "paused"));
    log.onTraceEvent(0, injected("chaos network partition --nodes etcd-0"));
    log.onTraceEvent(0, injected("chaos time jump --by +5m --nodes etcd-0"));

    assertThat(log.records()).isEmpty();
  }

  @Test
  void aClockStepIsLoggedByTheDaemonThatDetectsIt() {
    EventLog log = new EventLog(clocks);

    log.onTraceEvent(0, new ClockStepped(NODE, "date", 30 * SimTime.SECOND));
    log.onTraceEvent(0, new NtpdLogged(NODE, Finding.SPIKE, -30 * SimTime.SECOND));
    log.onTraceEvent(0, new ClockStepped(NODE, "ntpd", -30 * SimTime.SECOND));
    log.onTraceEvent(0, new NtpdLogged(NODE, Finding.PANIC, -3_600 * SimTime.SECOND));

    assertThat(log.records())
        .extracting(each -> each.line().component() + ": " + each.line().message())
        .containsExactly(
            "systemd-resolved: Clock change detected. Flushing caches.",
            "ntpd: spike_detect -30.000000 s",
            "ntpd: clock_step -30.000000 s",
            "ntpd: panic_stop -3600 s; set clock manually within 1000 s.");
  }

  @Test
  void operatorActionsAreAuditedWithTheTrueTime() throws FaultSyntaxException {
    EventLog log = new EventLog(clocks);

    log.onTraceEvent(0, injected("chaos node cordon --nodes etcd-0"));

    LogRecord line = log.records().get(0);
    assertThat(line.node()).isEqualTo("operator");
    assertThat(line.writtenNanos()).isEqualTo(NOON);
    assertThat(line.line().kind()).isEqualTo("operator-act");
  }

  @Test
  void aDeployIsLoggedWithoutThePlanBehindIt() throws FaultSyntaxException {
    EventLog log = new EventLog(clocks);

    log.onTraceEvent(0, injected("chaos deploy --version mixed --ratio 50:50"));

    LogLine line = log.records().get(0).line();
    assertThat(line.message()).isEqualTo("deploy to etcd-0");
    assertThat(line.fields()).doesNotContain("mixed");
  }

  private static EtcdLogged elected(long term) {
    return new EtcdLogged(NODE, new RaftNotice.RoleChanged(Role.CANDIDATE, Role.LEADER, term));
  }

  private static FaultEvent injected(String line) throws FaultSyntaxException {
    return new FaultEvent.Injected(
        "entry", FaultGrammar.parse(line).steps().get(0).command(), List.of(NODE));
  }
}
