package dev.skew.rehearse.incident.impact;

import dev.skew.kernel.text.Keyword;
import dev.skew.kernel.text.Timestamp;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.world.fault.Quantities;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Facts as the text that a user reads and enters. */
public final class ImpactAnswers {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);
  private static final Pattern ROW = Pattern.compile("row-(\\d{1,7})");

  private ImpactAnswers() {}

  /**
   * Replaces facts with the user's answers.
   *
   * @throws IllegalArgumentException if an answer is invalid; the message starts with its topic
   */
  public static Impact apply(Impact read, Map<Topic, String> answers, Timeline timeline) {
    return new Impact(
        answer(answers, Topic.AFFECTED, text -> Fact.given(text, -1)).or(read::affected),
        answer(answers, Topic.SEVERITY, text -> Fact.given(severity(text), -1)).or(read::severity),
        answer(answers, Topic.START, text -> time(text, timeline)).or(read::start),
        answer(answers, Topic.END, text -> time(text, timeline)).or(read::end),
        answer(answers, Topic.ENDING, text -> Fact.given(Ending.valueOf(upper(text)), -1))
            .or(read::ending),
        answer(answers, Topic.CAUSE, text -> Fact.given(Cause.valueOf(upper(text)), -1))
            .or(read::cause));
  }

  private static <T> Optional<Fact<T>> answer(
      Map<Topic, String> answers, Topic topic, Function<String, Fact<T>> parser) {
    try {
      return Optional.ofNullable(answers.get(topic)).map(String::strip).map(parser);
    } catch (IllegalArgumentException | DateTimeException e) {
      throw new IllegalArgumentException(topic.label() + ": expected " + topic.form(), e);
    }
  }

  private static String upper(String text) {
    return text.toUpperCase(Locale.ROOT);
  }

  private static Severity severity(String text) {
    return text.endsWith("%")
        ? new Severity.Errors(Double.parseDouble(text.substring(0, text.length() - 1)) / 100)
        : new Severity.Latency(Duration.parse("PT" + text));
  }

  private static Fact<Long> time(String text, Timeline timeline) {
    Matcher row = ROW.matcher(text);
    if (row.matches()) {
      int index = Integer.parseInt(row.group(1)) - 1;
      return Fact.given(timeline.rows().get(index).offsetNanos(), index);
    }
    Instant at = Timestamp.parse(text).orElseThrow(IllegalArgumentException::new).toInstant();
    return Fact.given(Duration.between(timeline.start().orElseThrow(), at).toNanos(), -1);
  }

  /** The value of a fact as an answer. */
  public static String text(Object value, Timeline timeline) {
    if (value instanceof Long nanos) {
      return timeline
          .start()
          .map(start -> TIME.format(start.plusNanos(nanos)))
          .orElseGet(() -> "T" + Quantities.signedDuration(Duration.ofNanos(nanos)));
    }
    if (value instanceof Severity.Errors errors) {
      return Math.round(errors.share() * 100) + "%";
    }
    if (value instanceof Severity.Latency latency) {
      return Quantities.duration(latency.typical());
    }
    return value instanceof Keyword keyword ? keyword.label() : value.toString();
  }
}
