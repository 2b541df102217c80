package dev.skew.monitoring.template;

import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.template.ValuesTemplate.Gap;
import dev.skew.monitoring.template.ValuesTemplate.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the tokens of one Helm template as a {@link ValuesTemplate}. */
final class ValueFilling {
  private static final String PLACEHOLDER = "__NOT_RENDERED__";
  private static final Pattern CONDITION =
      Pattern.compile(
          "(?<keyword>if|with|range)\\s++(?<not>not\\s++)?\\$?\\.Values\\.(?<name>[\\w.]++)");
  private static final Pattern GROUPS = Pattern.compile("(?m)^\\s*+groups:");

  private final List<Token> tokens;
  private final ChartValues values;
  private final Map<String, String> texts;
  private final StringBuilder output = new StringBuilder();
  private final List<Use> uses = new ArrayList<>();
  private final List<Gap> gaps = new ArrayList<>();
  private int line = 1;
  private int outputLine = 1;

  /**
   * The indexes of the tokens that delimit a block.
   *
   * @param otherwise its first {@code else}, or its end
   */
  private record Block(int start, int otherwise, int end) {}

  ValueFilling(List<Token> tokens, ChartValues values, Map<String, String> texts) {
    this.tokens = tokens;
    this.values = values;
    this.texts = texts;
  }

  ValuesTemplate fill() {
    write(0, tokens.size());
    return new ValuesTemplate(output.toString(), uses, gaps);
  }

  private void write(int from, int to) {
    int index = from;
    while (index < to) {
      Token token = tokens.get(index);
      if (isStart(token)) {
        Block block = blockAt(index, to);
        writeBlock(block);
        index = block.end();
        continue;
      }
      if (token.kind() == Token.Kind.TEXT) {
        writeText(token.text());
      } else if (token.kind() == Token.Kind.EXPRESSION) {
        writeAction(token.text());
      }
      line += token.lineBreaks();
      index++;
    }
  }

  private static boolean isStart(Token token) {
    return token.kind() == Token.Kind.BLOCK || token.kind() == Token.Kind.DEFINITION;
  }

  private Block blockAt(int start, int limit) {
    int depth = 0;
    int otherwise = limit;
    for (int i = start + 1; i < limit; i++) {
      Token token = tokens.get(i);
      if (token.kind() == Token.Kind.END && depth == 0) {
        return new Block(start, Math.min(otherwise, i), i);
      }
      if (isStart(token)) {
        depth++;
      } else if (token.kind() == Token.Kind.END) {
        depth--;
      }
      if (depth == 0 && token.kind() == Token.Kind.SILENT && token.text().startsWith("else")) {
        otherwise = Math.min(otherwise, i);
      }
    }
    return new Block(start, otherwise, limit);
  }

  private void writeBlock(Block block) {
    Token start = tokens.get(block.start());
    boolean hasElse = block.otherwise() < block.end();
    Optional<Boolean> holds = holds(start.text());
    if (holds.orElse(!hasElse && enablesWholeList(block))) {
      line += start.lineBreaks();
      write(block.start() + 1, block.otherwise());
      skip(block.otherwise(), block.end());
    } else if (holds.isPresent()
        && (!hasElse || tokens.get(block.otherwise()).text().equals("else"))) {
      skip(block.start(), block.otherwise());
      write(block.otherwise(), block.end());
    } else {
      if (start.kind() == Token.Kind.BLOCK) {
        gaps.add(new Gap(line, literalText(block)));
        writePlaceholder();
      }
      skip(block.start(), block.end());
    }
  }

  /** Known for a condition on one value, and for a {@code with} or {@code range} over nothing. */
  private Optional<Boolean> holds(String action) {
    Matcher condition = CONDITION.matcher(action);
    if (!condition.matches()) {
      return Optional.empty();
    }
    boolean holds = values.isSet(condition.group("name")) == (condition.group("not") == null);
    return holds && !condition.group("keyword").equals("if")
        ? Optional.empty()
        : Optional.of(holds);
  }

  /** Such a condition decides whether the rules are deployed, and not what they are. */
  private boolean enablesWholeList(Block block) {
    return tokens.get(block.start()).text().startsWith("if ")
        && GROUPS.matcher(literalText(block)).find();
  }

  private String literalText(Block block) {
    return tokens.subList(block.start(), block.end()).stream()
        .map(each -> each.kind() == Token.Kind.TEXT ? each.text() : "")
        .collect(Collectors.joining());
  }

  private void skip(int from, int to) {
    line += tokens.subList(from, to).stream().mapToInt(Token::lineBreaks).sum();
  }

  /** Makes up for the line breaks of what was left out at the end of the current line. */
  private void writeText(String text) {
    int end = text.indexOf('\n');
    if (end < 0) {
      output.append(text);
    } else {
      output
          .append(text, 0, end)
          .append("\n".repeat(Math.max(0, line - outputLine)))
          .append(text, end, text.length());
      outputLine = line + Token.lineBreaksIn(text);
    }
  }

  private void writeAction(String action) {
    Optional<ValueReference> reference = ValueReference.parse(action);
    Optional<String> text = reference.flatMap(this::textOf).filter(each -> !each.contains("\n"));
    if (text.isPresent()) {
      uses.add(new Use(reference.orElseThrow().name(), text.get(), line));
      output.append(reference.orElseThrow().isQuoted() ? YamlText.json(text.get()) : text.get());
    } else {
      gaps.add(new Gap(line, ""));
      writePlaceholder();
    }
  }

  private Optional<String> textOf(ValueReference reference) {
    String name = reference.name();
    if (texts.containsKey(name)) {
      return Optional.of(texts.get(name));
    }
    return reference.fallback().isPresent() && !values.isSet(name)
        ? reference.fallback()
        : values.at(name).filter(YamlValue::isScalar).map(YamlValue::textAt);
  }

  /** An action that starts a line gives whole entries, for which no word can stand. */
  private void writePlaceholder() {
    if (!output.substring(output.lastIndexOf("\n") + 1).isBlank()) {
      output.append(PLACEHOLDER);
    }
  }
}
