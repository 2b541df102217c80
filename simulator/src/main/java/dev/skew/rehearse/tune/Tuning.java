package dev.skew.rehearse.tune;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.Undelivered;
import dev.skew.rehearse.ledger.Estimate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What many futures say of a file of alert rules.
 *
 * @param scenario its name
 * @param futures how many were lived through
 * @param cutShort how many of them a broken promise ended early
 * @param virtualMillis how long all of them lasted
 * @param whole all rules together: a fault is found when one of them finds it
 * @param firstBy the rule that finds each fault soonest
 * @param rules in the order of the file
 * @param additions shipped rules for faults that these miss more often than not
 * @param told all receivers together, as the Alertmanager tells them
 * @param receivers who is told, by the name of the receiver
 * @param against another version of the file, over the same futures
 * @param mistakes to be looked at, in the order of the seeds
 * @param paged the notifications that page someone
 * @param baseline the routine events that were run
 * @param notes caveats about the result as a whole
 */
public record Tuning(
    String scenario,
    Seeds seeds,
    int futures,
    int cutShort,
    long virtualMillis,
    Score whole,
    Map<NamedFault, String> firstBy,
    List<OfRule> rules,
    Map<NamedFault, Addition> additions,
    Score told,
    Map<String, Score> receivers,
    Optional<Comparison> against,
    List<Mistake> mistakes,
    Score paged,
    List<Routine> baseline,
    List<String> notes) {

  /** A routine event of a scenario, its weekly rate, and the number of runs that contained it. */
  public record Routine(String scenario, String event, double perWeek, int runs) {}

  /**
   * The notifications of one rule.
   *
   * @param told those to any receiver
   * @param paged those that page someone
   * @param problems why an alert that detected a fault reached no receiver
   */
  public record Delivery(Score told, Score paged, List<Undelivered> problems) {}

  /** Faults that the rules miss more often than not, and for which there is no other rule. */
  public List<NamedFault> missed() {
    return undetected(whole, rules).stream()
        .filter(fault -> !additions.containsKey(fault))
        .toList();
  }

  /** Faults that the rules miss more often than not, even with the recommended settings. */
  static List<NamedFault> undetected(Score whole, List<OfRule> rules) {
    return whole.found().entrySet().stream()
        .filter(each -> 2 * each.getValue().times() < each.getValue().of())
        .map(Map.Entry::getKey)
        .filter(fault -> rules.stream().noneMatch(rule -> isFoundByAdvice(rule, fault)))
        .toList();
  }

  private static boolean isFoundByAdvice(OfRule rule, NamedFault fault) {
    return rule.advice().filter(advice -> advice.after().usuallyDetects(fault)).isPresent();
  }

  /**
   * Which seeds served for what.
   *
   * @param lastOfChoice up to here they served to choose better rules; those after it to prove them
   */
  public record Seeds(long first, long lastOfChoice, long last) {

    /** The first half for the choice. */
    public static Seeds of(long first, long last) {
      return new Seeds(first, first + (last - first + 1) / 2 - 1, last);
    }
  }

  /**
   * A rule.
   *
   * @param name by which it can be told from others
   * @param silence why it never fired; empty where it did
   * @param choice what the sweep over its settings has shown
   * @param advice what to write instead; empty where nothing is better, or was not on fresh seeds
   * @param bounds the benign events that came nearest to its current threshold and {@code for}
   * @param notes why it was left unchanged, and caveats
   * @param gaps its selectors that match nothing in any run, in words
   */
  public record OfRule(
      String name,
      Rule.Alerting rule,
      Score score,
      Optional<Silence> silence,
      Choice choice,
      Optional<Advice> advice,
      List<Bound> bounds,
      List<String> notes,
      Delivery delivery,
      List<String> gaps) {

    /** Whether it fires by design. It then counts neither as a detection nor as noise. */
    public boolean isHeartbeat() {
      return Expressions.isHeartbeat(rule);
    }
  }

  /**
   * A future in which the rules did not do what they are for.
   *
   * @param trial the run that reproduces it
   * @param fromMillis when that began, counted from the start of the run
   * @param untilMillis when it was over, or the run
   * @param alarms rules that fired for nothing
   */
  public record Mistake(Trial trial, long fromMillis, long untilMillis, List<String> alarms) {

    public long seed() {
      return trial.seed();
    }

    /** The missed fault; empty for a false positive. */
    public Optional<NamedFault> fault() {
      return trial.fault();
    }

    /** The routine event of the run, if any. */
    public Optional<String> event() {
      return trial.event().map(Trial.Event::label);
    }

    /** What it is, in a few words. */
    public String what() {
      return fault().map(each -> "missed " + each.label()).orElse("false positive");
    }
  }

  /**
   * Another setting for a rule.
   *
   * @param before the rule as it is, over seeds that had no part in the choice
   * @param after the other one, over the same seeds
   * @param bounds the benign events that limit the new setting
   */
  public record Advice(Version version, Score before, Score after, List<Bound> bounds) {

    /** Whether it is worse in nothing, and faster by more than chance explains. */
    boolean isSignificantlyFaster() {
      return after.blindSeconds() <= before.blindSeconds()
          && after.inVain() <= before.inVain()
          && after.longerBlindThan(before).values().stream().anyMatch(each -> each.high() < 0);
    }
  }

  /**
   * A shipped rule that would do what none of a file does.
   *
   * @param file that it is in
   * @param reads recording rules that it needs, each before those that read it
   * @param score over seeds that had no part in the choice
   */
  public record Addition(String file, Rule.Alerting rule, List<Rule.Recording> reads, Score score) {

    /** How it finds the fault that it is for. */
    public Score.Found of(NamedFault fault) {
      return Optional.ofNullable(score.found().get(fault)).orElseThrow();
    }
  }

  /**
   * A file beside an older one.
   *
   * @param old all rules of the older file together
   * @param blindSeconds how much longer each fault goes unnoticed with the new one, seed by seed;
   *     without those that two seeds had not
   */
  public record Comparison(Score old, Map<NamedFault, Estimate> blindSeconds) {}
}
