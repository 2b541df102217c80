package dev.skew.rehearse.incident.draft;

import dev.skew.incidents.read.TimelineFile;
import dev.skew.incidents.read.TimelineReader;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.BundledText;
import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.incident.StoryTimeline;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/** The incidents in the {@code incidents} directory of the built-in scenarios. */
public final class BuiltInIncidents {

  private static final String DIRECTORY = "incidents/";
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  /** The anchors of each incident: offsets alternating with their virtual times, in seconds. */
  private static final SortedMap<String, List<Integer>> ANCHORS = readAnchors();

  private BuiltInIncidents() {}

  /** Sorted by name. An installation without the scenarios has none. */
  public static List<BuiltInIncident> all() {
    return Catalog.installed().list(EntryKind.SCENARIO).stream()
        .map(Catalog.Entry::name)
        .filter(name -> name.startsWith(DIRECTORY))
        .sorted()
        .flatMap(name -> find(name.substring(DIRECTORY.length())).stream())
        .toList();
  }

  /** An incident without a timeline file has the steps of its scenario as rows. */
  public static Optional<BuiltInIncident> find(String name) {
    return Catalog.installed()
        .find(EntryKind.SCENARIO, DIRECTORY + name)
        .map(Catalog.Entry::text)
        .map(text -> withTimelineFile(name, text).orElseGet(() -> ofStory(name, text)));
  }

  private static Optional<BuiltInIncident> withTimelineFile(String name, String text) {
    Optional<LongUnaryOperator> clock = clock(name);
    return clock
        .flatMap(any -> Catalog.installed().find(EntryKind.TIMELINE, name))
        .map(entry -> new BuiltInIncident(name, timeline(entry), text, clock.get()));
  }

  private static BuiltInIncident ofStory(String name, String text) {
    try {
      StoryTimeline story = StoryTimeline.of(ScenarioReader.read(name, text));
      return new BuiltInIncident(name, story.timeline(), text, story.toVirtualNanos());
    } catch (ScenarioException e) {
      throw new IllegalStateException("invalid built-in incident: " + e.getMessage(), e);
    }
  }

  /** Maps the offsets of a built-in incident to the virtual time of its scenario. */
  public static Optional<LongUnaryOperator> clock(String name) {
    return Optional.ofNullable(ANCHORS.get(name))
        .map(anchors -> offset -> interpolate(anchors, offset));
  }

  private static long interpolate(List<Integer> anchors, long offsetNanos) {
    int next = 2;
    while (next + 2 < anchors.size() && anchors.get(next) * SECOND < offsetNanos) {
      next += 2;
    }
    double slope =
        (double) (anchors.get(next + 1) - anchors.get(next - 1))
            / (anchors.get(next) - anchors.get(next - 2));
    long millis = Math.round(slope * (double) (offsetNanos - anchors.get(next - 2) * SECOND) / 1e6);
    return anchors.get(next - 1) * SECOND + Duration.ofMillis(millis).toNanos();
  }

  private static Timeline timeline(Catalog.Entry entry) {
    TimelineReader.Options options =
        new TimelineReader.Options(null, null, Instant.parse("2100-01-01T00:00:00Z"));
    try {
      return TimelineReader.read(List.of(new TimelineFile(entry.fileName(), entry.text())), options)
          .incidents()
          .get(0);
    } catch (BadFileException e) {
      throw new IllegalStateException("invalid built-in timeline: " + e.getMessage(), e);
    }
  }

  private static SortedMap<String, List<Integer>> readAnchors() {
    SortedMap<String, List<Integer>> anchors = new TreeMap<>();
    for (String line : BundledText.lines(BuiltInIncidents.class, "anchors.txt")) {
      List<String> words = List.of(line.split("[ =]+"));
      anchors.put(words.get(0), words.stream().skip(1).map(Integer::valueOf).toList());
    }
    return anchors;
  }
}
