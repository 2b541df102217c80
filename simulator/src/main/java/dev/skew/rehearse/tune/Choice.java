package dev.skew.rehearse.tune;

import dev.skew.rehearse.tune.Score.Found;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a sweep over the versions of a rule has shown.
 *
 * @param tried all versions with their scores, the rule as it is first
 * @param front those of which no other is both quicker and calmer, the quickest first
 * @param best the one to take instead of the rule; empty where it is as good as any
 */
public record Choice(List<Tried> tried, List<Tried> front, Optional<Tried> best) {

  /** A version and what became of it. */
  public record Tried(Version version, Score score) {

    boolean isNoWorseThan(Tried other) {
      return blind() <= other.blind() && inVain() <= other.inVain();
    }

    private boolean isAsGoodAs(Tried other) {
      return blind() == other.blind() && inVain() == other.inVain();
    }

    private double blind() {
      return score.blindSeconds();
    }

    private double inVain() {
      return score.noise().stream().mapToDouble(each -> each.firings() / each.weeks()).sum();
    }
  }

  /**
   * Finds the front.
   *
   * @param tried the rule as it is first
   */
  static Choice of(List<Tried> tried, Optional<Tried> best) {
    List<Tried> front = new ArrayList<>();
    for (Tried each :
        tried.stream()
            .sorted(
                Comparator.comparingDouble(Tried::blind)
                    .thenComparingDouble(Tried::inVain)
                    .thenComparingInt(other -> other.version().steps()))
            .toList()) {
      if (each.score().findsAnything()
          && front.stream().noneMatch(other -> other.isNoWorseThan(each))) {
        front.add(each);
      }
    }
    return new Choice(tried, front, best);
  }

  /** How long the faults that any version finds go unnoticed with this one, on average. */
  public double unnoticedSeconds(Tried version) {

    return version.score().found().entrySet().stream()
        .filter(each -> tried.stream().anyMatch(other -> other.score().times(each.getKey()) > 0))
        .map(Map.Entry::getValue)
        .mapToDouble(Found::meanBlindSeconds)
        .average()
        .orElse(0);
  }

  /** One version for each outcome that can be had, the rule as it is first. */
  public List<Tried> distinct() {
    List<Tried> distinct = new ArrayList<>(tried.subList(0, 1));
    tried.stream()
        .skip(1)
        .sorted(Comparator.comparingInt(each -> each.version().steps()))
        .filter(each -> each.score().findsAnything())
        .forEach(
            each -> {
              if (distinct.stream().noneMatch(each::isAsGoodAs)) {
                distinct.add(each);
              }
            });
    return distinct;
  }
}
