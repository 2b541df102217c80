package dev.skew.judge.setting;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The result of a search.
 *
 * @param accepted the best setting, and then its fallbacks; empty if nothing may be proposed
 * @param isHeldOut whether the held-out part took no part in the choice
 * @param rejections the rejections, in the order of the search, which begins with the selection
 *     part
 */
public record Decision<C>(
    Goal goal, List<C> accepted, boolean isHeldOut, List<Rejection<C>> rejections) {

  /** A candidate that was chosen on a part of the evidence, and the first check that it failed. */
  public record Rejection<C>(C candidate, SettingSource.Part part, Obstacle obstacle) {}

  public Optional<C> best() {
    return accepted.stream().findFirst();
  }

  /** Why nothing is proposed: what stopped the candidate that passed the most checks. */
  public Optional<Obstacle> obstacle() {
    if (!accepted.isEmpty()) {
      return Optional.empty();
    }
    Obstacle withoutCandidates = goal == Goal.TIGHTEN ? Obstacle.NO_GAIN : Obstacle.NOISY;
    return Optional.of(
        rejections.stream()
            .map(Rejection::obstacle)
            .max(Comparator.naturalOrder())
            .orElse(withoutCandidates));
  }

  /** The rejected candidates that passed the check for an obstacle, and failed a later one. */
  public List<C> rejectedAfter(Obstacle passed) {
    return rejections.stream()
        .filter(each -> each.obstacle.compareTo(passed) > 0)
        .map(Rejection::candidate)
        .toList();
  }
}
