package dev.skew.rehearse.maturity;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A team's score.
 *
 * @param findings for every item, in their order
 */
public record Maturity(List<Finding> findings) {

  /** All points that there are. */
  public static final int MOST = Finding.MOST * Item.values().length;

  /** How long a run counts. */
  static final Duration MEMORY = Duration.ofDays(30);

  /** What a score comes to. */
  public enum Band {
    LUCKY(25, "largely unprepared"),
    PATCHY(50, "partly prepared, with major gaps"),
    SOLID(65, "well prepared, with minor gaps"),
    SEASONED(MOST, "fully prepared");

    private final int last;
    private final String words;

    Band(int last, String words) {
      this.last = last;
      this.words = words;
    }

    /** The most points that belong to it. */
    public int last() {
      return last;
    }

    public String words() {
      return words;
    }
  }

  public Maturity {
    findings = List.copyOf(findings);
  }

  /**
   * Judges a team.
   *
   * @param runs in any order; those of the last 30 days count
   */
  public static Maturity of(List<PastRun> runs, Answers answers, Instant now) {
    List<PastRun> latestFirst =
        runs.stream()
            .filter(run -> run.ended().isAfter(now.minus(MEMORY)))
            .sorted(Comparator.comparing(PastRun::ended).thenComparing(PastRun::id).reversed())
            .toList();
    return new Maturity(
        Stream.of(Item.values())
            .map(item -> Finding.of(item, latestFirst, answers.points().get(item)))
            .toList());
  }

  public int points() {
    return findings.stream().mapToInt(Finding::points).sum();
  }

  public Band band() {
    return Stream.of(Band.values())
        .filter(each -> points() <= each.last())
        .findFirst()
        .orElseThrow();
  }
}
