package dev.skew.history.threshold;

import dev.skew.judge.evidence.Episode;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * How far some series went in the incidents that a rule did not catch, and how far outside all
 * incidents. All figures are levels, which are higher if they are worse.
 */
final class Prominence {

  private static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

  /** The value in one time. */
  private static final class Extent {
    /** The highest that it kept for the rule's {@code for}. */
    double level = Double.NEGATIVE_INFINITY;

    /** The longest time for which it passed the threshold. */
    long trueMillis;
  }

  private final RuleContext context;
  private final List<Episode> incidents;
  private final int sign;
  private final double cut;
  private final TimeRanges outside;
  private final List<Extent> inIncidents;

  /** The extent of each hour of the history, outside incidents. */
  private final List<Extent> byHour;

  /** Scans tracks, whose values times the sign are compared with the cut. */
  Prominence(
      RuleContext context, List<Episode> incidents, Stream<Track> tracks, int sign, double cut) {
    this.context = context;
    this.incidents = incidents;
    this.sign = sign;
    this.cut = cut;
    TimeRange whole = context.history().range();
    TimeRanges wanted =
        new TimeRanges(
            context.marks().wanted().stream().map(each -> each.episode().activeTime()).toList());
    this.outside =
        TimeRanges.of(whole).minus(context.history().incidents().excused()).minus(wanted);
    this.inIncidents = Stream.generate(Extent::new).limit(incidents.size()).toList();
    this.byHour = Stream.generate(Extent::new).limit(whole.millis() / HOUR_MILLIS + 1).toList();
    tracks.forEach(this::scan);
  }

  private void scan(Track track) {
    context.observer().stopIfCanceled();
    Labels alert = context.scopeLabels().complete(track.labels);
    for (int i = 0; i < incidents.size(); i++) {
      if (incidents.get(i).concerns(alert)) {
        scan(track, incidents.get(i).range(), inIncidents.get(i));
      }
    }
    long start = context.history().range().fromMillis();
    for (TimeRange range : outside.list()) {
      for (long from = range.fromMillis(); from < range.toMillis(); ) {
        int hour = (int) ((from - start) / HOUR_MILLIS);
        long to = Math.min(range.toMillis(), start + (hour + 1) * HOUR_MILLIS);
        scan(track, new TimeRange(from, to), byHour.get(hour));
        from = to;
      }
    }
  }

  private void scan(Track track, TimeRange range, Extent extent) {
    int steps = track.stepsIn(context.rule().forMillis());
    int from = track.countBefore(range.fromMillis());
    int to = track.countBefore(range.toMillis());
    int trueSteps = 0;
    while (trueSteps < Math.min(from, steps) && sign * track.values[from - trueSteps - 1] > cut) {
      trueSteps++;
    }
    for (int i = from; i < to; i++) {
      float level = sign * track.values[i];
      if (level > extent.level && i >= steps) {
        extent.level = Math.max(extent.level, lowestUpTo(track, i, steps, extent.level));
      }
      trueSteps = level > cut ? trueSteps + 1 : 0;
      extent.trueMillis = Math.max(extent.trueMillis, trueSteps * track.stepMillis);
    }
  }

  /** The lowest level of some steps, or any that is no higher than a floor. */
  private double lowestUpTo(Track track, int last, int steps, double floor) {
    double lowest = Double.POSITIVE_INFINITY;
    for (int i = last; i >= last - steps && lowest > floor; i--) {
      float level = sign * track.values[i];
      lowest = Float.isFinite(level) ? Math.min(lowest, level) : Double.NEGATIVE_INFINITY;
    }
    return lowest;
  }

  List<Episode> incidentsIn(TimeRange period) {
    return incidents.stream().filter(each -> period.includes(each.range().fromMillis())).toList();
  }

  double levelIn(Episode incident) {
    return inIncidents.get(incidents.indexOf(incident)).level;
  }

  long trueMillisIn(Episode incident) {
    return inIncidents.get(incidents.indexOf(incident)).trueMillis;
  }

  /** The levels of the separate peaks outside incidents, the highest first. */
  List<Double> peaksIn(TimeRange period) {
    List<Extent> hours = hoursOf(period);
    return IntStream.range(0, hours.size())
        .filter(i -> i == 0 || hours.get(i).level > hours.get(i - 1).level)
        .filter(i -> i == hours.size() - 1 || hours.get(i).level >= hours.get(i + 1).level)
        .mapToObj(i -> hours.get(i).level)
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  /**
   * The longest time outside incidents for which the threshold was passed, up to the rule's {@code
   * for}.
   */
  long longestTrueMillisIn(TimeRange period) {
    return hoursOf(period).stream().mapToLong(each -> each.trueMillis).max().orElse(0);
  }

  /** Takes a period that begins with the history. */
  private List<Extent> hoursOf(TimeRange period) {
    return byHour.subList(
        0, (int) Math.min(byHour.size(), (period.millis() + HOUR_MILLIS - 1) / HOUR_MILLIS));
  }
}
