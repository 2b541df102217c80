package dev.skew.history.review;

import dev.skew.history.episode.Answer;
import dev.skew.history.episode.DailyWindow;
import dev.skew.history.episode.Mark;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.time.TimeRange;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.FileParser;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads a file of episodes. Every value is taken as text, so YAML's types cannot change it. */
public final class AnswerReader {

  private static final YamlTree.Kind KIND = new YamlTree.Kind("a file of episodes", "version: 1");
  private static final List<String> BOUNDS =
      List.of("starts", "shortest", "longest", "lowest", "highest");
  private static final String[] KEYS =
      Stream.concat(Stream.of("alert", "mark", "labels", "during"), BOUNDS.stream())
          .toArray(String[]::new);

  private static final String MARK = "real, early-warning or noise";
  private static final String RANGE =
      "a start and a later end with their zone, such as 2026-11-02T08:00Z..2026-11-02T09:30Z";
  private static final String WINDOW = "two times of day in UTC, such as '23:30..01:00'";
  private static final String DURATION = "a duration such as 15m or 1h30m";
  private static final String NUMBER = "a number such as 120 or 0.05";

  private final YamlValue entry;
  private final Map<String, YamlValue> fields;

  private AnswerReader(YamlValue entry) {
    this.entry = entry;
    this.fields = entry.fields(KEYS);
  }

  /**
   * A blank text has no answers.
   *
   * @throws BadInputException with all problems of the file
   */
  public static List<Answer> read(String name, String text) {
    if (text.isBlank()) {
      return List.of();
    }
    return FileParser.parseInput(() -> YamlValue.parse(name, text, KIND, AnswerReader::answersIn));
  }

  private static List<Answer> answersIn(YamlValue root) {
    if (!root.isMap()) {
      root.reject("expected a map with version: 1 and a list of episodes");
      return List.of();
    }
    YamlValue version = root.at("version");
    if (version == null) {
      root.reject("version is required; start the file with version: 1");
    } else if (!version.textAt().equals("1")) {
      version.reject("this release reads only version 1; write 1, or upgrade Skew");
      return List.of();
    }
    YamlValue entries = root.fields("version", "episodes").get("episodes");
    return entries == null
        ? List.of()
        : entries.items().stream().flatMap(each -> answerIn(each).stream()).toList();
  }

  private static Optional<Answer> answerIn(YamlValue entry) {
    if (!entry.isMap()) {
      entry.reject("expected a map with alert and mark");
      return Optional.empty();
    }
    return new AnswerReader(entry).answer();
  }

  private Optional<Answer> answer() {
    require("alert", "the name of the alert");
    require("mark", MARK);
    rejectEmptyValues();
    Optional<String> alert = value("alert", "the name of an alert", AnswerReader::name);
    Optional<Mark> mark = value("mark", MARK, AnswerReader::mark);
    Labels labels = labels();
    Optional<TimeRange> during = value("during", RANGE, AnswerReader::range);
    Answer.Likeness likeness = likeness();
    if (fields.containsKey("during")) {
      BOUNDS.forEach(
          key -> reject(key, "cannot be combined with during, which is one episode; remove one"));
    }
    return alert.flatMap(name -> mark.map(it -> new Answer(name, it, labels, during, likeness)));
  }

  private void require(String key, String expected) {
    if (entry.at(key) == null) {
      entry.reject("%s is required; add it with %s".formatted(key, expected));
    }
  }

  /** Ignoring an unfinished bound would extend the answer to other episodes. */
  private void rejectEmptyValues() {
    for (String key : KEYS) {
      YamlValue value = entry.at(key);
      if (value != null && value.isEmpty()) {
        value.rejectKey("has no value; give one, or remove the key");
      }
    }
  }

  private Labels labels() {
    YamlValue given = fields.get("labels");
    if (given == null) {
      return Labels.EMPTY;
    }
    Map<String, String> labels = new TreeMap<>();
    for (Map.Entry<String, YamlValue> each : given.entries().entrySet()) {
      String text = each.getValue().textAt();
      if (text.isEmpty()) {
        each.getValue().rejectKey("expected the value of the label, such as 'ci'");
      }
      labels.put(each.getKey(), text);
    }
    return Labels.of(labels);
  }

  private Answer.Likeness likeness() {
    Optional<Duration> shortest = value("shortest", DURATION, AnswerReader::duration);
    Optional<Duration> longest = value("longest", DURATION, AnswerReader::duration);
    Optional<Double> lowest = value("lowest", NUMBER, AnswerReader::number);
    Optional<Double> highest = value("highest", NUMBER, AnswerReader::number);
    if (shortest.isPresent()
        && longest.isPresent()
        && shortest.get().compareTo(longest.get()) > 0) {
      reject("shortest", "is above longest, so no episode fits; swap them");
    }
    if (lowest.isPresent() && highest.isPresent() && lowest.get() > highest.get()) {
      reject("lowest", "is above highest, so no episode fits; swap them");
    }
    return new Answer.Likeness(
        value("starts", WINDOW, AnswerReader::window),
        shortest,
        longest,
        lowest.map(OptionalDouble::of).orElse(OptionalDouble.empty()),
        highest.map(OptionalDouble::of).orElse(OptionalDouble.empty()));
  }

  private void reject(String key, String message) {
    Optional.ofNullable(fields.get(key)).ifPresent(value -> value.rejectKey(message));
  }

  /** Returns empty if the key is absent, or if its value is invalid, which is reported. */
  private <T> Optional<T> value(String key, String expected, Function<String, T> parser) {
    YamlValue value = fields.get(key);
    if (value == null) {
      return Optional.empty();
    }
    try {
      return Optional.of(parser.apply(value.textAt()));
    } catch (IllegalArgumentException | DateTimeException | ArithmeticException e) {
      value.reject("expected " + expected);
      return Optional.empty();
    }
  }

  private static String name(String text) {
    check(!text.isEmpty());
    return text;
  }

  private static Mark mark(String text) {
    return Stream.of(Mark.values())
        .filter(each -> each != Mark.UNDECIDED && each.label().equals(text))
        .findFirst()
        .orElseThrow(IllegalArgumentException::new);
  }

  /** Relative times are not accepted, because they would mean another episode each day. */
  private static TimeRange range(String text) {
    List<Long> millis = ends(text, end -> OffsetDateTime.parse(end).toInstant().toEpochMilli());
    check(millis.get(0) < millis.get(1));
    return new TimeRange(millis.get(0), millis.get(1));
  }

  private static DailyWindow window(String text) {
    List<LocalTime> times = ends(text, LocalTime::parse);
    return new DailyWindow(times.get(0), times.get(1));
  }

  private static <T> List<T> ends(String text, Function<String, T> parser) {
    String[] ends = text.split("\\.\\.", -1);
    check(ends.length == 2);
    return Stream.of(ends).map(String::strip).map(parser).toList();
  }

  private static Duration duration(String text) {
    return Duration.ofMillis(Durations.parse(text));
  }

  private static double number(String text) {
    double number = Double.parseDouble(text);
    // Java would read a duration such as 5d as a number.
    check(Double.isFinite(number) && Character.isDigit(text.charAt(text.length() - 1)));
    return number;
  }

  private static void check(boolean isValid) {
    if (!isValid) {
      throw new IllegalArgumentException();
    }
  }
}
