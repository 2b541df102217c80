package dev.skew.judge.setting;

import java.util.Optional;

/**
 * What a history shows in favor of a setting.
 *
 * @param gained the incidents that only the new setting catches, or that it catches far sooner
 * @param silenced the episodes of noise in which it does not fire
 */
public record RecordedSupport(int gained, int silenced) implements Support {

  @Override
  public boolean isGain(Goal goal) {
    return goal == Goal.TIGHTEN ? gained > 0 : silenced > 0;
  }

  /** The episodes of a history are marked before the search, which leaves nothing to doubt. */
  @Override
  public Optional<Obstacle> doubt(Goal goal) {
    return Optional.empty();
  }
}
