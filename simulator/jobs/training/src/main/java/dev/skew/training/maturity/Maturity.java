package dev.skew.training.maturity;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A team's score.
 *
 * @param findings one per item, in item order
 */
public record Maturity(List<ItemScore> findings) {

  /** The maximum total score. */
  public static final int MAX_POINTS = ItemScore.MAX_POINTS * Item.values().length;

  /** The age up to which a run counts. */
  static final Duration LOOKBACK = Duration.ofDays(30);

  /** The rating of a total score. */
  public enum Band {
    LUCKY(25, "largely unprepared"),
    PATCHY(50, "partly prepared, with major gaps"),
    SOLID(65, "well prepared, with minor gaps"),
    SEASONED(MAX_POINTS, "fully prepared");

    private final int maxPoints;
    private final String description;

    Band(int maxPoints, String description) {
      this.maxPoints = maxPoints;
      this.description = description;
    }

    /** The highest score in this band. */
    public int maxPoints() {
      return maxPoints;
    }

    public String description() {
      return description;
    }
  }

  public Maturity {
    findings = List.copyOf(findings);
  }

  /**
   * Assesses a team.
   *
   * @param runs the runs, in any order; those of the last 30 days count
   */
  public static Maturity of(List<PastRun> runs, Answers answers, Instant now) {
    List<PastRun> latestFirst =
        runs.stream()
            .filter(run -> run.ended().isAfter(now.minus(LOOKBACK)))
            .sorted(Comparator.comparing(PastRun::ended).thenComparing(PastRun::id).reversed())
            .toList();
    return new Maturity(
        Stream.of(Item.values())
            .map(item -> ItemScore.of(item, latestFirst, answers.points().get(item)))
            .toList());
  }

  public int points() {
    return findings.stream().mapToInt(ItemScore::points).sum();
  }

  /** The rating in words. It is withheld while the items that are not assessed could change it. */
  public String verdict() {
    long open = findings.stream().filter(each -> each.source() == ItemScore.Source.OPEN).count();
    boolean isDecided = points() + open * ItemScore.MAX_POINTS <= band().maxPoints();
    return isDecided
        ? band().description()
        : "no rating yet, with %d of %d items assessed"
            .formatted(findings.size() - open, findings.size());
  }

  /** The band of the points so far. */
  public Band band() {
    return Stream.of(Band.values())
        .filter(each -> points() <= each.maxPoints())
        .findFirst()
        .orElseThrow();
  }
}
