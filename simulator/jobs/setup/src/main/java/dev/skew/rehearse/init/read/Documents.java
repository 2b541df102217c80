package dev.skew.rehearse.init.read;

import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.init.InitException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Parses input files, each once, and collects the problems that readers find in them. */
public final class Documents {

  private static final YamlTree.Kind KIND = new YamlTree.Kind("an input file", "one document");

  private final Map<String, List<YamlValue>> parsed = new HashMap<>(); // never iterated
  private final Map<String, Problems> problems = new LinkedHashMap<>();

  /** The documents of a file; none if it is invalid. */
  public List<YamlValue> of(SourceFile file) {
    return parsed.computeIfAbsent(
        file.name(),
        name ->
            YamlValue.readAll(file.text(), KIND, problems.computeIfAbsent(name, Problems::new)));
  }

  /** Removes and returns the problems of a file. */
  public List<Problem> takeProblems(SourceFile file) {
    Problems found = problems.put(file.name(), new Problems(file.name()));
    if (found != null && found.count() == 0) {
      problems.put(file.name(), found);
    }
    return found == null ? List.of() : found.inOrder();
  }

  public void throwIfInvalid() {
    List<String> all =
        problems.values().stream()
            .flatMap(each -> each.inOrder().stream())
            .map(Problem::toString)
            .distinct()
            .toList();
    if (!all.isEmpty()) {
      throw new InitException(all);
    }
  }
}
