package dev.skew.rehearse.incident.read;

import dev.skew.kernel.text.CsvSource.Cell;
import dev.skew.kernel.text.TimeZones;
import dev.skew.kernel.text.Timestamp;
import dev.skew.rehearse.incident.read.PostmortemLine.Kind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the lists, tables and timed headings in the timeline section of a postmortem. */
final class TimelineSection {

  private static final Pattern RELATIVE =
      Pattern.compile(
          "T ?[-+\u2212] ?(\\d[\\d.]* ?(hours?|hrs?|h|minutes?|mins?|m|seconds?|secs?|s) ?)+\\b|T ?\\+? ?0\\b(?![.:]\\d)");
  private static final Pattern LEAD =
      Pattern.compile(
          "^[\\])]?\\s*(?:(?:--|[-:|,;.\u2013\u2014\u2192])(?:\\s+|$)|:(?!\\w+:)|[,;\u2013\u2014])?");

  /** A bracket, or the words with which a sentence introduces its time. */
  private static final Pattern OPENING =
      Pattern.compile(
          "[\\[(]|(?:By|(?:Starting|Beginning) at|At (?:approximately|about|around|roughly)|Approximately|Around) (?=\\d\\d?:\\d\\d)");

  /** Between the sentences of a paragraph, before one that starts with its time. */
  private static final Pattern NEXT_EVENT =
      Pattern.compile("(?<=[.!?]) (?=(?:At|By|Around)(?: [a-z]{5,13})? \\d\\d?:\\d\\d)");

  private static final Pattern BARE_TIME = Pattern.compile("\\W*\\d");

  private static final Pattern LIKE_A_TIME =
      Pattern.compile("\\W?\\d{1,4}[:.h/-]\\d\\d?(?![\\d.]*(%|[kmg]?[sb]| (ms|s|[KMG]i?B)\\b))");

  private final FileRecords records;
  private final List<List<Cell>> table = new ArrayList<>();
  private final List<PostmortemLine> preamble = new ArrayList<>();
  private final StringBuilder message = new StringBuilder();
  private final BitSet used = new BitSet();
  private TimeContext context;
  private @Nullable SourceRecord entry;

  /** Whether the entry is a heading or a time alone, so that paragraphs below belong to it. */
  private boolean takesParagraphs;

  private boolean isAfterBlank;
  private boolean isTimelineInCode;

  TimelineSection(TimeContext context, FileRecords records) {
    this.context = context;
    this.records = records;
  }

  static boolean startsWithTime(PostmortemLine line) {
    return line.kind() != Kind.CODE
        && Timestamp.prefix(unbracketed(line.text()))
            .map(found -> found.timestamp().time())
            .isPresent();
  }

  private static String unbracketed(String text) {
    Matcher opening = OPENING.matcher(text);
    return opening.lookingAt() ? text.substring(opening.end()) : text;
  }

  /** Adds the rows, and returns the numbers of their lines. */
  BitSet read(List<PostmortemLine> lines) {
    for (PostmortemLine line : lines) {
      if (!line.isInTable()) {
        endTable();
      }
      switch (line.kind()) {
        case TABLE_ROW -> table.add(line.cells());
        case BLANK, RULE -> {}
        case METADATA -> preamble.add(line);
        default -> readText(line);
      }
      if (entry != null && !line.isInTable()) {
        used.set(line.number());
      }
      isAfterBlank = line.kind() == Kind.BLANK;
    }
    endTable();
    endEntry();
    return used;
  }

  private void readText(PostmortemLine line) {
    String text = line.text();
    if (line.kind() != Kind.TEXT || line.indent() > 0 || BARE_TIME.matcher(text).lookingAt()) {
      readText(line, text);
      return;
    }
    NEXT_EVENT.splitAsStream(text).forEach(sentence -> readText(line, sentence));
  }

  private void readText(PostmortemLine line, String text) {
    // Log lines below an entry are its details, but a whole timeline can be in a code block too.
    isTimelineInCode = line.kind() == Kind.CODE && (isTimelineInCode || entry == null);
    boolean isQuoted = line.kind() == Kind.CODE && !isTimelineInCode;
    if (!isQuoted && (startEntry(line, unbracketed(text)) || readContext(line, text))) {
      return;
    }
    if (line.kind() == Kind.ITEM && line.indent() == 0 && LIKE_A_TIME.matcher(text).lookingAt()) {
      endEntry();
      records.add(
          new SourceRecord(line.number(), 1, context)
              .put(Columns.DATETIME, text.split("\\s", 2)[0])
              .put(Columns.MESSAGE, text));
    } else if (entry != null
        && (takesParagraphs
            || isQuoted
            || line.indent() > 0
            || !isAfterBlank
            || line.kind() == Kind.ITEM)) {
      if (line.kind() == Kind.ITEM && line.indent() == 0 && !takesParagraphs) {
        records.warn(line.number(), "item has no time; it is added to the row above");
      }
      message.append(message.isEmpty() ? "" : line.kind() == Kind.ITEM ? "; " : " ").append(text);
    } else {
      endEntry();
      preamble.add(line);
      records.warn(line.number(), "line does not start with a time and is ignored");
    }
  }

  /** Starts a row if the text starts with a time, or with a date that more text follows. */
  private boolean startEntry(PostmortemLine line, String text) {
    Matcher relative = RELATIVE.matcher(text);
    Optional<Timestamp.Prefix> prefix = Timestamp.prefix(text);
    boolean isRelative = relative.lookingAt();
    if (!isRelative && prefix.isEmpty()) {
      return false;
    }
    int end = isRelative ? relative.end() : prefix.get().end();
    String rest = LEAD.matcher(text.substring(end)).replaceFirst("").strip();
    boolean hasTime = isRelative || prefix.get().timestamp().time() != null;
    if (!hasTime
        && (line.kind() != Kind.ITEM || rest.isEmpty() || !TimeZones.find(rest).isEmpty())) {
      return false;
    }
    endEntry();
    entry =
        new SourceRecord(line.number(), line.indent() + 1, currentContext())
            .put(isRelative ? Columns.OFFSET : Columns.DATETIME, text.substring(0, end));
    message.append(rest);
    takesParagraphs = rest.isEmpty() || line.kind() == Kind.HEADING;
    return true;
  }

  /** Takes the date and zone of a heading, a line with a date alone, or a note on time zones. */
  private boolean readContext(PostmortemLine line, String text) {
    boolean isDay =
        Timestamp.prefix(text)
            .filter(found -> text.length() - found.end() < 12 || Postmortem.isAboutZones(text))
            .isPresent();
    if (line.kind() == Kind.HEADING || isDay || (entry == null && Postmortem.isAboutDate(text))) {
      endEntry();
      context = context.withHeading(text);
    } else if (Postmortem.isAboutZones(text) && (entry == null || isAfterBlank)) {
      endEntry();
      context = context.withZone(TimeZones.find(text));
    } else {
      return false;
    }
    return true;
  }

  /** Without a heading that gives the date, the text before the first row can. */
  private TimeContext currentContext() {
    if (context.date() == null && records.all().isEmpty()) {
      context = context.withDate(Postmortem.context(preamble).date());
    }
    return context;
  }

  private void endEntry() {
    SourceRecord ended = entry;
    if (ended != null) {
      records.add(ended.put(Columns.MESSAGE, message.toString()));
    }
    entry = null;
    message.setLength(0);
  }

  private void endTable() {
    if (table.isEmpty()) {
      return;
    }
    endEntry();
    TableRecords.Layout layout = TableRecords.layout(table).orElse(null);
    if (layout == null) {
      records.warn(table.get(0).get(0).line(), "table has no time column and is ignored");
    } else {
      table.forEach(row -> used.set(row.get(0).line()));
      table.replaceAll(row -> joinExcess(row, layout.columns()));
      TableRecords.read(table, layout, currentContext(), records);
    }
    table.clear();
  }

  /** Rejoins the last column where it has an unescaped pipe, as in a shell command. */
  private static List<Cell> joinExcess(List<Cell> row, Columns columns) {
    int last = columns.size() - 1;
    if (row.size() <= columns.size() || !columns.endsWithMessage()) {
      return row;
    }
    String text =
        row.stream()
            .skip(last)
            .map(Cell::text)
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" | "));
    List<Cell> joined = new ArrayList<>(row.subList(0, last));
    joined.add(new Cell(row.get(last).line(), row.get(last).column(), text));
    return joined;
  }
}
