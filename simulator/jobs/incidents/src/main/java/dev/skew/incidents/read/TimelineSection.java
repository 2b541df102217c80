package dev.skew.incidents.read;

import dev.skew.incidents.read.PostmortemLine.Kind;
import dev.skew.incidents.read.RowStart.Form;
import dev.skew.incidents.read.Section.Role;
import dev.skew.kernel.text.CsvSource.Cell;
import dev.skew.kernel.text.TimeZones;
import dev.skew.kernel.text.Timestamp;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the lists, tables and timed headings in sections of a postmortem. */
final class TimelineSection {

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
  private final BitSet used;
  private TimeContext context;
  private boolean isTimeline;
  private Set<Form> forms = Set.of();
  private @Nullable Entry entry;
  private int lastLine;
  private boolean isAfterBlank;
  private boolean isTimelineInCode;

  /**
   * The row that is being read.
   *
   * @param takesParagraphs whether it is a heading or a time alone, so that paragraphs below belong
   *     to it
   * @param isDay whether it is the heading of a day, which is a row only if text and no times
   *     follow
   */
  private record Entry(
      PostmortemLine line,
      RowStart start,
      TimeContext context,
      boolean takesParagraphs,
      boolean isDay) {}

  /** The numbers of the lines of rows are added to {@code used}. */
  TimelineSection(TimeContext context, FileRecords records, BitSet used) {
    this.context = context;
    this.records = records;
    this.used = used;
  }

  /** Adds the rows of a section that have one of the forms. The date and zone carry over. */
  void read(Role role, List<PostmortemLine> lines, Set<Form> rowForms) {
    isTimeline = role == Role.TIMELINE;
    forms = rowForms;
    for (PostmortemLine line : lines) {
      if (!line.isInTable()) {
        endTable();
      }
      switch (line.kind()) {
        case TABLE_ROW -> table.add(line.cells());
        case BLANK, RULE -> {}
        case METADATA -> {
          readContext(line, line.text());
          preamble.add(line);
        }
        default -> readText(line);
      }
      isAfterBlank = line.kind() == Kind.BLANK;
    }
    endTable();
    endEntry();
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
    isTimelineInCode =
        line.kind() == Kind.CODE
            && (isTimelineInCode || entry == null || (entry.isDay() && message.isEmpty()));
    boolean isQuoted = line.kind() == Kind.CODE && !isTimelineInCode;
    if (!isQuoted && !line.isWrapped() && (startEntry(line, text) || readContext(line, text))) {
      return;
    }
    boolean isOuterItem = line.kind() == Kind.ITEM && line.indent() == 0;
    if (isOuterItem && (isTimeline || entry != null) && LIKE_A_TIME.matcher(text).lookingAt()) {
      start(line, new RowStart(Form.TIME, Columns.DATETIME, text.split("\\s", 2)[0], text), false);
    } else if (entry != null && (isQuoted || continues(entry, line))) {
      if (isOuterItem && !entry.takesParagraphs() && entry.line().kind() == Kind.ITEM) {
        records.warn(line.number(), "item has no time; it is added to the row above");
      }
      if (!message.isEmpty()) {
        message.append(line.kind() == Kind.ITEM ? "; " : " ");
      }
      message.append(text);
      lastLine = line.number();
    } else {
      endEntry();
      preamble.add(line);
      if (isTimeline
          && ((isOuterItem && records.all.isEmpty()) || Header.CLOCK_TIME.matcher(text).find())) {
        records.warn(line.number(), "line does not start with a time and is not a row");
      }
    }
  }

  private boolean continues(Entry above, PostmortemLine line) {
    boolean isDeeper = line.indent() > above.line().indent();
    if (above.start().form() == Form.LABEL) {
      return isDeeper;
    }
    if (line.kind() == Kind.ITEM) {
      return isTimeline
          || above.takesParagraphs()
          || isDeeper
          || (line.indent() == above.line().indent() && above.start().form() != Form.SENTENCE);
    }
    return above.takesParagraphs() || line.indent() > 0 || !isAfterBlank;
  }

  private boolean startEntry(PostmortemLine line, String text) {
    RowStart start =
        RowStart.of(line, text).filter(found -> forms.contains(found.form())).orElse(null);
    boolean isDetail =
        entry != null
            && !entry.isDay()
            && (entry.takesParagraphs() || line.indent() > entry.line().indent());
    if (start == null || (start.form() == Form.LABEL && isDetail)) {
      return false;
    }
    if (entry != null
        && entry.isDay()
        && (!start.hasDate() || start.time().startsWith(entry.start().time()))) {
      entry = null;
    }
    start(line, start, /* isDay= */ false);
    return true;
  }

  private void start(PostmortemLine line, RowStart start, boolean isDay) {
    endEntry();
    boolean takesParagraphs = isDay || start.message().isEmpty() || line.kind() == Kind.HEADING;
    entry = new Entry(line, start, currentContext(), takesParagraphs, isDay);
    message.append(start.message());
    lastLine = line.number();
  }

  /** Takes the date and zone of a heading, a line with a date alone, or a note on time zones. */
  private boolean readContext(PostmortemLine line, String text) {
    int dateEnd = Timestamp.prefix(text).map(Timestamp.Prefix::end).orElse(0);
    boolean isDay = dateEnd > 0 && (text.length() - dateEnd < 12 || Header.isAboutZones(text));
    boolean isOpen = entry == null || (entry.isDay() && message.isEmpty());
    if (line.kind() == Kind.HEADING || isDay || (isOpen && Header.isAboutDate(text))) {
      if (entry != null && entry.isDay() && dateEnd == 0 && message.isEmpty()) {
        entry = null;
      }
      endEntry();
      context = context.withHeading(text);
      if (isTimeline && dateEnd > 0) {
        String title = isDay ? "" : text.substring(dateEnd).replaceFirst("^\\W+", "");
        String date = text.substring(0, dateEnd);
        start(line, new RowStart(Form.DATE, Columns.DATETIME, date, title), /* isDay= */ true);
      }
    } else if (Header.isAboutZones(text) && (isOpen || isAfterBlank)) {
      endEntry();
      context = context.withZone(TimeZones.find(text));
    } else {
      return false;
    }
    return true;
  }

  /** Without a heading that gives the date, the text before the first row can. */
  private TimeContext currentContext() {
    if (context.date() == null && !preamble.isEmpty() && records.all.isEmpty()) {
      context = context.withDate(Header.context(preamble).date());
    }
    return context;
  }

  private void endEntry() {
    if (entry != null && message.isEmpty() && !entry.isDay()) {
      records.warn(entry.line().number(), "row is left out: it has a time and no text");
    } else if (entry != null && !message.isEmpty()) {
      RowStart start = entry.start();
      records.add(
          new SourceRecord(entry.line().number(), entry.line().indent() + 1, entry.context())
              .put(start.field(), start.time())
              .put(Columns.MESSAGE, message.toString()));
      // A paragraph outside the timeline, and a labeled period, also describe the incident.
      boolean isPeriod = Header.CLOCK_TIME.matcher(entry.line().text()).results().count() > 1;
      boolean isProse =
          start.form() == Form.LABEL ? isPeriod : start.form() == Form.SENTENCE && !isTimeline;
      used.set(entry.line().number(), lastLine + 1, !isProse);
    }
    entry = null;
    message.setLength(0);
  }

  private void endTable() {
    if (table.isEmpty()) {
      return;
    }
    TableRecords.Layout layout =
        TableRecords.layout(table)
            .filter(found -> isTimeline || TableRecords.isTimed(table, found))
            .orElse(null);
    if (layout != null && entry != null && entry.isDay()) {
      entry = null;
    }
    endEntry();
    if (layout != null) {
      table.forEach(row -> used.set(row.get(0).line()));
      table.replaceAll(row -> joinExcess(row, layout.columns()));
      TableRecords.read(table, layout, currentContext(), records);
    } else if (isTimeline) {
      records.warn(table.get(0).get(0).line(), "table has no time column and gives no rows");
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
