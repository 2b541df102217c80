package dev.skew.kernel.text;

import java.util.List;

/** A problem at one place in a tree of {@link YamlData}. */
public final class InvalidDataException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  private final transient List<Object> path;
  private final String problem;

  /**
   * @param path the keys and list indexes that lead to the value
   */
  public InvalidDataException(List<Object> path, String problem) {
    super(path.isEmpty() ? problem : format(path) + ": " + problem);
    this.path = List.copyOf(path);
    this.problem = problem;
  }

  /** A path as in {@code spec.containers[0].name}. */
  public static String format(List<Object> path) {
    StringBuilder text = new StringBuilder();
    for (Object step : path) {
      text.append(
          step instanceof Integer ? "[" + step + "]" : "." + YamlNodes.shorten(step.toString()));
    }
    return text.substring(text.indexOf(".") == 0 ? 1 : 0);
  }

  public List<Object> path() {
    return path;
  }

  /** The message without the path. */
  public String problem() {
    return problem;
  }
}
