package dev.skew.judge.score;

import dev.skew.judge.evidence.Episode;
import dev.skew.judge.evidence.Episodes;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.time.TimeRange;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/** Collects when each harmful episode was first detected. */
public final class Catches {

  private final List<Episode> expected;
  private final IdentityHashMap<Episode, Long> firstMillis =
      new IdentityHashMap<>(2); // never iterated

  /** Takes the episodes to catch, ordered by their start. */
  public Catches(List<Episode> expected) {
    this.expected = expected;
  }

  /**
   * Adds an alert that fired, or was delivered, at some time.
   *
   * @param episodes the episodes that concern the alert
   */
  public void add(Episodes episodes, Firing firing, long atMillis) {
    for (Episode each : episodes.list()) {
      if (episodes.isDetected(each, firing, atMillis)) {
        firstMillis.merge(each, atMillis, Math::min);
      }
    }
  }

  /** The result for the episodes that began in a period, with the false pages of that period. */
  public Tally tally(TimeRange period, int falsePages, int undecidedPages, long exposureMillis) {
    int episodes = 0;
    List<Tally.Catch> catches = new ArrayList<>();
    for (Episode each : expected) {
      if (period.includes(each.range().fromMillis())) {
        episodes++;
        Long atMillis = firstMillis.get(each);
        if (atMillis != null) {
          catches.add(new Tally.Catch(each, atMillis));
        }
      }
    }
    return new Tally(
        episodes, catches, falsePages, undecidedPages, (double) exposureMillis / Tally.WEEK_MILLIS);
  }
}
