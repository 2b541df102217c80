package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.rehearse.incident.read.TimelineFile;
import dev.skew.rehearse.incident.read.TimelineReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;

/** The incidents in the {@code incidents} directory of the built-in scenarios. */
public final class BuiltInIncidents {

  private static final String TIMELINE = ".timeline.jsonl";
  private static final long SECOND = Duration.ofSeconds(1).toNanos();

  /**
   * For each incident, pairs of an offset and its virtual time, in seconds. Times between two pairs
   * are interpolated. The last pair keeps rows that the scenario does not model inside its run.
   */
  private static final SortedMap<String, List<Integer>> ANCHORS =
      new TreeMap<>(
          Map.of(
              "cloudflare-2020", List.of(0, 60, 360, 420, 23_820, 535),
              "dynamodb-2015", List.of(0, 30, 10_020, 130, 17_460, 205, 30_780, 235),
              "facebook-2010", List.of(0, 30, 9_000, 180),
              "github-2018", List.of(0, 30, 43, 73, 28_740, 110, 44_400, 153, 87_060, 205),
              "gitlab-2017", List.of(-2_400, 20, 0, 30, 14_400, 90, 26_280, 140, 87_240, 175),
              "leap-second-2017", List.of(0, 60, 5_400, 150, 24_300, 465),
              "roblox-2021", List.of(-85_020, 5, 0, 30, 195_780, 193, 270_480, 235)));

  private BuiltInIncidents() {}

  /** Sorted by name. An installation without the scenarios has none. */
  public static List<BuiltInIncident> all() {
    return ANCHORS.keySet().stream().flatMap(name -> find(name).stream()).toList();
  }

  public static Optional<BuiltInIncident> find(String name) {
    return clock(name)
        .filter(clock -> Files.isRegularFile(file(name + TIMELINE)))
        .map(clock -> new BuiltInIncident(name, timeline(name), text(name + ".yaml"), clock));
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

  private static Timeline timeline(String name) {
    String file = name + TIMELINE;
    TimelineReader.Options options =
        new TimelineReader.Options(null, null, Instant.parse("2100-01-01T00:00:00Z"));
    try {
      return TimelineReader.read(List.of(new TimelineFile(file, text(file))), options)
          .incidents()
          .get(0);
    } catch (BadFileException e) {
      throw new IllegalStateException("invalid built-in timeline: " + e.getMessage(), e);
    }
  }

  private static Path file(String name) {
    return Path.of(System.getProperty("skew.scenarios", "scenarios"), "incidents", name);
  }

  private static String text(String name) {
    try {
      return Files.readString(file(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
