package dev.skew.kernel.text;

/**
 * An error in a file.
 *
 * @param file the name given to the reader
 * @param line the line, counted from 1
 * @param column the column, counted from 1
 * @param path the field's path, such as {@code links.default.loss} or {@code timeline[2].fault};
 *     empty for the whole file
 * @param message describes the error and the expected input
 */
public record Problem(String file, int line, int column, String path, String message)
    implements Comparable<Problem> {

  @Override
  public int compareTo(Problem other) {
    int byLine = Integer.compare(line, other.line);
    return byLine != 0 ? byLine : Integer.compare(column, other.column);
  }

  @Override
  public String toString() {
    String field = path.isEmpty() ? "" : path + ": ";
    return file + ":" + line + ":" + column + ": " + field + message;
  }
}
