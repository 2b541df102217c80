package dev.skew.monitoring.container;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the instructions that make one image of a Dockerfile. Nothing is run. */
public final class Dockerfile {
  /** The brackets and commas of a list such as {@code ["a", "b"]}. */
  private static final Pattern LIST_SYNTAX =
      Pattern.compile("[\"']\\s*+,|(?<!\\S)\\[(?=\\s*+[\"'])|[\"']\\s*+]$|^\\[\\s*+]$");

  /**
   * An instruction, with its variables replaced.
   *
   * @param name the name, in capitals
   * @param hasVariables whether it is written with any
   * @param line its last line
   */
  public record Instruction(String name, List<String> words, boolean hasVariables, int line) {
    /** The words that are no flags. */
    public List<String> operands() {
      return words.stream().filter(word -> !word.startsWith("--")).toList();
    }

    /** Whether it copies from another stage or image. */
    public boolean isFromStage() {
      return words.stream().anyMatch(word -> word.startsWith("--from"));
    }

    /** The assignments of {@code A=1 B=2}, or of the older form {@code A 1}. */
    public Map<String, String> pairs() {
      if (words.size() > 1 && !words.get(0).contains("=")) {
        return Map.of(words.get(0), words.get(1));
      }
      Map<String, String> pairs = new LinkedHashMap<>();
      words.stream()
          .map(each -> each.split("=", 2))
          .filter(each -> each.length == 2)
          .forEach(each -> pairs.put(each[0], each[1]));
      return pairs;
    }
  }

  /**
   * A stage, with the stages from which it starts.
   *
   * @param base the image in which the first of them starts
   */
  public record Image(String base, List<Instruction> instructions) {}

  private record Stage(String base, @Nullable Stage parent, List<Instruction> instructions) {
    Image toImage() {
      Deque<Stage> chain = new ArrayDeque<>();
      for (Stage each = this; each != null; each = each.parent()) {
        chain.addFirst(each);
      }
      return new Image(
          chain.getFirst().base(),
          chain.stream().flatMap(each -> each.instructions().stream()).toList());
    }
  }

  private final Map<String, String> arguments;
  private final Variables variables = new Variables(name -> {});
  private final Map<String, Stage> stages = new HashMap<>(); // never iterated
  private Stage stage = new Stage("", null, new ArrayList<>());

  private Dockerfile(Map<String, String> arguments) {
    this.arguments = arguments;
  }

  /**
   * Reads a Dockerfile.
   *
   * @param arguments the values for {@code ARG}
   * @param target the stage to build; empty for the last
   */
  public static Image read(List<String> lines, Map<String, String> arguments, String target) {
    Dockerfile file = new Dockerfile(arguments);
    StringBuilder start = new StringBuilder();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).replace("\uFEFF", "").strip();
      if (line.endsWith("\\") && !line.startsWith("#")) {
        start.append(line, 0, line.length() - 1).append(' ');
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        file.add(file.parse(start + line, i + 1));
        start.setLength(0);
      }
    }
    return file.stages.getOrDefault(target.toLowerCase(Locale.ROOT), file.stage).toImage();
  }

  /** The variables of a command belong to its shell. */
  private Instruction parse(String text, int line) {
    String[] parts = text.split("\\s+", 2);
    String name = parts[0].toUpperCase(Locale.ROOT);
    String written = parts.length < 2 ? "" : parts[1];
    String expanded =
        name.matches("FROM|ARG|ENV|WORKDIR|COPY|ADD") ? variables.expand(written) : written;
    String plain = LIST_SYNTAX.matcher(expanded).replaceAll(" ").replaceAll("[\"']", "");
    List<String> words =
        Stream.of(plain.split("\\s+", -1)).filter(each -> !each.isEmpty()).toList();
    return new Instruction(name, words, written.contains("$"), line);
  }

  private void add(Instruction instruction) {
    switch (instruction.name()) {
      case "FROM" -> begin(instruction.operands());
      case "ARG" -> declare(instruction);
      case "ENV" -> instruction.pairs().forEach(variables::put);
      default -> {}
    }
    stage.instructions().add(instruction);
  }

  private void declare(Instruction instruction) {
    instruction.pairs().forEach(variables::put);
    for (String word : instruction.words()) {
      String name = word.split("=", 2)[0];
      String value = arguments.get(name);
      if (value != null) {
        variables.put(name, value);
      }
    }
  }

  private void begin(List<String> operands) {
    String base = operands.isEmpty() ? "" : operands.get(0);
    stage = new Stage(base, stages.get(base.toLowerCase(Locale.ROOT)), new ArrayList<>());
    if (operands.size() > 2) {
      stages.put(operands.get(2).toLowerCase(Locale.ROOT), stage);
    }
  }
}
