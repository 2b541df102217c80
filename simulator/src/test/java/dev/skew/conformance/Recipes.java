package dev.skew.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** Reads the shell scripts in the project's documentation, runbooks and courses. */
final class Recipes {

  private Recipes() {}

  /**
   * The text of a script, the {@code sh} blocks of a section of a page, or steps of a runbook.
   *
   * @param reference {@code PATH}, {@code PATH.md#anchor} or {@code PATH.yml#1,2}, from the root of
   *     the project
   */
  static String script(String reference) throws IOException {
    String[] parts = reference.split("#", 2);
    List<String> lines = Files.readAllLines(Rig.PROJECT.resolve(parts[0]));
    if (parts.length == 2) {
      lines = parts[0].endsWith(".md") ? blocks(lines, parts[1]::equals) : steps(lines, parts[1]);
    }
    if (lines.isEmpty()) {
      throw new IllegalArgumentException(reference + " has no commands");
    }
    return String.join("\n", lines);
  }

  /** The command of each step of a runbook; empty for a step without one. */
  static List<String> commands(List<String> runbook) {
    return Yaml.list(Yaml.parse(String.join("\n", runbook)), "steps").stream()
        .map(step -> Yaml.map(step).getOrDefault("run", "").toString())
        .toList();
  }

  private static List<String> steps(List<String> runbook, String numbers) {
    List<String> commands = commands(runbook);
    List<String> script = new ArrayList<>();
    for (String number : numbers.split(",", -1)) {
      int index = Integer.parseInt(number) - 1;
      if (index < 0 || index >= commands.size() || commands.get(index).isEmpty()) {
        throw new IllegalArgumentException("the runbook has no command in step " + number);
      }
      script.add(commands.get(index));
    }
    return script;
  }

  /** The lines of the {@code sh} blocks in the sections with these anchors. */
  static List<String> blocks(List<String> markdown, Predicate<String> anchors) {
    List<String> script = new ArrayList<>();
    String section = "";
    String fence = "";
    for (String line : markdown) {
      if (line.strip().startsWith("```")) {
        fence = fence.isEmpty() ? line.strip() : "";
      } else if (fence.isEmpty() && line.startsWith("#")) {
        section = anchorOf(line);
      } else if (fence.equals("```sh") && anchors.test(section)) {
        script.add(line);
      }
    }
    return script;
  }

  private static String anchorOf(String heading) {
    return heading
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^a-z0-9 _-]", "")
        .strip()
        .replace(' ', '-');
  }
}
