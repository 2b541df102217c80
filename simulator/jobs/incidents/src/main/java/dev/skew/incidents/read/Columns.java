package dev.skew.incidents.read;

import dev.skew.incidents.read.SourceRecord.Field;
import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.TimeZones;
import dev.skew.kernel.text.Timestamp;
import dev.skew.kernel.text.YamlNodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Maps the column headers of a table, or the keys of a JSON object, to the fields of a row. */
final class Columns {

  static final String DATETIME = "datetime";
  static final String OFFSET = "offset_s";
  static final String MESSAGE = "message";

  /** A column with only dates or only zones, which completes {@link #DATETIME}. */
  static final String DATE = "date";

  static final String ZONE = "zone";

  /**
   * A column with the end of each event, which becomes part of the message as that of a range does.
   */
  static final String END = "end";

  /** The message of a row with an {@link #END}, without that addition. */
  static final String SUBJECT = "subject";

  private static final List<String> FIELDS =
      List.of(
          "incident",
          DATETIME,
          "date_only",
          OFFSET,
          "timestamp_desc",
          "actor",
          MESSAGE,
          "fault",
          "args",
          "metric",
          "value",
          "labels",
          "grade",
          "source");

  /** Headers in common use, as patterns over normalized names. */
  private static final List<Alias> ALIASES =
      BundledText.lines(Columns.class, "headers.txt").stream()
          .map(line -> line.split(": ", 2))
          .map(parts -> new Alias(parts[0], Pattern.compile(parts[1])))
          .toList();

  private static final Pattern BRACKETS = Pattern.compile("[(\\[][^()\\[\\]]*[)\\]]");
  private static final Pattern SEPARATORS = Pattern.compile("[^\\p{L}\\d]+");
  private static final Pattern MINUTES = Pattern.compile("(?i).*(?<![a-z])(m|mins?|minutes)\\W*");

  private record Alias(String field, Pattern pattern) {}

  private final List<String> headers;

  /** The field of each column; empty for one that is ignored. */
  private final List<String> fields = new ArrayList<>();

  Columns(List<String> headers) {
    this.headers = headers;
    // The format's own names take precedence over every alias.
    headers.forEach(header -> fields.add(FIELDS.contains(header) ? header : ""));
    boolean hasOwnTime = hasTime();
    boolean hasOwnMessage = fields.contains(MESSAGE);
    for (int i = 0; i < headers.size(); i++) {
      String field = fields.get(i).isEmpty() ? alias(headers.get(i)) : "";
      boolean isTime = List.of(DATETIME, OFFSET, DATE, END).contains(field);
      boolean isFree = field.equals(MESSAGE) ? !hasOwnMessage : !fields.contains(field);
      if (!field.isEmpty() && isFree && !(isTime && hasOwnTime)) {
        fields.set(i, field);
      }
    }
    if (!fields.contains(DATETIME) && fields.contains(DATE)) {
      fields.set(fields.indexOf(DATE), DATETIME);
    }
  }

  /** The field that a header means, or the empty string. A header that is a zone means a time. */
  private static String alias(String header) {
    if (header.length() > 100 || header.chars().noneMatch(Character::isLetter)) {
      return "";
    }
    String name = normalized(header);
    if (name.isEmpty()) {
      return TimeZones.find(header).isEmpty() ? "" : DATETIME;
    }
    String joined = name.replace(' ', '_');
    if (FIELDS.contains(joined)) {
      return joined;
    }
    return ALIASES.stream()
        .filter(each -> each.pattern.matcher(name).matches())
        .map(Alias::field)
        .findFirst()
        .orElse("");
  }

  /** A header in lower case, without punctuation, units in brackets or a time zone. */
  private static String normalized(String header) {
    String spaced = header.contains("/") ? header : header.replace('_', ' ');
    String bare = BRACKETS.matcher(spaced).replaceAll(" ").replace(TimeZones.find(spaced), "");
    return SEPARATORS
        .matcher(bare.toLowerCase(Locale.ROOT))
        .replaceAll(" ")
        .strip()
        .replaceFirst(" in$", "");
  }

  boolean endsWithMessage() {
    return MESSAGE.equals(fields.get(fields.size() - 1));
  }

  /** A row with times in its Start and End columns, as a sentence with a range. */
  Optional<String> period(List<String> cells) {
    int start = fields.indexOf(DATETIME);
    int end = fields.indexOf(END);
    boolean hasBoth = start >= 0 && end >= 0 && cells.size() == size();
    if (!hasBoth || Timestamp.parse(cells.get(end)).isEmpty()) {
      return Optional.empty();
    }
    String subject =
        IntStream.range(0, size())
            .filter(i -> i != start && i != end)
            .mapToObj(i -> cells.get(i).replaceFirst("\\.$", ""))
            .collect(Collectors.joining(", "));
    String zone = TimeZones.find(headers.get(start));
    return Optional.of(
        "%s from %s to %s %s".formatted(subject, cells.get(start), cells.get(end), zone).strip());
  }

  boolean hasTime() {
    return fields.contains(DATETIME) || fields.contains(OFFSET);
  }

  /** Whether the time columns have the names of Skew's own format. */
  boolean isNative() {
    return headers.contains(DATETIME) || headers.contains(OFFSET);
  }

  boolean hasContent() {
    return fields.contains(MESSAGE) || fields.contains("fault") || fields.contains("metric");
  }

  boolean isMapped(int column) {
    return !fields.get(column).isEmpty();
  }

  /** Assigns a column that its header did not identify. */
  void assign(int column, String field) {
    fields.set(column, field);
  }

  int size() {
    return headers.size();
  }

  /** Adds the date and zone that the headers of the time columns give. */
  TimeContext refine(TimeContext outer) {
    TimeContext context = outer;
    for (String field : List.of(DATE, DATETIME)) {
      if (fields.contains(field)) {
        String header = headers.get(fields.indexOf(field));
        context = context.withHeading(header.contains("/") ? header : header.replace('_', ' '));
      }
    }
    return context;
  }

  /** Rejects misspelled and duplicate headers, so that no fault is lost. */
  void check(List<Field> positions, FileRecords records) {
    for (int i = 0; i < positions.size(); i++) {
      String header = headers.get(i);
      String canonical = FIELDS.contains(header) ? header : alias(header);
      boolean isUnknown = !isMapped(i) && canonical.isEmpty() && !header.isBlank();
      String meant =
          isUnknown ? Suggestions.closest(header.toLowerCase(Locale.ROOT), FIELDS).orElse("") : "";
      boolean isTolerated = records.isHandwritten() && meant.matches("actor|source|incident|grade");
      if (!meant.isEmpty() && !isTolerated) {
        records.error(positions.get(i), header, "unknown field; did you mean " + meant + "?");
      } else if (canonical.equals("fault") && fields.indexOf(canonical) != i) {
        records.error(positions.get(i), header, "duplicate field; remove one");
      }
    }
  }

  /** Renames the values of a record. Several text columns form one message. */
  SourceRecord map(SourceRecord position, List<Field> values, FileRecords records) {
    SourceRecord row = position.blank();
    for (int i = 0; i < values.size(); i++) {
      Field value = values.get(i);
      String field = fields.get(i);
      if (value.isBlank()) {
        row.byName().putIfAbsent(field, value);
      } else if (field.isEmpty()) {
        String name =
            headers.get(i).isBlank() ? "column " + (i + 1) : YamlNodes.shorten(headers.get(i));
        records.warnOnce(value.line(), name + " is not a timeline field and is ignored");
      } else if (field.equals(MESSAGE) && row.get(MESSAGE) != null) {
        row.put(MESSAGE, row.text(MESSAGE) + "; " + value.value().asText().strip());
      } else {
        boolean isMinutes = field.equals(OFFSET) && MINUTES.matcher(headers.get(i)).matches();
        Field inMinutes = new Field(value.line(), value.column(), value.value().asText() + "m");
        row.byName().put(field, isMinutes ? inMinutes : value);
      }
    }
    String end = row.text(END);
    row.byName().remove(END);
    if (end.chars().anyMatch(Character::isLetterOrDigit)) {
      row.put(END, end).put(SUBJECT, row.text(MESSAGE));
      row.put(MESSAGE, row.text(MESSAGE).replaceFirst("\\.$", "") + " (until " + end + ")");
    }
    return row;
  }
}
