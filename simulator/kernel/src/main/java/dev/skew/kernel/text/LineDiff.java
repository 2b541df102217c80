package dev.skew.kernel.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/** The differences of two texts, by their longest common subsequence of lines. */
public final class LineDiff {
  /** Old lines from {@code a} up to {@code aEnd} become the new from {@code b} to {@code bEnd}. */
  public record Change(int a, int aEnd, int b, int bEnd) {}

  private final List<String> before;
  private final List<String> after;
  private final List<Change> changes;

  /**
   * Compares lines that include their line breaks.
   *
   * @param key the part of a line that is compared
   * @param spend receives the number of operations beforehand, and may throw to prevent them
   */
  public LineDiff(
      List<String> before, List<String> after, UnaryOperator<String> key, LongConsumer spend) {
    this.before = before;
    this.after = after;
    Map<String, Integer> known = new HashMap<>();
    this.changes = changes(ids(before, key, known), ids(after, key, known), spend);
  }

  public List<Change> changes() {
    return changes;
  }

  public boolean isEmpty() {
    return changes.isEmpty();
  }

  /** The default format of {@code diff}. */
  public String normal() {
    StringBuilder out = new StringBuilder();
    changes.forEach(change -> normal(change, out));
    return out.toString();
  }

  private static int[] ids(
      List<String> lines, UnaryOperator<String> key, Map<String, Integer> known) {
    return lines.stream()
        .map(key)
        .mapToInt(line -> known.computeIfAbsent(line, unused -> known.size()))
        .toArray();
  }

  private static List<Change> changes(int[] a, int[] b, LongConsumer spend) {
    int start = Arrays.mismatch(a, b);
    if (start < 0) {
      return List.of();
    }
    int rows = a.length - start;
    int columns = b.length - start;
    while (rows > 0 && columns > 0 && a[start + rows - 1] == b[start + columns - 1]) {
      rows--;
      columns--;
    }
    spend.accept((long) rows * columns / 4);
    char[][] common = new char[rows + 1][columns + 1];
    for (int i = rows - 1; i >= 0; i--) {
      for (int j = columns - 1; j >= 0; j--) {
        boolean isSame = a[start + i] == b[start + j];
        common[i][j] =
            (char)
                (isSame ? common[i + 1][j + 1] + 1 : Math.max(common[i + 1][j], common[i][j + 1]));
      }
    }
    List<Change> changes = new ArrayList<>();
    for (int i = 0, j = 0; i < rows || j < columns; i++, j++) {
      int firstRow = i;
      int firstColumn = j;
      while ((i < rows && j < columns) ? a[start + i] != b[start + j] : (i < rows || j < columns)) {
        if (j == columns || (i < rows && common[i + 1][j] >= common[i][j + 1])) {
          i++;
        } else {
          j++;
        }
      }
      if (i > firstRow || j > firstColumn) {
        changes.add(new Change(start + firstRow, start + i, start + firstColumn, start + j));
      }
    }
    return changes;
  }

  private void normal(Change change, StringBuilder out) {
    String kind = letterOf(change);
    out.append(range(change.a(), change.aEnd()) + kind + range(change.b(), change.bEnd()))
        .append('\n');
    print(out, "< ", before.subList(change.a(), change.aEnd()));
    out.append(kind.equals("c") ? "---\n" : "");
    print(out, "> ", after.subList(change.b(), change.bEnd()));
  }

  private static String letterOf(Change change) {
    if (change.a() == change.aEnd()) {
      return "a";
    }
    return change.b() == change.bEnd() ? "d" : "c";
  }

  private static String range(int from, int to) {
    return to - from > 1 ? (from + 1) + "," + to : Integer.toString(to);
  }

  /** The hunks of the unified format, without its header. */
  public String unified(int context) {
    StringBuilder out = new StringBuilder();
    int first = 0;
    for (int i = 1; i <= changes.size(); i++) {
      if (i == changes.size() || changes.get(i).a() - changes.get(i - 1).aEnd() > 2 * context) {
        hunk(changes.subList(first, i), context, out);
        first = i;
      }
    }
    return out.toString();
  }

  private void hunk(List<Change> changes, int context, StringBuilder out) {
    Change first = changes.get(0);
    Change last = changes.get(changes.size() - 1);
    int lead = Math.min(context, first.a());
    int trail = Math.min(context, before.size() - last.aEnd());
    int at = first.a() - lead;
    out.append(
            "@@ -%s +%s @@"
                .formatted(
                    span(at, last.aEnd() + trail), span(first.b() - lead, last.bEnd() + trail)))
        .append('\n');
    for (Change change : changes) {
      print(out, " ", before.subList(at, change.a()));
      print(out, "-", before.subList(change.a(), change.aEnd()));
      print(out, "+", after.subList(change.b(), change.bEnd()));
      at = change.aEnd();
    }
    print(out, " ", before.subList(at, at + trail));
  }

  private static String span(int from, int to) {
    return to - from == 1 ? Integer.toString(to) : Math.min(from + 1, to) + "," + (to - from);
  }

  private static void print(StringBuilder out, String mark, List<String> lines) {
    for (String line : lines) {
      out.append(mark + line + (line.endsWith("\n") ? "" : "\n\\ No newline at end of file\n"));
    }
  }
}
