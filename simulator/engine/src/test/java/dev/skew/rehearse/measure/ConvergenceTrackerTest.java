package dev.skew.rehearse.measure;

import static dev.skew.kernel.SimTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.meter.Replicas;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConvergenceTrackerTest {

  private final FakeReplicas replicas = new FakeReplicas();
  private final ConvergenceTracker tracker = new ConvergenceTracker(replicas, () -> false);

  private static final class FakeReplicas implements Replicas {

    private List<Lag> lags = List.of();
    private boolean haveDiverged;

    @Override
    public List<Lag> lags(long atNanos) {
      return lags;
    }

    @Override
    public boolean haveDiverged(long atNanos) {
      return haveDiverged;
    }
  }

  @Test
  void aReplicaNeedsTheWritesFromBeforeTheEndOfTheFaultButNotTheLatest() {
    faultEndsAt(10);

    sample(11, 2);
    assertThat(tracker.secondsSince(0)).isInfinite();

    sample(13, 2);
    assertThat(tracker.secondsSince(0)).isEqualTo(3);
    assertThat(tracker.secondsSince(14 * SECOND)).isZero();
  }

  @Test
  void aReplicaThatTurnsOutToBeBehindRevokesTheConvergence() {
    faultEndsAt(10);
    sample(10, 0);

    sample(12, 9);
    sample(20, 0);

    assertThat(tracker.secondsSince(0)).isEqualTo(10);
  }

  @Test
  void aReplicaThatFallsBehindWithoutAFaultCountsFromItsFirstMissingWrite() {
    sample(106, 6);
    sample(120, 0);

    assertThat(tracker.secondsSince(0)).isEqualTo(20);
  }

  @Test
  void divergedReplicasHaveNotConverged() {
    faultEndsAt(10);
    replicas.haveDiverged = true;

    sample(20, 0);

    assertThat(tracker.secondsSince(0)).isInfinite();
  }

  @Test
  void withoutARunningReplicaNothingHasConverged() {
    faultEndsAt(10);

    tracker.onSample(20 * SECOND);

    assertThat(tracker.secondsSince(0)).isInfinite();
  }

  private void faultEndsAt(int second) {
    tracker.onFault(SECOND, false);
    tracker.onFault(second * SECOND, true);
  }

  private void sample(int second, int lagSeconds) {
    replicas.lags = List.of(new Replicas.Lag(lagSeconds * SECOND, 0));
    tracker.onSample(second * SECOND);
  }
}
