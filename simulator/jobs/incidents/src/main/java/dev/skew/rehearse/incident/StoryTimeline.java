package dev.skew.rehearse.incident;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.StepRole;
import dev.skew.rehearse.scenario.Story;
import dev.skew.rehearse.scenario.StoryStep;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;

/**
 * The record of an incident that has no file but its scenario.
 *
 * @param timeline the steps whose recorded times are known
 * @param toVirtualNanos maps a row's offset to the scenario's time, which can be compressed
 */
public record StoryTimeline(Timeline timeline, LongUnaryOperator toVirtualNanos) {

  public static StoryTimeline of(Scenario scenario) {
    Story story = Story.of(scenario);
    List<Optional<Instant>> recorded = story.recordedTimes(scenario.start());
    List<Optional<Duration>> fixed = story.fixedTimes();
    List<Integer> dated =
        IntStream.range(0, recorded.size())
            .filter(
                i -> recorded.get(i).isPresent() && story.steps().get(i).role() != StepRole.ROUTINE)
            .boxed()
            .sorted(Comparator.comparing(i -> recorded.get(i).orElseThrow()))
            .toList();
    Instant first = dated.stream().findFirst().flatMap(recorded::get).orElse(scenario.start());

    List<Row> rows = new ArrayList<>();
    NavigableMap<Long, Long> anchors = new TreeMap<>();
    for (int index : dated) {
      StoryStep step = story.steps().get(index);
      Instant time = recorded.get(index).orElseThrow();
      long offsetNanos = Duration.between(first, time).toNanos();
      String kind = story.page().equals(Optional.of(step)) ? "detect" : step.role().label();
      rows.add(
          new Row(
              "",
              index + 1,
              scenario.name(),
              time,
              offsetNanos,
              kind,
              "",
              step.title(),
              "",
              null,
              "",
              ""));
      fixed
          .get(index)
          .map(Duration::toNanos)
          .filter(
              at ->
                  step.command().isPresent()
                      && (anchors.isEmpty() || at > anchors.lastEntry().getValue()))
          .ifPresent(at -> anchors.putIfAbsent(offsetNanos, at));
    }
    if (anchors.isEmpty()) {
      anchors.put(0L, Duration.between(scenario.start(), first).toNanos());
    }
    // A story that shortens its waits still has all its rows within the run.
    long lastNanos = rows.isEmpty() ? 0 : rows.get(rows.size() - 1).offsetNanos();
    long endNanos = scenario.duration().minusSeconds(1).toNanos();
    if (TimeMapping.interpolate(anchors, lastNanos) > endNanos
        && endNanos > anchors.lastEntry().getValue()) {
      anchors.putIfAbsent(lastNanos, endNanos);
    }
    return new StoryTimeline(
        new Timeline(scenario.name(), rows), offset -> TimeMapping.interpolate(anchors, offset));
  }

  /** The position in the story of the step that one of its rows stands for. */
  public static int stepIndexOf(Row row) {
    return row.line() - 1;
  }
}
