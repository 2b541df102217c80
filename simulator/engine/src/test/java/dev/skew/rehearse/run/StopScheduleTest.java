package dev.skew.rehearse.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Onlooker;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StopScheduleTest {

  private static final long HALF = SimTime.SECOND / 2;

  /** Samples at a fixed interval and records the times. */
  private static final class PeriodicObserver implements Onlooker {

    final long intervalNanos;
    final List<Long> sampleTimes = new ArrayList<>();

    PeriodicObserver(long intervalNanos) {
      this.intervalNanos = intervalNanos;
    }

    @Override
    public long nextNanos() {
      return intervalNanos * (sampleTimes.size() + 1);
    }

    @Override
    public void look(long atNanos) {
      sampleTimes.add(atNanos);
    }
  }

  @Test
  void wholeSecondsBoundariesAndTheEndAreStops() {
    StopSchedule stops =
        new StopSchedule(5 * HALF, List.of(3 * HALF, 2 * HALF, 0L, 9 * HALF), List.of());

    assertThat(walk(stops, 5 * HALF)).containsExactly(2 * HALF, 3 * HALF, 4 * HALF, 5 * HALF);
  }

  @Test
  void observersAreCalledOnlyWhenDue() {
    PeriodicObserver quick = new PeriodicObserver(HALF);
    PeriodicObserver slow = new PeriodicObserver(3 * HALF);
    StopSchedule stops = new StopSchedule(4 * HALF, List.of(), List.of(quick, slow));

    walk(stops, 4 * HALF);

    assertThat(quick.sampleTimes).containsExactly(HALF, 2 * HALF, 3 * HALF, 4 * HALF);
    assertThat(slow.sampleTimes).containsExactly(3 * HALF);
  }

  @Test
  void observerThatNeverAdvancesFailsAnAssertion() {
    StopSchedule stops = new StopSchedule(4 * HALF, List.of(), List.of(new PeriodicObserver(0)));

    assertThatThrownBy(() -> stops.after(HALF)).hasMessageContaining("is due at 0 ns");
  }

  private static List<Long> walk(StopSchedule stops, long endNanos) {
    List<Long> walked = new ArrayList<>();
    for (long at = 0; at < endNanos; ) {
      at = stops.after(at);
      walked.add(at);
      stops.notifyObservers(at);
    }
    return walked;
  }
}
