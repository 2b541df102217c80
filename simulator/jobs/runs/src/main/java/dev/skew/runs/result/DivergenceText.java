package dev.skew.runs.result;

import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.recording.ReplayComparison;
import dev.skew.rehearse.simulation.Checkpoint;

/** Describes where a replay differs from the stored history. */
public final class DivergenceText {

  private DivergenceText() {}

  /** A sentence about the first pair of checkpoints that differ. */
  public static String of(Checkpoint recorded, Checkpoint replayed) {
    return "replay diverged at %s: expected hash %s after %s, got %s after %s"
        .formatted(
            DisplayText.clock(Math.min(recorded.atNanos(), replayed.atNanos())),
            recorded.hash(),
            Sentences.count(recorded.events(), "event"),
            replayed.hash(),
            Sentences.count(replayed.events(), "event"));
  }

  /**
   * Describes the first recorded checkpoint that the replay missed or reached with another hash.
   */
  public static String of(ReplayComparison comparison) {
    Checkpoint recorded = comparison.firstUnmatched();
    return comparison
        .difference()
        .map(first -> of(recorded, first.replayed()))
        .orElse(
            "replay diverged at %s: the replay ended before this checkpoint"
                .formatted(DisplayText.clock(recorded.atNanos())));
  }
}
