package dev.skew.rehearse.maturity;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an item has earned.
 *
 * @param points from 0 to 5
 * @param evidence where the points come from
 * @param next what earns another one; empty where there is none to earn
 */
public record Finding(Item item, int points, Source source, String evidence, String next) {

  static final int MOST = 5;

  /** Who says so. */
  public enum Source {
    /** Past runs. */
    MEASURED,
    /** The team. */
    ANSWERED,
    /** Nobody: the team has to be asked. */
    OPEN
  }

  /**
   * Evidence goes before what a team says of itself.
   *
   * @param runs the latest first
   */
  static Finding of(Item item, List<PastRun> runs, @Nullable Integer answer) {
    List<Boolean> cases = item.proof().cases().apply(runs).stream().limit(MOST).toList();
    if (!cases.isEmpty()) {
      return measured(item, cases);
    }
    if (answer == null) {
      String deed = item.proof().deed();
      return new Finding(item, 0, Source.OPEN, "", deed.isEmpty() ? nextAnswer(0) : deed);
    }
    return new Finding(
        item,
        answer,
        Source.ANSWERED,
        Answers.SCALE.get(answer),
        answer == MOST ? "" : nextAnswer(answer));
  }

  private static String nextAnswer(int points) {
    return "reach the level \"" + Answers.SCALE.get(points + 1) + "\"";
  }

  private static Finding measured(Item item, List<Boolean> cases) {
    int points = shown(cases);
    String evidence =
        "%s: %d of %s%d"
            .formatted(
                item.proof().what(), points, cases.size() == MOST ? "the last " : "", cases.size());
    int times = timesToNext(cases);
    String next = item.proof().deed() + (times == 1 ? "" : ", " + times + " times");
    return new Finding(item, points, Source.MEASURED, evidence, points == MOST ? "" : next);
  }

  /** An old success may leave the last five when a new one comes in. */
  private static int timesToNext(List<Boolean> cases) {
    int times = 1;
    while (times < MOST
        && times + shown(cases.stream().limit(MOST - times).toList()) <= shown(cases)) {
      times++;
    }
    return times;
  }

  private static int shown(List<Boolean> cases) {
    return (int) cases.stream().filter(isShown -> isShown).count();
  }
}
