package dev.skew.rehearse.init;

import java.util.ArrayList;
import java.util.List;

/** Thrown for inputs from which no scenario can be drafted, with each cause and its remedy. */
public final class InitException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient List<String> problems;

  public InitException(String problem) {
    this(List.of(problem));
  }

  public InitException(List<String> problems) {
    super(String.join("\n", problems));
    this.problems = List.copyOf(problems);
  }

  /** The same problems, with further lines after the last. */
  public InitException followedBy(List<String> remedies) {
    List<String> all = new ArrayList<>(problems);
    remedies.forEach(each -> all.set(all.size() - 1, all.get(all.size() - 1) + "\n" + each));
    return new InitException(all);
  }

  public List<String> problems() {
    return problems;
  }
}
