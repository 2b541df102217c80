package dev.skew.world.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.Seed;
import dev.skew.kernel.SimTime;
import dev.skew.world.clock.ClockProfile;
import dev.skew.world.clock.NodeClock;
import dev.skew.world.clock.NodeSources;
import dev.skew.world.clock.NtpSettings;
import dev.skew.world.clock.Ntpd;
import dev.skew.world.clock.TimeSources;
import dev.skew.world.clock.TimeSources.Condition;
import dev.skew.world.clock.WallTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** ntpd on a machine, with servers some milliseconds away. */
class TimeDaemonTest {

  private static final long MILLI = SimTime.MILLISECOND;
  private static final String POOL = "pool";

  private final EventQueue queue = new EventQueue();
  private final TimeSources servers = new TimeSources();
  private final List<Long> bounds = new ArrayList<>();
  private final List<String> steps = new ArrayList<>();

  @Test
  void aClockThatIsFarOffIsStepped() {
    NodeClock clock = clockAhead(30 * SimTime.SECOND);
    TimeDaemon daemon = daemon(clock, POOL);

    daemon.restart();
    runFor(30 * SimTime.MINUTE);

    assertThat(Math.abs(clock.offsetNanos(queue.nowNanos()))).isLessThan(5 * MILLI);
    assertThat(bounds).isNotEmpty().allSatisfy(bound -> assertThat(bound).isPositive());
    assertThat(steps).containsExactly("ntpd -30 s");
  }

  @Test
  void aClockThatIsALittleOffIsSlewedAndNeverSet() {
    NodeClock clock = clockAhead(50 * MILLI);
    TimeDaemon daemon = daemon(clock, POOL);

    daemon.restart();
    long before = clock.wallNanos(queue.nowNanos());
    for (int second = 0; second < 12 * 3_600; second++) {
      runFor(SimTime.SECOND);
      long wall = clock.wallNanos(queue.nowNanos());
      assertThat(wall - before).isBetween(999 * MILLI, 1_001 * MILLI);
      before = wall;
    }

    assertThat(Math.abs(clock.offsetNanos(queue.nowNanos()))).isLessThan(2 * MILLI);
    assertThat(steps).isEmpty();
  }

  @Test
  void unreachableServersLeaveTheClockUnchanged() {
    NodeClock clock = clockAhead(30 * SimTime.SECOND);
    TimeDaemon daemon = daemon(clock, POOL);
    servers.setCondition("pool", new Condition(false, 0));

    daemon.restart();
    runFor(30 * SimTime.MINUTE);

    assertThat(clock.offsetNanos(queue.nowNanos())).isEqualTo(30 * SimTime.SECOND);
    assertThat(daemon.peers().get(0).reach()).isZero();
    assertThat(bounds).isEmpty();
  }

  @Test
  void clockFollowsItsOnlyServerEvenIfWrong() {
    NodeClock clock = clockAhead(0);
    TimeDaemon daemon = daemon(clock, POOL);
    servers.setCondition("pool", new Condition(true, 10 * SimTime.SECOND));

    daemon.restart();
    runFor(60 * SimTime.MINUTE);

    assertThat(clock.offsetNanos(queue.nowNanos())).isBetween(9_990 * MILLI, 10_010 * MILLI);
  }

  @Test
  void threeServersOutvoteAWrongOne() {
    NodeClock clock = clockAhead(0);
    TimeDaemon daemon = daemon(clock, POOL, "b", "c");
    servers.setCondition("pool", new Condition(true, 10 * SimTime.SECOND));

    daemon.restart();
    runFor(60 * SimTime.MINUTE);

    assertThat(Math.abs(clock.offsetNanos(queue.nowNanos()))).isLessThan(5 * MILLI);
    assertThat(daemon.peers().get(0).tally()).isEqualTo('x');
  }

  @Test
  void stoppedDaemonChangesNothing() {
    NodeClock clock = clockAhead(30 * SimTime.SECOND);
    TimeDaemon daemon = daemon(clock, POOL);
    daemon.restart();
    runFor(MILLI); // the first poll is in flight

    daemon.setEnabled(false);
    runFor(60 * SimTime.MINUTE);

    assertThat(clock.offsetNanos(queue.nowNanos())).isEqualTo(30 * SimTime.SECOND);
    assertThat(queue.isEmpty()).isTrue();
  }

  private NodeClock clockAhead(long offsetNanos) {
    return new NodeClock(
        new WallTime(1_700_000_000L * SimTime.SECOND),
        new ClockProfile(offsetNanos, 0, ClockProfile.Walk.NONE),
        new Seed(1).random());
  }

  private TimeDaemon daemon(NodeClock clock, String... names) {
    NodeSources sources =
        new NodeSources(
            servers, clock, Stream.of(names).map(name -> servers.declare(name, 1, 0)).toList());
    return new TimeDaemon(
        queue,
        clock,
        new TimeDaemon.Setup(new Ntpd(clock, NtpSettings.of(sources.configured())), sources, true),
        new Seed(1).random(),
        new TimeDaemon.Listener() {
          @Override
          public void onSynchronized(long nowNanos, long errorBoundNanos) {
            bounds.add(errorBoundNanos);
          }

          @Override
          public void onStepped(String program, long byNanos) {
            steps.add(program + " " + Math.round(byNanos / 1e9) + " s");
          }
        });
  }

  private void runFor(long nanos) {
    TestDisk.runUntil(queue, queue.nowNanos() + nanos);
  }
}
