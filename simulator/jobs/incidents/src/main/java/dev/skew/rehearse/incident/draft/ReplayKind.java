package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.scenario.Replayed;
import java.util.Optional;

/** What a draft replays. */
public enum ReplayKind implements Keyword {
  /** A fault that the record names. */
  CAUSE,
  /** Only what users saw. */
  SYMPTOM,
  /** Nothing: the run has no fault. */
  NONE;

  /** The value of the scenario's {@code replay} key. */
  public Optional<Replayed> replayed() {
    return switch (this) {
      case CAUSE -> Optional.of(Replayed.CAUSE);
      case SYMPTOM -> Optional.of(Replayed.SYMPTOM);
      case NONE -> Optional.empty();
    };
  }
}
