package dev.skew.incidents.read;

import dev.skew.kernel.text.Problems;
import dev.skew.rehearse.incident.Passage;
import dev.skew.rehearse.incident.Timeline;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The records, errors and warnings read from one file. */
final class FileRecords {

  final String file;
  final String channel;
  final List<SourceRecord> all = new ArrayList<>();
  final List<Passage> prose = new ArrayList<>();
  final List<PagerDuty.Page> pages = new ArrayList<>();
  final List<Period> periods = new ArrayList<>();
  final Problems problems;
  final Problems warnings;

  /** The first line of each list of a document, and whether the list is an aside. */
  private final NavigableMap<Integer, Boolean> lists = new TreeMap<>(Map.of(0, false));

  private final Set<String> warned = new HashSet<>();
  private final int limit;
  private Header header = new Header(null, /* isDateCertain= */ false, 0, "", "");
  private List<PostmortemLine> lines = List.of();
  private boolean isHandwritten;

  /** Aborts reading a file that has too many rows. */
  static final class LimitExceededException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** See {@link Timeline#isDateAssumed}. */
  boolean isDateAssumed;

  /** Whether it belongs to a Slack export or has messages, even if none of them is a row. */
  boolean isSlack;

  /** Whether it has annotations of Grafana that cover a time range. */
  boolean hasRegions;

  FileRecords(String file, String channel, int limit) {
    this.channel = channel;
    this.file = file;
    this.limit = limit;
    this.isSlack = !channel.isEmpty() || SlackExport.isNameList(file);
    this.problems = new Problems(file);
    this.warnings = new Problems(file);
  }

  void add(SourceRecord record) {
    if (all.size() == limit) {
      String message =
          "exceeds the limit of %d rows for all files; export a shorter time range or fewer series";
      error(record.line(), record.column(), "", message.formatted(TimelineReader.MAX_ROWS));
      throw new LimitExceededException();
    }
    all.add(record);
  }

  /** Adds a passage, unless it repeats the first, as a title repeats that of the front matter. */
  void addPassage(int line, String section, String text) {
    if (prose.isEmpty() || !prose.get(0).text().equals(text)) {
      prose.add(new Passage(file, line, section, text));
    }
  }

  /** Notes that people wrote the file, so that it can omit things and have slips. */
  void markHandwritten(List<PostmortemLine> lines) {
    isHandwritten = true;
    this.lines = lines;
    header = Header.of(file, lines);
  }

  /**
   * Whether the file is a list of periods, rather than a timeline in which a few rows have an end.
   */
  boolean listsPeriods() {
    return hasRegions || (prose.isEmpty() && 2 * periods.size() >= all.size());
  }

  boolean isHandwritten() {
    return isHandwritten;
  }

  Header header() {
    return header;
  }

  /** Starts a list of rows. An aside, such as the key events, does not continue the other lists. */
  void startList(int line, boolean isAside) {
    lists.put(line, isAside);
  }

  int listOf(int line) {
    return lists.floorKey(line);
  }

  boolean isAside(int line) {
    return lists.floorEntry(line).getValue();
  }

  void error(int line, int column, String path, String message) {
    problems.add(line, column, path, message);
  }

  void error(SourceRecord.Field field, String name, String message) {
    error(field.line(), field.column(), name, message);
  }

  /** An error in the file as a whole. */
  void error(String message) {
    error(1, 1, "", message);
  }

  void warn(int line, String message) {
    warnings.add(line, 1, "", message);
  }

  /** Warns once, at the last line up to a row that has a word, or else at the row. */
  void warnOnceAt(String word, int row, String message) {
    if (warned.add(message)) {
      Pattern whole = Pattern.compile("(?<![A-Z])" + Pattern.quote(word) + "(?![A-Z])");
      warn(
          lines.stream()
              .filter(line -> line.number() <= row && whole.matcher(line.text()).find())
              .mapToInt(PostmortemLine::number)
              .max()
              .orElse(row),
          message);
    }
  }

  /** Warns only at the first occurrence. */
  void warnOnce(int line, String message) {
    if (warned.add(message)) {
      warn(line, message);
    }
  }
}
