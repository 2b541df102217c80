package dev.skew.monitoring.template;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Splits a template at its tags. Everything after an unclosed tag is text. */
final class TemplateScanner {
  private static final Pattern JINJA_START = Pattern.compile("\\{\\{|\\{%|(?<!\\$)\\{#");
  private static final Pattern TERRAFORM_START = Pattern.compile("\\$\\$\\{|%%\\{|[$%]\\{(?!\\d)");
  private static final Pattern GO_START = Pattern.compile("\\{\\{|\\$\\{(?=[A-Z])");
  private static final Pattern VARIABLE_START =
      Pattern.compile("\\{\\{(?= *+[A-Z]\\w*+ *+}})|\\$\\{(?=[A-Za-z_])");
  private static final Pattern JINJA_COMMENT_END = Pattern.compile("#}");
  private static final Pattern GO_COMMENT_END = Pattern.compile("\\*/\\s*+-?}}");
  private static final Pattern RAW_END = Pattern.compile("\\{%[-+]?\\s*+endraw\\s*+[-+]?%}");
  private static final Pattern STRING =
      Pattern.compile(
          "''([^']++)''|'([^']*+)'|\"((?:[^\"\\\\]++|\\\\.)*+)\"|`([^`]*+)`|\\\\\"([^\"\\\\]*+)\\\\\"");

  /**
   * No Jinja expression looks like this, so it is an alert's template, as under {@code !unsafe}.
   */
  private static final Pattern GO_ACTION =
      Pattern.compile(
          "^(if|else|end|range|with|template|define)(\\s|$)|(^|[\\s(])(\\$|\\.([A-Z\\s]|$))");

  /** The start of an expression that is a syntax error in Jinja. */
  private static final Pattern NOT_JINJA = Pattern.compile("\\.|(\\w++\\s++)?\\$");

  private final String text;
  private final TemplateLanguage language;
  private final List<Token> tokens = new ArrayList<>();
  private int position;
  private int firstRefused = -1;

  TemplateScanner(String text, TemplateLanguage language) {
    this.text = text;
    this.language = language;
  }

  List<Token> scan() {
    Pattern starts =
        switch (language) {
          case JINJA -> JINJA_START;
          case TERRAFORM -> TERRAFORM_START;
          case GO -> GO_START;
          case SUBSTITUTION -> VARIABLE_START;
        };
    Matcher start = starts.matcher(text);
    while (start.find(position)) {
      addText(start.start());
      switch (start.group()) {
        case "$${", "%%{" -> add(Token.Kind.TEXT, start.group().substring(1), start.end());
        case "{#" -> addComment(JINJA_COMMENT_END);
        case "{%" -> addTag("%}", this::addStatement);
        case "%{" -> addTag("}", this::addStatement);
        case "${" -> addTag("}", this::addExpression);
        default -> addDoubleBraces();
      }
    }
    addText(text.length());
    return tokens;
  }

  /** After the scan, the first line with an expression that Jinja refuses. */
  Optional<Integer> refusedLine() {
    return firstRefused < 0
        ? Optional.empty()
        : Optional.of(Token.lineBreaksIn(text.substring(0, firstRefused)) + 1);
  }

  private void addDoubleBraces() {
    if (text.startsWith("{{/*", position) || text.startsWith("{{- /*", position)) {
      addComment(GO_COMMENT_END);
    } else {
      addTag("}}", language == TemplateLanguage.GO ? this::addGoAction : this::addExpression);
    }
  }

  private void addComment(Pattern closer) {
    Matcher end = closer.matcher(text);
    if (end.find(position)) {
      add(Token.Kind.SILENT, "", end.end());
    } else {
      addText(text.length());
    }
  }

  /** Gives a reader the content of the tag without its marks for trimming, and the tag's end. */
  private void addTag(String closer, BiConsumer<String, Integer> reader) {
    int end = find(closer);
    if (end < 0) {
      addText(text.length());
    } else {
      reader.accept(
          text.substring(position + 2, end).replaceAll("^[-+~]|[-+~]$", "").strip(),
          end + closer.length());
    }
  }

  /** Skips strings and nested braces. */
  private int find(String closer) {
    char quote = 0;
    int depth = 0;
    for (int i = position + 2; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\\') {
        i++;
      } else if (quote != 0) {
        quote = c == quote ? 0 : quote;
      } else if (depth == 0 && text.startsWith(closer, i)) {
        return i;
      } else if (c == '"' || c == '\'' || c == '`') {
        quote = c;
      } else if (closer.equals("}") && (c == '{' || c == '}')) {
        depth += c == '{' ? 1 : -1;
      }
    }
    return -1;
  }

  private void addExpression(String content, int end) {
    Matcher string = STRING.matcher(content);
    if (string.matches()) {
      String value =
          IntStream.rangeClosed(1, string.groupCount())
              .mapToObj(string::group)
              .filter(Objects::nonNull)
              .findFirst()
              .orElseThrow();
      add(Token.Kind.TEXT, content.startsWith("\"") ? value.replace("\\\"", "\"") : value, end);
    } else if (language == TemplateLanguage.JINJA
        && GO_ACTION.matcher(string.replaceAll("''")).find()) {
      if (firstRefused < 0 && NOT_JINJA.matcher(content).lookingAt()) {
        firstRefused = position;
      }
      addText(end);
    } else {
      add(
          content.matches(".*\\|\\s*comment\\b.*|ansible_managed")
              ? Token.Kind.SILENT
              : Token.Kind.EXPRESSION,
          content,
          end);
    }
  }

  private void addStatement(String content, int end) {
    String keyword = firstWord(content);
    Token.Kind kind =
        switch (keyword) {
          case "if", "for" -> Token.Kind.BLOCK;
          case "macro" -> Token.Kind.DEFINITION;
          case "set" -> content.contains("=") ? Token.Kind.SILENT : Token.Kind.DEFINITION;
          case "endif", "endfor", "endmacro", "endset" -> Token.Kind.END;
          case "include", "extends", "call" -> Token.Kind.EXPRESSION;
          default -> Token.Kind.SILENT;
        };
    add(kind, content, end);
    if (keyword.equals("raw")) {
      Matcher rawEnd = RAW_END.matcher(text);
      addText(rawEnd.find(position) ? rawEnd.start() : text.length());
    }
  }

  private void addGoAction(String content, int end) {
    switch (firstWord(content)) {
      case "if", "range", "with", "block" -> add(Token.Kind.BLOCK, content, end);
      case "define" -> add(Token.Kind.DEFINITION, content, end);
      case "end" -> add(Token.Kind.END, content, end);
      case "else" -> add(Token.Kind.SILENT, content, end);
      default -> {
        if (content.matches("(?s)\\$\\w+\\s*:?=.*")) {
          add(Token.Kind.SILENT, content, end);
        } else {
          addExpression(content, end);
        }
      }
    }
  }

  private static String firstWord(String content) {
    return content.split("\\W", 2)[0];
  }

  private void addText(int end) {
    add(Token.Kind.TEXT, text.substring(position, end), end);
  }

  private void add(Token.Kind kind, String content, int end) {
    tokens.add(new Token(kind, content, Token.lineBreaksIn(text.substring(position, end))));
    position = end;
  }
}
