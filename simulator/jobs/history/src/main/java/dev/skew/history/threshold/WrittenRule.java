package dev.skew.history.threshold;

import dev.skew.history.episode.Mark;
import dev.skew.history.episode.MarkedEpisode;
import dev.skew.history.episode.RuleMarks;
import dev.skew.history.episode.StandingAlerts;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.score.Tally;
import dev.skew.judge.verdict.Behavior;
import dev.skew.judge.verdict.Observation;
import dev.skew.judge.verdict.Verdict.Detected;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Observes what a rule that has data in the history did, as it is written.
 *
 * @param tally the tally, with the incidents that it should have caught
 */
record WrittenRule(
    RuleContext context, Peers peers, Tally tally, List<Episode> expected, MissedIncidents misses) {

  List<Observation> observations() {
    List<Detected> detected =
        tally.catches().stream()
            .map(each -> new Detected(each.incident().description(), each.seconds()))
            .toList();
    List<String> missed = unnoticed().stream().map(Episode::description).toList();
    return behavior().stream().map(each -> each.detecting(detected).missing(missed)).toList();
  }

  private List<Observation> behavior() {
    String summary = summary(context.marks(), tally);
    Optional<String> failure = context.result().failure();
    if (failure.isPresent()) {
      return List.of(
          Behavior.QUERY_FAILS.seen("at times: " + failure.get() + "; otherwise " + summary));
    }
    List<Observation> seen = new ArrayList<>();
    double share = unjustifiedShare();
    if (share > StandingAlerts.ALWAYS_SHARE) {
      seen.add(
          Behavior.FIRES_WHEN_HEALTHY.seen(
              "it fires for %.0f %% of the history; %s".formatted(100 * share, summary)));
    }
    ofNoise(context.marks(), tally, context.policy())
        .map(each -> each.seen(summary))
        .ifPresent(seen::add);
    seen.add(inIncidents(summary));
    return seen;
  }

  /** The results of a rule, with its undecided episodes and the pattern of its noise. */
  static String summary(RuleMarks marks, Tally tally) {
    List<MarkedEpisode> open =
        marks.episodes().stream()
            .filter(
                each ->
                    each.mark() == Mark.UNDECIDED
                        || (each.mark().isWanted() && each.incidents().isEmpty()))
            .toList();
    Optional<String> pattern =
        marks
            .patternOf(Mark.NOISE)
            .map(each -> "; its noise is " + each)
            .or(() -> marks.patternOf(Mark.UNDECIDED).map(each -> "; they are " + each));
    return tally.text(MarkedEpisode.count(open)) + pattern.orElse("");
  }

  /** Returns empty if the rule keeps its budget, whatever its undecided episodes were. */
  static Optional<Behavior> ofNoise(RuleMarks marks, Tally tally, SearchPolicy policy) {
    if (!tally.isWithin(policy.pagesPerWeek())) {
      return Optional.of(Behavior.FALSE_ALARMS);
    }
    int undecided = marks.with(Mark.UNDECIDED).size();
    boolean mayBeNoisy = tally.perWeek(tally.noisePages() + undecided) > policy.pagesPerWeek();
    return undecided > 0 && (mayBeNoisy || marks.wanted().isEmpty())
        ? Optional.of(Behavior.AWAITS_REVIEW)
        : Optional.empty();
  }

  private double unjustifiedShare() {
    List<TimeRange> times =
        context.marks().episodes().stream()
            .filter(each -> !each.mark().isWanted() || each.beganAsUsual())
            .flatMap(each -> each.episode().firingTimes().list().stream())
            .toList();
    return (double) new TimeRanges(times).intersect(context.exposure()).millis()
        / Math.max(1, context.exposure().millis());
  }

  private Observation inIncidents(String summary) {
    if (needsTightening()) {
      List<String> reasons = new ArrayList<>();
      if (!unnoticed().isEmpty()) {
        reasons.add(misses.whyMissed(unnoticed()));
      }
      if (!misses.late().isEmpty()) {
        reasons.add(misses.whyLate());
      }
      return Behavior.MISSES_INCIDENT.seen(summary).withRemark(String.join("; ", reasons));
    }
    return tally.caught() > 0 || !context.marks().wanted().isEmpty()
        ? Behavior.FIRES_FOR_FAULT.seen(summary)
        : Behavior.NOT_CONCERNED.seen(summary).withRemark(misses.whyNotConcerned());
  }

  boolean needsTightening() {
    return !unnoticed().isEmpty() || !misses.late().isEmpty();
  }

  /**
   * A rule is not stretched to cover incidents that other rules catch, unless their scope names it.
   */
  private List<Episode> unnoticed() {
    return expected.stream()
        .filter(each -> !tally.hasCaught(each) && context.firstAlertMillis(each).isEmpty())
        .filter(each -> !peers.cover(each, context.rule()))
        .toList();
  }
}
