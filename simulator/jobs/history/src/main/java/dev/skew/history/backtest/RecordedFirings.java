package dev.skew.history.backtest;

import dev.skew.judge.evidence.ScopeLabels;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import dev.skew.observe.time.TimeText;
import dev.skew.rehearse.meter.Sentences;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Reads when an alert really fired from the {@code ALERTS} series, to which Prometheus appends a
 * sample at each evaluation that finds the alert pending or firing.
 */
public final class RecordedFirings {

  private static final String STATE = "alertstate";
  private static final String SEVERITY = "severity";

  private RecordedFirings() {}

  /**
   * The firings under a rule's name and severity, in order of their start. The server may have had
   * another version of the rule at the time.
   */
  static List<Firing> of(Rule.Alerting rule, RuleGroup group, History history) {
    String severity =
        ScopeLabels.of(rule, history.settings().externalLabels()).stated().get(SEVERITY);
    List<Firing> firings = new ArrayList<>();
    for (Series series : RuleOutputs.stored(rule, history)) {
      Labels labels = series.labels();
      if (!labels.get(STATE).equals("firing") || hasOtherSeverity(labels, severity)) {
        continue;
      }
      Labels alert = labels.without(List.of(Labels.NAME, STATE));
      for (TimeRange times : firingTimes(series, group, history).list()) {
        firings.add(firing(rule, alert, times, history.range()));
      }
    }
    firings.sort(Comparator.comparingLong(each -> each.range().fromMillis()));
    return firings;
  }

  /** Rules of several severities often share a name, and then only this label tells them apart. */
  private static boolean hasOtherSeverity(Labels alert, String severity) {
    return !severity.isEmpty() && alert.has(SEVERITY) && !alert.get(SEVERITY).equals(severity);
  }

  /**
   * The times at which a series fired. Each sample covers one interval. Evaluations can be late, so
   * a gap of up to half an interval does not end a firing.
   */
  private static TimeRanges firingTimes(Series series, RuleGroup group, History history) {
    long intervalMillis = evaluationIntervalMillis(series, group, history);
    return Sampling.visibility(Sampling.readAll(series), intervalMillis)
        .coalesce(intervalMillis / 2)
        .intersect(history.range());
  }

  /**
   * The spacing of the samples, or else the group's interval. Samples that are further apart than
   * the lookback are taken to be separate firings, which do not show the interval.
   */
  private static long evaluationIntervalMillis(Series series, RuleGroup group, History history) {
    long spacing = Sampling.shortestInterval(List.of(series)).orElse(group.intervalMillis());
    return spacing <= history.settings().lookbackMillis() ? spacing : group.intervalMillis();
  }

  private static Firing firing(
      Rule.Alerting rule, Labels alert, TimeRange times, TimeRange history) {
    // An alert that fires when the history begins has started at some unknown, earlier time.
    boolean startedEarlier = times.fromMillis() == history.fromMillis();
    long firedMillis = startedEarlier ? history.fromMillis() - 1 : times.fromMillis();
    long activeMillis = firedMillis - rule.forMillis();
    Firing.End end =
        times.toMillis() == history.toMillis() ? Firing.End.STILL_FIRING : Firing.End.RESOLVED;
    // The series has neither the value of the expression nor the annotations.
    return new Firing(alert, activeMillis, firedMillis, times, end, Double.NaN, Map.of());
  }

  /** The number and median length of one or more firings, as in {@code 24 firings of about 4m}. */
  public static String summary(List<Firing> firings) {
    long[] lengths = firings.stream().mapToLong(each -> each.range().millis()).sorted().toArray();
    return Sentences.count(lengths.length, "firing")
        + " of about "
        + TimeText.duration(lengths[lengths.length / 2]);
  }
}
