package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlNodes;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.Node;

/** The reader's position: the path of a field, and the collector for its problems. */
public final class Place {

  private final Problems problems;
  private final List<Consumer<Names>> later;
  private final String path;

  /**
   * The root of a file.
   *
   * @param later collects the checks that need all names of the file
   */
  Place(Problems problems, List<Consumer<Names>> later) {
    this(problems, later, "");
  }

  private Place(Problems problems, List<Consumer<Names>> later, String path) {
    this.problems = problems;
    this.later = later;
    this.path = path;
  }

  Place child(String key) {
    return new Place(problems, later, path.isEmpty() ? key : path + "." + key);
  }

  Place item(int index) {
    return new Place(problems, later, path + "[" + index + "]");
  }

  /** Whether no problem has been reported here or below. */
  boolean isValid() {
    return problems.noneBelow(path);
  }

  void problem(Node node, String message) {
    problem(node, 0, message);
  }

  /**
   * Reports a problem inside a value.
   *
   * @param offset the position of the error, in characters from the start of the value
   */
  void problem(Node node, int offset, String message) {
    Optional<Mark> mark = node.getStartMark();
    int line = mark.map(Mark::getLine).orElse(0) + 1;
    int column = mark.map(Mark::getColumn).orElse(0) + 1;
    problems.add(line, column + offset, path, message);
  }

  /** Reports an unknown name, with the closest known one. */
  void unknown(Node node, String kind, String name, Collection<String> known) {
    problem(
        node,
        "unknown " + kind + " \"" + YamlNodes.shorten(name) + "\"" + Suggestions.hint(name, known));
  }

  /** Defers a check until the whole file is read. */
  public void later(Consumer<Names> check) {
    later.add(check);
  }

  int problemCount() {
    return problems.count();
  }
}
