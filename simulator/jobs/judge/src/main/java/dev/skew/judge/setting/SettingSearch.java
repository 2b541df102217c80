package dev.skew.judge.setting;

import dev.skew.judge.setting.Decision.Rejection;
import dev.skew.judge.setting.SettingSource.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses a better setting for one rule on a part of the evidence, and confirms it on the rest.
 * Estimates only narrow the candidates down: every accepted setting has been measured.
 *
 * <p>Evidence that cannot be repeated has two last resorts: a setting that is fitted to all of it,
 * and then one that only silences the rule.
 */
public final class SettingSearch<C extends Candidate> {

  private final SettingSource<C> source;
  private final Goal goal;
  private final Acceptance acceptance;
  private final List<Rejection<C>> rejections = new ArrayList<>();

  private SettingSearch(SettingSource<C> source, Goal goal) {
    this.source = source;
    this.goal = goal;
    this.acceptance = new Acceptance(goal, source.isSilenceWanted());
  }

  /** Tries to loosen a noisy rule, and to tighten any other. */
  public static <C extends Candidate> Decision<C> run(SettingSource<C> source) {
    if (!source.isNoisy()) {
      return new SettingSearch<>(source, Goal.TIGHTEN).decide();
    }
    Decision<C> loosened = new SettingSearch<>(source, Goal.LOOSEN).decide();
    if (loosened.best().isPresent() || source.isRepeatable()) {
      return loosened;
    }
    return new SettingSearch<>(source, Goal.SILENCE).decide();
  }

  private Decision<C> decide() {
    List<C> confirmed = chooseOn(Part.SELECTION);
    if (!confirmed.isEmpty() || source.isRepeatable()) {
      return new Decision<>(goal, confirmed, /* isHeldOut= */ true, List.copyOf(rejections));
    }
    List<C> fitted = chooseOn(Part.WHOLE);
    return new Decision<>(goal, fitted, /* isHeldOut= */ false, List.copyOf(rejections));
  }

  private List<C> chooseOn(Part part) {
    List<C> ranked = source.rank(promisingOn(part));
    for (int i = 0; i < ranked.size(); i++) {
      C candidate = ranked.get(i);
      Optional<Obstacle> obstacle = measuredObstacle(candidate, part);
      if (obstacle.isEmpty()) {
        return withFallbacks(candidate, ranked.subList(i + 1, ranked.size()), part);
      }
      rejections.add(new Rejection<>(candidate, part, obstacle.get()));
    }
    return List.of();
  }

  private List<C> promisingOn(Part part) {
    List<C> promising = new ArrayList<>();
    for (C candidate : source.candidates(goal, part)) {
      acceptance
          .obstacleTo(candidate.estimate())
          .ifPresentOrElse(
              obstacle -> rejections.add(new Rejection<>(candidate, part, obstacle)),
              () -> promising.add(candidate));
    }
    return promising;
  }

  private Optional<Obstacle> measuredObstacle(C candidate, Part part) {
    Optional<Obstacle> obstacle = acceptance.obstacleTo(candidate.measure());
    if (obstacle.isEmpty() && part == Part.SELECTION && !candidate.holdout().confirms(goal)) {
      return Optional.of(Obstacle.NOT_CONFIRMED);
    }
    return obstacle;
  }

  private List<C> withFallbacks(C chosen, List<C> runnersUp, Part part) {
    Stream<C> fallbacks =
        source.fallbacks(chosen, runnersUp).stream()
            .filter(each -> measuredObstacle(each, part).isEmpty());
    return Stream.concat(Stream.of(chosen), fallbacks).toList();
  }
}
