package dev.skew.judge.score;

import dev.skew.judge.evidence.Episode;
import dev.skew.judge.evidence.RuleEpisodes;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.pager.Deliveries;
import dev.skew.observe.pager.Notification;
import dev.skew.observe.pager.Reach;
import dev.skew.observe.time.TimeRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The episodes that some rules catch together, and the false pages that they cause. The pages are
 * those of the pager, so every figure of a scorecard can be reported.
 */
public final class Scorecard {

  private final TimeRange range;
  private final List<RuleFirings> rules;
  private final Catches catches;
  private final List<FalsePage> falsePages = new ArrayList<>();
  private final IdentityHashMap<Firing, Integer> ruleIndexes =
      new IdentityHashMap<>(); // never iterated

  /**
   * Scores rules in a range.
   *
   * @param expected the episodes to catch, ordered by their start
   * @param deliveries the deliveries of the firings of these rules, and possibly of others
   * @param reach how far an alert must get to catch an episode. Unless that is a page, any
   *     notification can be a false page.
   */
  public Scorecard(
      TimeRange range,
      List<Episode> expected,
      List<RuleFirings> rules,
      Deliveries deliveries,
      Reach reach) {
    this.range = range;
    this.rules = rules;
    this.catches = new Catches(expected);
    for (int rule = 0; rule < rules.size(); rule++) {
      RuleEpisodes episodes = rules.get(rule).episodes();
      for (Firing each : rules.get(rule).firings()) {
        ruleIndexes.put(each, rule);
        deliveries
            .of(each)
            .millisOf(reach)
            .ifPresent(at -> catches.add(episodes.of(each.labels()), each, at));
      }
    }
    for (Notification each : deliveries.notifications()) {
      if (each.atMillis() >= range.fromMillis()) {
        addIfFalse(each, reach == Reach.PAGED ? each.paging() : each.subjects());
      }
    }
  }

  /** One justified alert justifies the whole notification. */
  private void addIfFalse(Notification notification, List<Firing> subjects) {
    SortedSet<Integer> blamed = new TreeSet<>();
    long firstMillis = Long.MAX_VALUE;
    boolean isUndecided = false;
    for (Firing each : subjects) {
      Integer rule = ruleIndexes.get(each);
      if (rule == null) {
        continue;
      }
      if (rules.get(rule).episodes().excuse(notification, each)) {
        return;
      }
      long causedMillis =
          notification.reason() == Notification.Reason.REPEAT
              ? notification.atMillis()
              : each.fromMillis();
      if (rules.get(rule).exposure().contains(causedMillis)) {
        blamed.add(rule);
        isUndecided |= rules.get(rule).episodes().isUndecided(each);
        firstMillis = Math.min(firstMillis, causedMillis);
      }
    }
    if (!blamed.isEmpty()) {
      falsePages.add(new FalsePage(notification, firstMillis, List.copyOf(blamed), isUndecided));
    }
  }

  /** The false pages, in time order, with the copies to further receivers. */
  public List<FalsePage> falsePagesByReceiver() {
    return Collections.unmodifiableList(falsePages);
  }

  /** In time order, each once. */
  public List<FalsePage> falsePages() {
    Map<Integer, FalsePage> bySerial = new LinkedHashMap<>();
    falsePages.forEach(each -> bySerial.putIfAbsent(each.notification().serial(), each));
    return List.copyOf(bySerial.values());
  }

  public Tally whole() {
    return in(range);
  }

  public Tally in(TimeRange period) {
    List<FalsePage> pages =
        falsePages().stream().filter(each -> period.includes(timeOf(each))).toList();
    long[] exposures =
        rules.stream().mapToLong(each -> each.exposure().millisWithin(period)).toArray();
    long exposure =
        FalsePage.jointExposureMillis(
                pages.stream().mapToLong(each -> exposures[each.rules().get(0)]))
            .orElse(LongStream.of(exposures).max().orElse(0));
    int undecided = (int) pages.stream().filter(FalsePage::isUndecided).count();
    return catches
        .tally(period, pages.size(), undecided, exposure)
        .withNoiseWarnings(noiseWarningsAmong(pages));
  }

  /** A notification is a page if any of its copies is. */
  private int noiseWarningsAmong(List<FalsePage> notifications) {
    Set<Integer> paging =
        falsePages.stream()
            .map(FalsePage::notification)
            .filter(Notification::isPage)
            .map(Notification::serial)
            .collect(Collectors.toSet());
    return (int)
        notifications.stream()
            .filter(each -> !each.isUndecided() && !paging.contains(each.notification().serial()))
            .count();
  }

  public LongStream falsePageTimes() {
    return falsePages().stream().mapToLong(this::timeOf);
  }

  /** A page at the very end of the range belongs to its last period. */
  private long timeOf(FalsePage page) {
    return Math.min(page.causedMillis(), range.toMillis() - 1);
  }
}
