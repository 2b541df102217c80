package dev.skew.history.episode;

import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The labels and the hours of a recurring group. A question shows them, and its answer covers no
 * others.
 *
 * @param shared the labels that all episodes have
 * @param listed the label that tells most of their series apart with a few values
 * @param unlimited the names of the labels with too many values to show
 * @param hours empty if the episodes begin around the clock
 */
record GroupExtent(
    Labels shared, Optional<Choice> listed, List<String> unlimited, List<DailyWindow> hours) {

  private static final int MAX_VALUES = 6;

  /** A label with the values that it may have. */
  record Choice(String name, List<String> values) {}

  static GroupExtent of(EpisodeGroup group) {
    Map<String, String> shared = new TreeMap<>();
    List<Choice> choices = new ArrayList<>();
    List<String> unlimited = new ArrayList<>();
    valuesIn(group)
        .forEach(
            (name, values) -> {
              if (values.size() == 1) {
                shared.put(name, values.first());
              } else if (values.size() <= MAX_VALUES && !values.contains("")) {
                choices.add(new Choice(name, List.copyOf(values)));
              } else {
                unlimited.add(name);
              }
            });
    return new GroupExtent(
        Labels.of(shared),
        choices.stream().max(Comparator.comparingInt(each -> each.values.size())),
        unlimited,
        group.daily().map(List::of).orElseGet(() -> DailyPattern.hoursOf(group.episodes())));
  }

  /** A series without a label has the empty value. */
  private static SortedMap<String, SortedSet<String>> valuesIn(EpisodeGroup group) {
    List<Labels> series = group.episodes().stream().map(RuleEpisode::series).distinct().toList();
    SortedMap<String, SortedSet<String>> values = new TreeMap<>();
    series.forEach(each -> each.names().forEach(name -> values.put(name, new TreeSet<>())));
    values.forEach((name, own) -> series.forEach(each -> own.add(each.get(name))));
    return values;
  }

  /** An entry of the file of episodes has one value for each label, so a choice needs several. */
  List<Labels> labelsOfEntries() {
    return listed
        .map(choice -> choice.values.stream().map(each -> shared.with(choice.name, each)).toList())
        .orElse(List.of(shared));
  }

  /** An entry also has at most one window. */
  List<Optional<DailyWindow>> hoursOfEntries() {
    return hours.isEmpty() ? List.of(Optional.empty()) : hours.stream().map(Optional::of).toList();
  }
}
