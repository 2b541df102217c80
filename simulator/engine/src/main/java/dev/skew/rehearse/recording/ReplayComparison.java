package dev.skew.rehearse.recording;

import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.RunListener;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Compares a run with the checkpoints of another and remembers the first that differs. */
public final class ReplayComparison implements RunListener {

  private final List<Checkpoint> expected;
  private int compared;
  private @Nullable Difference difference;

  public ReplayComparison(Recording recording) {
    this(recording.checkpoints());
  }

  /** Compares with these checkpoints, which must be in time order. */
  public ReplayComparison(List<Checkpoint> expected) {
    this.expected = List.copyOf(expected);
  }

  @Override
  public void onCheckpoint(Checkpoint checkpoint) {
    if (difference != null || compared == expected.size()) {
      return;
    }
    Checkpoint recorded = expected.get(compared);
    if (recorded.equals(checkpoint)) {
      compared++;
    } else {
      difference = new Difference(recorded, checkpoint);
    }
  }

  /** The number of checkpoints that matched. */
  public int equalCheckpoints() {
    return compared;
  }

  /** Whether every checkpoint of the recording matched. */
  public boolean isEqual() {
    return compared == expected.size();
  }

  /** The first checkpoint at which the replay diverged. */
  public Optional<Difference> difference() {
    return Optional.ofNullable(difference);
  }

  /** The first checkpoint that was not reproduced. Requires that there is one. */
  public Checkpoint firstUnmatched() {
    return expected.get(compared);
  }

  /** Two checkpoints that should have been equal. */
  public record Difference(Checkpoint recorded, Checkpoint replayed) {}
}
