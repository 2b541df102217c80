package dev.skew.system.etcd.fidelity;

import dev.skew.system.etcd.fidelity.CsvTable.Row;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Helpers for the file readers: grouping, range checks, and values embedded in names and notes. */
final class CsvColumns {

  static final int MAX_NODES = 99;
  static final double MAX_DELAY_MILLIS = 10_000;

  private static final Pattern DELAY_IN_NAME =
      Pattern.compile("(?:^|_)(\\d+(?:\\.\\d+)?)ms(?:_|$)");

  /**
   * The delay from the recordings' description, used if neither a column nor the name gives one.
   */
  private static final double DEFAULT_DELAY_MILLIS = 5;

  static final int DEFAULT_NODES = 3;

  private CsvColumns() {}

  /** Rows with equal values in all of the columns, in the order of their first appearance. */
  static Map<Map<String, String>, List<Row>> groups(List<Row> rows, String... columns) {
    Map<Map<String, String>, List<Row>> groups = new LinkedHashMap<>();
    for (Row row : rows) {
      Map<String, String> key = new LinkedHashMap<>();
      for (String column : columns) {
        key.put(column, row.text(column));
      }
      groups.computeIfAbsent(key, k -> new ArrayList<>()).add(row);
    }
    return groups;
  }

  static int repetitions(List<Row> rows) {
    Set<String> runs = new LinkedHashSet<>();
    for (Row row : rows) {
      runs.add(row.text("run"));
    }
    return runs.size();
  }

  static int nodes(Row row, RecordingProblems problems) {
    return row.integerInRange("n_nodes", 1, MAX_NODES, problems);
  }

  static double delayMillis(Row row, RecordingProblems problems) {
    return row.numberInRange("delay_ms", 0, MAX_DELAY_MILLIS, problems);
  }

  /** The delay in a name such as {@code move_leader_5ms}, or the default. */
  static double delayMillisInName(String name) {
    Matcher matcher = DELAY_IN_NAME.matcher(name);
    return matcher.find() ? Double.parseDouble(matcher.group(1)) : DEFAULT_DELAY_MILLIS;
  }

  /**
   * Reads the {@code pre_vote} column ({@code 1} or {@code true}) or, if it is absent, infers it
   * from the experiment name.
   */
  static boolean preVote(Row row) {
    String value = row.fields().get("pre_vote");
    if (value != null) {
      return value.equals("1") || value.equalsIgnoreCase("true");
    }
    String name = row.fields().getOrDefault("experiment", "").toLowerCase(Locale.ROOT);
    return name.contains("prevote") || name.contains("pre_vote");
  }

  /**
   * The column's value if it is one of the words; otherwise reports a problem and returns the first
   * word.
   */
  static String oneOf(Row row, String column, List<String> words, RecordingProblems problems) {
    String value = row.text(column).strip().toLowerCase(Locale.ROOT);
    if (words.contains(value)) {
      return value;
    }
    problems.add(
        row.file(),
        row.line(),
        column + ": expected one of " + words + ", got \"" + row.text(column) + "\"");
    return words.get(0);
  }

  /** The number after {@code key=} in a semicolon-separated note, or NaN. */
  static double inNote(String note, String key) {
    for (String item : note.split(";", -1)) {
      String trimmed = item.strip();
      if (trimmed.startsWith(key + "=")) {
        try {
          return Double.parseDouble(trimmed.substring(key.length() + 1));
        } catch (NumberFormatException e) {
          return Double.NaN;
        }
      }
    }
    return Double.NaN;
  }

  static Series.Unit unitOf(String note) {
    return note.contains("count_not_ms") ? Series.Unit.COUNT : Series.Unit.MILLIS;
  }

  /** Reduces a status with a JSON body to its code and error. */
  static String shortStatus(String status) {
    int error = status.indexOf("\"error\":\"");
    if (error < 0) {
      int errno = status.indexOf(" [Errno");
      return (errno < 0 ? status : status.substring(0, errno)).strip();
    }
    int from = error + "\"error\":\"".length();
    int to = status.indexOf('"', from);
    int brace = status.indexOf('{');
    String code = status.substring(0, Math.max(brace, 0)).strip();
    return (code + " " + status.substring(from, to < 0 ? status.length() : to)).strip();
  }
}
