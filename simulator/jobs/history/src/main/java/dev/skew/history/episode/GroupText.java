package dev.skew.history.episode;

import dev.skew.history.backtest.RuleResult;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.rule.ValueUnit;
import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.YamlText;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeText;
import dev.skew.rehearse.meter.Sentences;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.Collectors;

/** Describes a group of episodes to people. */
final class GroupText {

  private static final int MAX_INCIDENTS = 3;

  private GroupText() {}

  /**
   * For example, {@code on host="ci" every day, beginning between 03:00 and 04:00 UTC}; may be
   * empty.
   */
  static String placeAndTime(EpisodeGroup group, RuleResult result) {
    List<String> parts = new ArrayList<>();
    group.label().map(each -> "on " + each).ifPresent(parts::add);
    group
        .daily()
        .map(each -> days(group, result) + ", beginning " + hours(List.of(each)))
        .ifPresent(parts::add);
    return String.join(" ", parts);
  }

  private static String days(EpisodeGroup group, RuleResult result) {
    long tested = Math.round((double) result.tested().millis() / DailyWindow.DAY_MILLIS);
    long first = group.episodes().get(0).onsetMillis();
    long days =
        group.episodes().stream()
            .mapToLong(
                each -> Math.round((double) (each.onsetMillis() - first) / DailyWindow.DAY_MILLIS))
            .distinct()
            .count();
    return days >= tested ? "every day" : "on %d of %d days".formatted(days, tested);
  }

  /** For example, {@code 14 episodes on host="ci", for 1h10m, up to 99}. */
  static String of(EpisodeGroup group, RuleResult result, int sign, ValueUnit unit) {
    List<String> parts = new ArrayList<>();
    parts.add(Sentences.count(group.episodes().size(), "episode") + " " + placeOf(group, result));
    LongSummaryStatistics millis = group.durations();
    String shortest = TimeText.duration(millis.getMin());
    String longest = TimeText.duration(millis.getMax());
    parts.add("for " + (shortest.equals(longest) ? longest : shortest + " to " + longest));
    double peak = group.peaks().getMax();
    if (Double.isFinite(peak)) {
      parts.add((sign > 0 ? "up to " : "down to ") + unit.text(sign * peak + 0.0, 3));
    }
    return parts.stream().map(String::strip).collect(Collectors.joining(", "));
  }

  /** A clause that names the severity, if some labels have one. */
  static String tier(Labels labels) {
    return labels.has(AnsweredIncidents.TIER) ? ", as " + labels.get(AnsweredIncidents.TIER) : "";
  }

  /** A clause that names some incidents; empty if there are none. */
  static String during(List<Episode> incidents) {
    List<String> names =
        incidents.stream()
            .map(each -> each.title().isEmpty() ? each.description() : "'" + each.title() + "'")
            .toList();
    return names.isEmpty() ? "" : ", during " + Listing.of(names, MAX_INCIDENTS);
  }

  private static String placeOf(EpisodeGroup group, RuleResult result) {
    if (group.isRecurring()) {
      GroupExtent extent = GroupExtent.of(group);
      String days = group.daily().isPresent() ? days(group, result) : period(group);
      return "%s %s, beginning %s".formatted(labels(extent), days, hours(extent.hours())).strip();
    }
    return group.episodes().stream()
        .map(
            each ->
                "at "
                    + TimeText.minute(each.range().fromMillis())
                    + " UTC"
                    + (each.series().isEmpty() ? "" : " on " + each.series()))
        .collect(Collectors.joining(" and "));
  }

  private static String period(EpisodeGroup group) {
    List<RuleEpisode> all = group.episodes();
    return "from %s to %s"
        .formatted(
            TimeText.minute(all.get(0).range().fromMillis()),
            TimeText.minute(all.get(all.size() - 1).range().fromMillis()));
  }

  /** For example, {@code on job="shop" and host="a" or "b" and any pod}; may be empty. */
  private static String labels(GroupExtent extent) {
    List<String> terms = new ArrayList<>();
    extent.shared().forEach((name, value) -> terms.add(name + "=" + YamlText.json(value)));
    extent
        .listed()
        .map(
            each ->
                each.values().stream()
                    .map(YamlText::json)
                    .collect(Collectors.joining(" or ", each.name() + "=", "")))
        .ifPresent(terms::add);
    extent.unlimited().forEach(name -> terms.add("any " + name));
    return terms.isEmpty() ? "" : "on " + String.join(" and ", terms);
  }

  private static String hours(List<DailyWindow> windows) {
    return windows.isEmpty()
        ? "at any time of day"
        : windows.stream()
            .map(each -> "between " + each.from() + " and " + each.to())
            .collect(Collectors.joining(" or ", "", " UTC"));
  }
}
