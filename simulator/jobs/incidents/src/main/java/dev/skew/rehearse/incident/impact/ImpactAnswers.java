package dev.skew.rehearse.incident.impact;

import dev.skew.kernel.text.Keyword;
import dev.skew.kernel.text.TimeZones;
import dev.skew.kernel.text.Timestamp;
import dev.skew.rehearse.incident.Timeline;
import dev.skew.world.fault.Quantities;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Facts as the text that a user reads and enters. */
public final class ImpactAnswers {

  static final Duration MAX_LENGTH = Duration.ofDays(30);

  private static final int MAX_ANSWER = 500;
  private static final int MAX_NAME = 40;
  private static final Duration MAX_DISTANCE = Duration.ofDays(366);

  private static final DateTimeFormatter WITH_OFFSET =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssxxx", Locale.ROOT);

  private static final Pattern ROW = Pattern.compile("(?i)row[- ]?(\\d{1,9})");
  private static final Pattern OFFSET = Pattern.compile("(?i)t ?([-+]) ?(.+)");
  private static final Pattern SHARE = Pattern.compile("(-?\\d*[.,]?\\d+) ?(%|percent)?");
  private static final Set<String> OUTAGE = Set.of("down", "outage", "all", "total", "unavailable");

  private final Map<Topic, String> answers;
  private final Timeline timeline;
  private final Clock clock;

  private ImpactAnswers(Map<Topic, String> answers, Timeline timeline) {
    this.answers = answers;
    this.timeline = timeline;
    this.clock = new Clock(timeline);
  }

  /**
   * Replaces facts with the user's answers. A start or end that was read is dropped if it does not
   * fit the other one as given.
   *
   * @throws IllegalArgumentException if an answer is invalid; the message starts with its topic
   */
  public static Impact apply(Impact read, Map<Topic, String> answers, Timeline timeline) {
    return new ImpactAnswers(answers, timeline).applyTo(read);
  }

  /** Whether the answers give a cause that is not a general kind. */
  public static boolean namesCatalogFault(Map<Topic, String> answers) {
    String cause = answers.get(Topic.CAUSE);
    return cause != null && keyword(cause.strip(), Cause.values()).isEmpty();
  }

  private Impact applyTo(Impact read) {
    Optional<Fact<Long>> start = time(Topic.START, read.start(), this::instant);
    Optional<Long> from = start.map(Fact::value);
    Optional<Fact<Long>> end = time(Topic.END, read.end(), text -> end(text, from));
    Optional<String> misfit = end.flatMap(to -> from.flatMap(at -> misfit(at, to.value())));
    if (misfit.isPresent() && !answers.containsKey(Topic.END)) {
      requireNotAfterRows(from.orElseThrow());
      end = Optional.empty();
    } else if (misfit.isPresent() && !answers.containsKey(Topic.START)) {
      start = Optional.empty();
    } else if (misfit.isPresent()) {
      throw new InvalidAnswerException(Topic.END, misfit.get());
    }
    String cause = answers.get(Topic.CAUSE);
    boolean isKind = !namesCatalogFault(answers);
    Optional<Fact<String>> affected =
        answer(
            Topic.AFFECTED,
            read.affected(),
            text -> Optional.of(serviceName(text)).filter(name -> !name.isEmpty()));
    Optional<Fact<Severity>> severity =
        answer(Topic.SEVERITY, read.severity(), ImpactAnswers::severity);
    boolean keepsSeverity = severity.map(Fact::value).equals(read.severity().map(Fact::value));
    Impact answered =
        new Impact(
            affected,
            severity,
            start,
            end,
            answer(Topic.ENDING, read.ending(), text -> keyword(text, Ending.values())),
            isKind
                ? answer(Topic.CAUSE, read.cause(), text -> keyword(text, Cause.values()))
                : Optional.empty(),
            answer(
                Topic.STATUS,
                read.status(),
                text ->
                    Optional.of(text).filter(it -> it.matches("[45]\\d\\d")).map(Integer::valueOf)),
            // The phases that were read would override a severity that the user gives.
            answer(
                Topic.PHASES,
                read.phases().filter(it -> it.isConfirmed() || keepsSeverity),
                text -> phases(text, from)),
            isKind
                ? read.chain().filter(any -> cause == null)
                : answer(Topic.CAUSE, read.chain(), CauseChain::parse));
    if (answered
            .phases()
            .filter(it -> it.isConfirmed() && !it.value().shares().isEmpty())
            .isPresent()
        && answered.shares().isEmpty()) {
      throw new InvalidAnswerException(
          Topic.PHASES,
          "need an impact of failed requests with a start and an end, and a time between them");
    }
    return answered;
  }

  /** A start after the end and after all rows would replay nothing of the record. */
  private void requireNotAfterRows(long start) {
    int count = timeline.rows().size();
    if (answers.containsKey(Topic.START) && count > 0 && start > clock.at(count - 1)) {
      throw new InvalidAnswerException(
          Topic.START,
          "%s is after the last row, at %s; a time without a zone is in UTC, so add its zone, or give a row such as row-1"
              .formatted(text(start, timeline), text(clock.at(count - 1), timeline)));
    }
  }

  private Optional<Phases> phases(String text, Optional<Long> start) {
    NavigableMap<Long, Double> shares = new TreeMap<>();
    for (String each : text.equalsIgnoreCase("none") ? new String[0] : text.split(",", -1)) {
      String[] parts = each.strip().split(" *= *", -1);
      Optional<Long> at = parts.length == 2 ? end(parts[0], start) : Optional.empty();
      if (at.isEmpty() || !parts[1].matches("100%|\\d?\\d(\\.\\d+)?%")) {
        return Optional.empty();
      }
      shares.put(
          at.get(), new BigDecimal(parts[1].replace("%", "")).movePointLeft(2).doubleValue());
    }
    require(shares.size() <= Phases.MAX, "give at most " + Phases.MAX + " phases");
    return Optional.of(new Phases(shares));
  }

  private Optional<String> misfit(long start, long end) {
    if (end > start && end - start <= MAX_LENGTH.toNanos()) {
      return Optional.empty();
    }
    return Optional.of(
        "%s is %s after the start, %s"
            .formatted(
                text(end, timeline),
                end > start ? "more than 30 days" : "not",
                text(start, timeline)));
  }

  /** The parser returns nothing for an unknown form, and throws for a value out of range. */
  private <T> Optional<Fact<T>> answer(
      Topic topic, Optional<Fact<T>> read, Function<String, Optional<T>> parser) {
    String text = answers.get(topic);
    if (text == null) {
      return read;
    }
    try {
      T value =
          Optional.of(text.strip())
              .filter(answer -> answer.length() <= MAX_ANSWER)
              .flatMap(parser)
              .orElseThrow(() -> new IllegalArgumentException("expected " + topic.form()));
      return Optional.of(
          Fact.given(
              value, read.filter(fact -> fact.value().equals(value)).map(Fact::row).orElse(-1)));
    } catch (IllegalArgumentException e) {
      throw new InvalidAnswerException(topic, String.valueOf(e.getMessage()));
    }
  }

  /** A given time has the row that it names, or that was read, or the first at that time. */
  private Optional<Fact<Long>> time(
      Topic topic, Optional<Fact<Long>> read, Function<String, Optional<Long>> parser) {
    Matcher named = ROW.matcher(answers.getOrDefault(topic, "").strip());
    return answer(topic, read, parser).map(fact -> withRow(named, fact));
  }

  private Fact<Long> withRow(Matcher named, Fact<Long> fact) {
    if (named.matches()) {
      return fact.inRow(Integer.parseInt(named.group(1)) - 1);
    }
    return fact.row() < 0 ? fact.inRow(clock.rowAt(fact.value())) : fact;
  }

  private Optional<Long> instant(String text) {
    Matcher row = ROW.matcher(text);
    if (row.matches()) {
      int number = Integer.parseInt(row.group(1));
      int count = timeline.rows().size();
      require(
          number >= 1 && number <= count,
          "there is no row-" + number + "; the last is row-" + count);
      return Optional.of(clock.at(number - 1));
    }
    Matcher offset = OFFSET.matcher(text);
    Optional<Long> at =
        offset.matches()
            ? duration(offset.group(2))
                .map(length -> length.toNanos() * (offset.group(1).equals("-") ? -1 : 1))
            : Timestamp.parse(text)
                .filter(written -> written.until().isEmpty())
                .flatMap(this::offset);
    require(
        at.isEmpty() || clock.distance(at.get()) <= MAX_DISTANCE.toNanos(),
        "is more than a year from the nearest row");
    return at;
  }

  private Optional<Long> offset(Timestamp written) {
    require(
        timeline.start().isPresent(),
        "the timeline has no dates; give an offset, such as T+5m, or a row");
    require(written.time() != null, "has no time of day");
    require(
        written.zone().isEmpty() || TimeZones.of(written.zone()).isPresent(),
        "the zone " + written.zone() + " is ambiguous; give an offset, such as +02:00");
    Optional<Long> at = clock.offset(written, ZoneOffset.UTC);
    at.ifPresent(inUtc -> requireNotLocal(written, inUtc));
    return at;
  }

  /** Refuses a time that lies outside the rows, and fits them better in the timeline's own zone. */
  private void requireNotLocal(Timestamp written, long inUtc) {
    long local = clock.offset(written, timeline.zone()).orElse(inUtc);
    boolean isAmongRows = clock.at(0) <= inUtc && inUtc <= clock.at(timeline.rows().size() - 1);
    Instant time = timeline.start().orElseThrow().plusNanos(local);
    require(
        isAmongRows || clock.distance(inUtc) <= clock.distance(local),
        "a time without a zone is in UTC, and %s is %s row; add the zone of the timeline, as in '%s', or else UTC"
            .formatted(
                text(inUtc, timeline),
                inUtc < clock.at(0) ? "before the first" : "after the last",
                WITH_OFFSET.format(time.atZone(timeline.zone()))));
  }

  /** An end can also be a duration. */
  private Optional<Long> end(String text, Optional<Long> start) {
    Optional<Duration> length = duration(text.replaceFirst("^\\+", ""));
    if (length.isEmpty()) {
      boolean isTimeOfDay = Timestamp.parse(text).filter(time -> time.date() == null).isPresent();
      return instant(text)
          .map(at -> isTimeOfDay && start.isPresent() ? after(start.get(), at) : at);
    }
    require(start.isPresent(), "a duration needs a start; give the start too");
    require(
        !length.get().isZero() && length.get().compareTo(MAX_LENGTH) <= 0,
        "a duration must be above zero and at most 30 days");
    return Optional.of(start.get() + length.get().toNanos());
  }

  /** Moves a time of day past the start, if it is then on the same day or within 12 hours. */
  private long after(long start, long at) {
    long day = Duration.ofDays(1).toNanos();
    long length = Math.floorMod(at - start, day);
    Instant began = timeline.start().orElseThrow().plusNanos(start);
    long timeOfDay = LocalTime.ofInstant(began, ZoneOffset.UTC).toNanoOfDay();
    return at < start && length < Math.max(day / 2, day - timeOfDay) ? start + length : at;
  }

  /** Reads 1h30m, and also 90 minutes. */
  private static Optional<Duration> duration(String text) {
    if (text.matches(Quantities.DURATION_PATTERN)) {
      return Optional.of(Quantities.duration(text));
    }
    return Word.split(text).stream()
        .filter(word -> word.type().equals("SPAN") && word.text().length() == text.length())
        .findFirst()
        .map(Word::span);
  }

  private static Optional<Severity> severity(String answer) {
    String text = answer.toLowerCase(Locale.ROOT);
    Matcher share = SHARE.matcher(OUTAGE.contains(text) ? "100%" : text);
    if (share.matches()) {
      double value =
          new BigDecimal(share.group(1).replace(',', '.'))
              .movePointLeft(share.group(2) == null ? 0 : 2)
              .doubleValue();
      require(
          value <= 1 || share.group(2) != null,
          "add a unit, as in " + text + "% or " + text + "ms");
      require(value > 0 && value <= 1, "a share must be above 0% and at most 100%");
      return Optional.of(new Severity.Errors(value));
    }
    Optional<Duration> latency = duration(text);
    require(
        latency.stream().allMatch(Severity.Latency::isValid),
        "a latency must be above zero and at most 10m");
    return latency.map(Severity.Latency::new);
  }

  private static <T extends Keyword> Optional<T> keyword(String text, T[] values) {
    return Stream.of(values).filter(value -> value.label().equalsIgnoreCase(text)).findFirst();
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  /** Reduces words to a DNS label that starts with a letter; empty if they have no letter. */
  static String serviceName(String words) {
    String name =
        Normalizer.normalize(words.toLowerCase(Locale.ROOT), Normalizer.Form.NFD)
            .replaceAll("\\p{M}|^the ", "")
            .replaceAll("[^a-z0-9]+", "-")
            .replaceAll("^[^a-z]+", "");
    return name.substring(0, Math.min(name.length(), MAX_NAME)).replaceAll("-$", "");
  }

  /** The value of a fact as an answer, which gives that value again. */
  public static String text(Object value, Timeline timeline) {
    if (value instanceof Long nanos) {
      return timeline
          .start()
          .map(start -> start.plusNanos(nanos).atOffset(ZoneOffset.UTC))
          .map(at -> DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(at).replace('T', ' ') + " UTC")
          .orElseGet(() -> "T" + Quantities.signedDuration(Duration.ofNanos(nanos)));
    }
    if (value instanceof Phases phases) {
      return phases.shares().entrySet().stream()
          .map(each -> text(each.getKey(), timeline) + "=" + Quantities.share(each.getValue()))
          .reduce((first, next) -> first + ", " + next)
          .orElse("none");
    }
    if (value instanceof Severity severity) {
      return text(severity);
    }
    return value instanceof Keyword keyword ? keyword.label() : value.toString();
  }

  static String text(Severity severity) {
    return severity instanceof Severity.Errors errors
        ? Quantities.share(errors.share())
        : Quantities.duration(((Severity.Latency) severity).typical());
  }
}
