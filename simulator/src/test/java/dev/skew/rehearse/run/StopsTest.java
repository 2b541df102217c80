package dev.skew.rehearse.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.simulation.Onlooker;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StopsTest {

  private static final long HALF = SimTime.SECOND / 2;

  /** Looks every so often, and keeps when it did. */
  private static final class Regular implements Onlooker {

    final long intervalNanos;
    final List<Long> looks = new ArrayList<>();

    Regular(long intervalNanos) {
      this.intervalNanos = intervalNanos;
    }

    @Override
    public long nextNanos() {
      return intervalNanos * (looks.size() + 1);
    }

    @Override
    public void look(long atNanos) {
      looks.add(atNanos);
    }
  }

  @Test
  void secondsEdgesAndTheEndAreStops() {
    Stops stops = new Stops(5 * HALF, List.of(3 * HALF, 2 * HALF, 0L, 9 * HALF), List.of());

    assertThat(walk(stops, 5 * HALF)).containsExactly(2 * HALF, 3 * HALF, 4 * HALF, 5 * HALF);
  }

  @Test
  void onlookersLookWhenTheyWantToAndOnlyThen() {
    Regular quick = new Regular(HALF);
    Regular slow = new Regular(3 * HALF);
    Stops stops = new Stops(4 * HALF, List.of(), List.of(quick, slow));

    walk(stops, 4 * HALF);

    assertThat(quick.looks).containsExactly(HALF, 2 * HALF, 3 * HALF, 4 * HALF);
    assertThat(slow.looks).containsExactly(3 * HALF);
  }

  @Test
  void anOnlookerThatNeverMovesOnIsAMistakeOfTheProgram() {
    Stops stops = new Stops(4 * HALF, List.of(), List.of(new Regular(0)));

    assertThatThrownBy(() -> stops.after(HALF)).hasMessageContaining("wants to look at 0 ns");
  }

  private static List<Long> walk(Stops stops, long endNanos) {
    List<Long> walked = new ArrayList<>();
    for (long at = 0; at < endNanos; ) {
      at = stops.after(at);
      walked.add(at);
      stops.show(at);
    }
    return walked;
  }
}
