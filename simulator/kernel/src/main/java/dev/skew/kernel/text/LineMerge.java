package dev.skew.kernel.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * A text with the changes of two versions of it. Where both change a line, the edited one wins.
 *
 * @param dropped the lines of the other version that are therefore missing, with an empty one for
 *     each deletion
 */
public record LineMerge(String text, List<String> dropped) {

  private static final long MAX_OPERATIONS = 25_000_000;

  /** The lines of the base from {@code from} up to {@code to} become others. */
  private record Edit(int from, int to, List<String> lines) {

    /** An insertion beside a changed line does not touch it. */
    boolean overlaps(Edit other) {
      return from < other.to && other.from < to;
    }
  }

  /**
   * Merges two versions.
   *
   * @throws IllegalArgumentException if they differ in too many lines to be compared
   */
  public static LineMerge of(String base, String edited, String other) {
    List<String> lines = base.lines().toList();
    List<Edit> own = edits(lines, edited.lines().toList());
    List<Edit> all = new ArrayList<>(own);
    List<String> dropped = new ArrayList<>();
    for (Edit edit : edits(lines, other.lines().toList())) {
      if (!own.contains(edit)) {
        if (own.stream().anyMatch(edit::overlaps)) {
          dropped.addAll(edit.lines.isEmpty() ? List.of("") : edit.lines);
        } else {
          all.add(edit);
        }
      }
    }
    all.sort(Comparator.comparingInt(Edit::from).thenComparingInt(Edit::to));
    List<String> merged = new ArrayList<>();
    int at = 0;
    for (Edit edit : all) {
      merged.addAll(lines.subList(at, edit.from));
      merged.addAll(edit.lines);
      at = edit.to;
    }
    merged.addAll(lines.subList(at, lines.size()));
    String end = edited.contains("\r\n") ? "\r\n" : "\n";
    return new LineMerge(String.join(end, merged) + end, dropped);
  }

  /** Lines that are replaced by as many are edits of their own, so that fewer overlap. */
  private static List<Edit> edits(List<String> before, List<String> after) {
    LongConsumer spend =
        operations -> {
          if (operations > MAX_OPERATIONS) {
            throw new IllegalArgumentException("too many lines differ");
          }
        };
    List<Edit> edits = new ArrayList<>();
    for (LineDiff.Change change : new LineDiff(before, after, line -> line, spend).changes()) {
      List<String> lines = after.subList(change.b(), change.bEnd());
      if (lines.size() == change.aEnd() - change.a()) {
        for (int i = 0; i < lines.size(); i++) {
          edits.add(new Edit(change.a() + i, change.a() + i + 1, List.of(lines.get(i))));
        }
      } else {
        edits.add(new Edit(change.a(), change.aEnd(), lines));
      }
    }
    return edits;
  }
}
