package dev.skew.world.node;

import static dev.skew.world.node.MachineFixture.BOOT;
import static dev.skew.world.node.MachineFixture.PEER;
import static dev.skew.world.node.MachineFixture.QUEUE_LIMIT;
import static dev.skew.world.node.MachineFixture.SELF;
import static dev.skew.world.node.MachineFixture.SERVICE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.world.network.Channel;
import dev.skew.world.topology.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The CPU, clock, disk and process lifecycle of a machine. */
class MachineTest {

  private static final long MILLI = SimTime.MILLISECOND;

  // ---- boot

  @Test
  void processServesOnlyAfterBoot() {
    MachineFixture fixture = new MachineFixture();
    fixture.tell(new NodeActor.Start());
    fixture.deliver(1);

    fixture.runFor(BOOT);
    fixture.deliver(2);

    assertThat(fixture.events).containsExactly("start 0@1000", "message 2@1000");
    assertThat(fixture.handle.status()).isEqualTo("running");
  }

  @Test
  void startIsIdempotent() {
    MachineFixture fixture = new MachineFixture();
    fixture.tell(new NodeActor.Start());
    fixture.runFor(BOOT / 2);
    fixture.tell(new NodeActor.Start());

    fixture.runFor(10 * BOOT);
    fixture.tell(new NodeActor.Start());
    fixture.runFor(10 * BOOT);

    assertThat(fixture.events).containsExactly("start 0@1000");
  }

  @Test
  void crashAbortsABoot() {
    MachineFixture fixture = new MachineFixture();
    fixture.tell(new NodeActor.Start());
    fixture.runFor(BOOT / 2);

    fixture.tell(new NodeActor.Crash(false, false));
    fixture.tell(new NodeActor.Start());
    fixture.runFor(10 * BOOT);

    assertThat(fixture.events).containsExactly("start 1@1500");
  }

  @Test
  void processPausedDuringBootStartsWhenResumed() {
    MachineFixture fixture = new MachineFixture();
    fixture.tell(new NodeActor.Start());
    fixture.runFor(BOOT / 2);

    fixture.tell(new NodeActor.Pause());
    fixture.runFor(2 * BOOT);
    fixture.tell(new NodeActor.Resume());
    fixture.runFor(10 * BOOT);

    assertThat(fixture.events).containsExactly("start 0@2500");
  }

  @Test
  void processResumedDuringBootStartsOnTime() {
    MachineFixture fixture = new MachineFixture();
    fixture.tell(new NodeActor.Start());
    fixture.tell(new NodeActor.Pause());
    fixture.runFor(BOOT / 2);

    fixture.tell(new NodeActor.Resume());
    fixture.runFor(10 * BOOT);

    assertThat(fixture.events).containsExactly("start 0@1000");
  }

  // ---- the CPU and its queue

  @Test
  void idleCpuServesImmediatelyAndBusyCpuQueues() {
    MachineFixture fixture = MachineFixture.running();

    fixture.deliver(1);
    fixture.deliver(2);
    fixture.deliver(3);
    fixture.runFor(SimTime.SECOND);

    assertThat(fixture.events)
        .containsExactly("message 1@1000", "message 2@1010", "message 3@1020");
  }

  @Test
  void messagesBeyondTheQueueAreDroppedAndCounted() {
    MachineFixture fixture = MachineFixture.running();

    for (int number = 0; number < QUEUE_LIMIT + 3; number++) {
      fixture.deliver(number);
    }
    fixture.runFor(SimTime.SECOND);

    assertThat(fixture.events).hasSize(QUEUE_LIMIT + 1);
    assertThat(fixture.handle.overloadDrops()).isEqualTo(2);
  }

  @Test
  void timersAndTheDiskAreNeverDropped() {
    MachineFixture fixture = MachineFixture.running();
    fixture.context().setTimer(1, "t");
    fixture.disk.write("r", 1, fixture.context().disk(), "r");
    for (int number = 0; number < QUEUE_LIMIT + 3; number++) {
      fixture.deliver(number);
    }

    fixture.runFor(SimTime.SECOND);

    assertThat(fixture.events).contains("timer t@1040", "disk r@1040");
  }

  @Test
  void timersCostNothingOnADedicatedCpu() {
    MachineFixture fixture = MachineFixture.running();
    fixture.context().setTimer(5 * MILLI, "one");
    fixture.context().setTimer(5 * MILLI, "two");

    fixture.runFor(SimTime.SECOND);

    assertThat(fixture.events).containsExactly("timer one@1005", "timer two@1005");
  }

  @Test
  void slowdownMultipliesServiceTime() {
    MachineFixture fixture = MachineFixture.running();

    fixture.tell(new NodeActor.SlowDown(3));
    fixture.deliver(1);
    fixture.deliver(2);
    fixture.runFor(SimTime.SECOND);
    fixture.tell(new NodeActor.SlowDown(1));
    fixture.deliver(3);
    fixture.deliver(4);
    fixture.runFor(SimTime.SECOND);

    assertThat(fixture.events)
        .containsExactly("message 1@1000", "message 2@1030", "message 3@2000", "message 4@2010");
  }

  @Test
  void anExtremeSlowdownKeepsTheCpuBusy() {
    MachineFixture fixture = MachineFixture.running();

    fixture.tell(new NodeActor.SlowDown(1e20));
    fixture.deliver(1);
    fixture.deliver(2);
    fixture.runFor(SimTime.MINUTE);

    assertThat(fixture.events).containsExactly("message 1@1000");
    assertThat(fixture.handle.waitNanos()).isGreaterThan(SimTime.MINUTE);
  }

  // ---- time

  @Test
  void timersRunByTheMachinesOwnClock() {
    MachineFixture fixture = new MachineFixture(-100_000); // 10% slow
    fixture.tell(new NodeActor.Start());
    fixture.runFor(BOOT);

    fixture.context().setTimer(900 * MILLI, "local");
    fixture.context().setTimerAt(1_900 * MILLI, "virtual");
    fixture.runFor(2 * SimTime.SECOND);

    assertThat(fixture.events)
        .containsExactly("start 0@1000", "timer virtual@1900", "timer local@2000");
  }

  @Test
  void canceledTimerDoesNotFire() {
    MachineFixture fixture = MachineFixture.running();
    long timer = fixture.context().setTimer(5 * MILLI, "t");

    fixture.context().cancelTimer(timer);
    fixture.runFor(SimTime.SECOND);

    assertThat(fixture.events).isEmpty();
  }

  // ---- SIGSTOP and SIGCONT

  @Test
  void nothingIsServedWhileTheProcessIsFrozen() {
    MachineFixture fixture = MachineFixture.running();
    fixture.context().setTimer(5 * MILLI, "t");

    fixture.tell(new NodeActor.Pause());
    fixture.deliver(1);
    fixture.runFor(SimTime.SECOND);

    assertThat(fixture.events).isEmpty();
    assertThat(fixture.handle.status()).isEqualTo("paused");
    assertThat(fixture.handle.isUp()).isTrue();
  }

  @Test
  void queuedWorkIsServedInOrderAfterAResume() {
    MachineFixture fixture = MachineFixture.running();
    fixture.context().setTimer(5 * MILLI, "t");
    fixture.tell(new NodeActor.Pause());
    fixture.deliver(1);
    fixture.runFor(SimTime.SECOND);
    fixture.deliver(2);

    fixture.tell(new NodeActor.Resume());
    fixture.runFor(SimTime.SECOND);

    assertThat(fixture.events).containsExactly("message 1@2000", "timer t@2010", "message 2@2010");
  }

  /**
   * The process sends link heartbeats (rafthttp's stream writer); its kernel sends acknowledgments.
   */
  @Test
  void aFrozenProcessSendsNoLinkHeartbeats() {
    MachineFixture fixture = MachineFixture.running();
    fixture.network.connect(SELF, PEER, Channel.RAFT_MESSAGE);
    fixture.runFor(SimTime.MINUTE);

    fixture.tell(new NodeActor.Pause());
    fixture.runFor(SimTime.MINUTE);
    fixture.tell(new NodeActor.Resume());
    int whilePaused = fixture.peerEvents.size();
    fixture.runFor(SimTime.MINUTE);

    assertThat(whilePaused).isPositive();
    assertThat(fixture.peerEvents).hasSize(whilePaused);
  }

  @Test
  void aFrozenProcessCanBeKilled() {
    MachineFixture fixture = MachineFixture.running();
    fixture.tell(new NodeActor.Pause());
    fixture.deliver(1);

    fixture.tell(new NodeActor.Crash(false, false));
    fixture.tell(new NodeActor.Resume());
    fixture.tell(new NodeActor.Start());
    fixture.runFor(10 * BOOT);

    assertThat(fixture.events).containsExactly("start 1@2000");
  }

  @Test
  void onlyARunningProcessIsFrozen() {
    MachineFixture fixture = new MachineFixture();

    fixture.tell(new NodeActor.Pause());
    fixture.tell(new NodeActor.Resume());

    assertThat(fixture.handle.status()).isEqualTo("down");
    assertThat(fixture.traced(MachineChanged.class)).isEmpty();
  }

  // ---- crashes

  @Test
  void crashDiscardsAllPendingWork() {
    MachineFixture fixture = MachineFixture.running();
    fixture.context().setTimer(2 * BOOT, "t");
    fixture.disk.write("r", 1, fixture.context().disk(), "r");
    fixture.deliver(1);
    fixture.deliver(2);

    fixture.tell(new NodeActor.Crash(false, false));
    boolean gone = fixture.handle.process() == null;
    fixture.tell(new NodeActor.Start());
    fixture.runFor(10 * BOOT);

    assertThat(gone).isTrue();
    assertThat(fixture.handle.life()).isEqualTo(1);
    assertThat(fixture.events).containsExactly("message 1@1000", "start 1@2000");
  }

  @Test
  void aKillLosesNothingThatWasWritten() {
    MachineFixture fixture = MachineFixture.running();
    fixture.disk.append("r", 1);

    fixture.tell(new NodeActor.Crash(false, false));

    assertThat(fixture.durable).containsExactly("r");
    assertThat(fixture.traced(WritesLost.class)).isEmpty();
  }

  @Test
  void powerLossDropsUnsyncedRecordsAndMayTearTheFirst() {
    MachineFixture fixture = MachineFixture.running();
    fixture.disk.append("r", 1);
    fixture.disk.append("s", 1);

    fixture.tell(new NodeActor.Crash(true, true));

    assertThat(fixture.durable).isEmpty();
    assertThat(fixture.last(WritesLost.class)).contains(new WritesLost(SELF, 2, true));
  }

  @Test
  void powerLossAfterASyncLosesNothing() {
    MachineFixture fixture = MachineFixture.running();
    fixture.disk.write("r", 1, fixture.context().disk(), "r");
    fixture.runFor(SimTime.SECOND);

    fixture.tell(new NodeActor.Crash(true, true));

    assertThat(fixture.durable).containsExactly("r");
    assertThat(fixture.traced(WritesLost.class)).isEmpty();
  }

  @Test
  void crashOfAStoppedProcessHasNoEffect() {
    MachineFixture fixture = new MachineFixture();

    fixture.tell(new NodeActor.Crash(true, false));

    assertThat(fixture.handle.life()).isZero();
    assertThat(fixture.traced(MachineChanged.class)).isEmpty();
  }

  @Test
  void panicEndsTheProcessAndKeepsItsWrites() {
    MachineFixture fixture = MachineFixture.running();
    fixture.disk.append("r", 1);

    fixture.context().panic("wal: no space left on device");
    fixture.tell(new NodeActor.Start());
    fixture.runFor(BOOT);

    assertThat(fixture.last(ProcessPanicked.class))
        .contains(new ProcessPanicked(SELF, "wal: no space left on device"));
    assertThat(fixture.durable).containsExactly("r");
    assertThat(fixture.events).containsExactly("start 1@2000");
  }

  // ---- graceful exits

  @Test
  void terminatedProcessExitsWhenReadyAndIsRestarted() {
    MachineFixture fixture = MachineFixture.running();

    fixture.tell(new NodeActor.Terminate(SimTime.SECOND));
    fixture.runFor(SimTime.SECOND);
    String meanwhile = fixture.handle.status();
    fixture.context().exit();
    boolean due = fixture.handle.isRestarting();
    String ended = fixture.handle.status();
    fixture.runFor(SimTime.SECOND + BOOT);

    assertThat(meanwhile).isEqualTo("running");
    assertThat(ended).isEqualTo("down");
    assertThat(due).isTrue();
    assertThat(fixture.handle.isRestarting()).isFalse();
    assertThat(fixture.events).containsExactly("terminate@1000", "start 1@4000");
  }

  @Test
  void processThatExitsVoluntarilyIsRestarted() {
    MachineFixture fixture = MachineFixture.running();

    fixture.context().restart(SimTime.SECOND);
    boolean due = fixture.handle.isRestarting();
    String ended = fixture.handle.status();
    fixture.runFor(SimTime.SECOND + BOOT);

    assertThat(ended).isEqualTo("down");
    assertThat(due).isTrue();
    assertThat(fixture.handle.isRestarting()).isFalse();
    assertThat(fixture.events).containsExactly("start 1@3000");
  }

  @Test
  void crashCancelsAPendingRestart() {
    MachineFixture fixture = MachineFixture.running();
    fixture.tell(new NodeActor.Terminate(SimTime.SECOND));
    fixture.context().exit();

    fixture.tell(new NodeActor.Crash(false, false));
    fixture.runFor(10 * SimTime.SECOND);

    assertThat(fixture.handle.status()).isEqualTo("down");
    assertThat(fixture.handle.isRestarting()).isFalse();
  }

  @Test
  void pausedProcessHandlesSigtermWhenResumed() {
    MachineFixture fixture = MachineFixture.running();
    fixture.tell(new NodeActor.Pause());

    fixture.tell(new NodeActor.Terminate(0));
    List<String> frozen = List.copyOf(fixture.events);
    fixture.tell(new NodeActor.Resume());

    assertThat(frozen).isEmpty();
    assertThat(fixture.events).containsExactly("terminate@1000");
  }

  // ---- the network

  @Test
  void countsThePeersThatHaveARaftStreamWithIt() {
    MachineFixture fixture = MachineFixture.running();

    fixture.network.connect(SELF, PEER, Channel.RAFT_MESSAGE);
    fixture.runFor(SimTime.SECOND);
    List<NodeId> connected = fixture.context().connectedPeers();
    fixture.network.processDown(PEER);
    fixture.runFor(SimTime.SECOND);

    assertThat(connected).containsExactly(PEER);
    assertThat(fixture.context().connectedPeers()).isEmpty();
    assertThat(fixture.events).containsExactly("disconnect etcd-1@2001");
  }

  @Test
  void crashedProcessSendsNothing() {
    MachineFixture fixture = MachineFixture.running();
    fixture.context().send(PEER, Channel.CLIENT_REQUEST, new MachineFixture.Numbered(1));
    fixture.runFor(SimTime.SECOND);

    fixture.tell(new NodeActor.Crash(false, false));
    fixture.context().send(PEER, Channel.CLIENT_REQUEST, new MachineFixture.Numbered(2));
    fixture.runFor(SimTime.SECOND);

    assertThat(fixture.peerEvents).containsExactly("message 1", "disconnect@2001");
  }

  @Test
  void serviceTimeIsThatOfTheProfile() {
    MachineFixture fixture = MachineFixture.running();

    fixture.deliver(1);
    fixture.runFor(SERVICE);
    fixture.deliver(2);
    fixture.runFor(SERVICE / 2);
    fixture.deliver(3);
    fixture.runFor(SimTime.SECOND);

    assertThat(fixture.events)
        .containsExactly("message 1@1000", "message 2@1010", "message 3@1020");
  }
}
