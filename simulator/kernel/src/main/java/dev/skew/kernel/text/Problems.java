package dev.skew.kernel.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the errors in a file. */
public final class Problems {

  /** Bounds the memory used for a badly malformed file. */
  private static final int MAX_PROBLEMS = 1_000;

  /** A JSON file can be one line, most of which has nothing to do with a problem. */
  private static final int MAX_HINT_COLUMNS = 120;

  private final String file;
  private final List<Problem> found = new ArrayList<>();
  private int count;
  private String text = "";

  /** The invisible characters, by line; null until the first problem. */
  private @Nullable Map<Integer, InvisibleCharacter> invisible;

  /**
   * Creates an empty collection.
   *
   * @param file the name to show in messages
   */
  public Problems(String file) {
    this.file = file;
  }

  String file() {
    return file;
  }

  /**
   * Sets the text of the file, so that a problem can point out an invisible character in its line.
   */
  void setText(String value) {
    text = value;
    invisible = null;
  }

  /**
   * Reports a problem.
   *
   * @param line the line, counted from 1
   * @param column the column, counted from 1
   */
  public void add(int line, int column, String path, String message) {
    count++;
    if (found.size() < MAX_PROBLEMS) {
      found.add(new Problem(file, line, column, path, message + hintAt(line, column)));
    }
  }

  private String hintAt(int line, int column) {
    if (invisible == null) {
      invisible = InvisibleCharacter.byLine(text);
    }
    InvisibleCharacter near = invisible.get(line);
    return near == null || Math.abs(near.column() - column) > MAX_HINT_COLUMNS ? "" : near.hint();
  }

  /** Whether there is no problem at or below a path. */
  public boolean noneBelow(String path) {
    return found.stream().noneMatch(problem -> isBelow(problem.path(), path));
  }

  private static boolean isBelow(String path, String top) {
    return path.equals(top) || path.startsWith(top + ".") || path.startsWith(top + "[");
  }

  /** Returns the number of problems, including those dropped over the limit. */
  public int count() {
    return count;
  }

  /** Returns the problems in source order. */
  public List<Problem> inOrder() {
    List<Problem> sorted = new ArrayList<>(found);
    sorted.sort(null); // stable, so problems at one position stay in reporting order
    return sorted;
  }

  /**
   * Throws if any problem was reported.
   *
   * @throws BadFileException with all problems
   */
  public void throwIfAny() throws BadFileException {
    if (count > 0) {
      throw new BadFileException(inOrder());
    }
  }
}
