package dev.skew.rehearse.meter;

import static dev.skew.kernel.SimTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.Trace;
import dev.skew.world.topology.NodeId;
import org.junit.jupiter.api.Test;

class LeaderMetersTest {

  private final EventQueue queue = new EventQueue();
  private final Leadership leadership =
      new Leadership(Leadership.Kind.ELECTED, queue, new Trace(queue));
  private final LeaderMeters meters = new LeaderMeters(leadership);

  @Test
  void periodsWithoutALeaderHaveALongestAndATotal() {
    Meter longest = meters.longestTimeWithout();
    Meter total = meters.totalTimeWithout();

    report(2, 0, true);
    report(10, 0, false);
    report(13, 1, true);
    report(20, 1, false);

    assertThat(longest.value(25 * SECOND)).isEqualTo(5);
    assertThat(total.value(25 * SECOND)).isEqualTo(8);
  }

  @Test
  void onlyAShortWaitForTheFirstLeaderIsExcused() {
    Meter total = meters.totalTimeWithout();

    assertThat(total.value(5 * SECOND)).isZero();
    assertThat(total.value(60 * SECOND)).isEqualTo(60);
  }

  @Test
  void aWindowCutsAPeriodWithTwoLeaders() {
    Meter several = meters.totalTimeWithSeveral();
    Meter atOnce = meters.atOnce();
    report(1, 0, true);
    report(5, 1, true);

    several.begin(8 * SECOND);
    report(10, 0, false);
    atOnce.begin(11 * SECOND);

    assertThat(several.value(20 * SECOND)).isEqualTo(2);
    assertThat(atOnce.value(20 * SECOND)).isEqualTo(1);
  }

  private void report(int second, int node, boolean isLeader) {
    queue.schedule(
        second * SECOND, any -> leadership.report(new NodeId(node, "n-" + node), isLeader), null);
    queue.runNext();
  }
}
