package dev.skew.rehearse.shell.syntax;

import dev.skew.rehearse.shell.syntax.Word.Literal;
import dev.skew.rehearse.shell.syntax.Word.Parameter;
import dev.skew.rehearse.shell.syntax.Word.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;

/** Reads the quotes and substitutions of one word (POSIX XCU 2.2, 2.6). */
final class WordParser {

  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*|[\\d?#@*$!-]");
  private static final Pattern BRACED_NAME = Pattern.compile("[A-Za-z_]\\w*|\\d{1,6}|[?#@*$!-]");
  private static final Pattern PREFIX = Pattern.compile("[#!](?=[\\w@*])");
  private static final Pattern OPERATOR = Pattern.compile(":?[-=+?]|##?|%%?|/[/#%]?|\\^\\^?|,,?|:");
  private static final Pattern TILDE = Pattern.compile("~(?=[/\\s;&|<>():]|$)");

  private final Source in;
  private final List<Part> parts = new ArrayList<>();
  private final StringBuilder plain = new StringBuilder();

  private WordParser(Source in) {
    this.in = in;
  }

  /** The next word of a command, which may be empty. */
  static Word word(Source in) throws SyntaxException {
    Word word = until(in, Source::isMetacharacter, /* isQuoted= */ false);
    if (in.sees("(") && word.source().matches("(?s).*[?*+@!]")) {
      throw SyntaxException.refused("extended globs such as @(a|b) are not supported");
    }
    return word;
  }

  /** The right side of {@code =~}, in which parentheses and bars need no quotes. */
  static Word regex(Source in) throws SyntaxException {
    int[] open = {0};
    return until(
        in,
        c -> {
          if (c == '(') {
            open[0]++;
          } else if (c == ')') {
            open[0]--;
          }
          return open[0] < 0 || (open[0] == 0 && " \t\n;&".indexOf(c) >= 0);
        },
        /* isQuoted= */ false);
  }

  /** All of a here-document or an arithmetic expression: substitutions, but no quotes. */
  static Word text(Source in) throws SyntaxException {
    WordParser parser = new WordParser(in);
    while (!in.isAtEnd()) {
      parser.quotedCharacter("$`\\");
    }
    parser.flush(/* isQuoted= */ true);
    return new Word(List.copyOf(parser.parts), in.text);
  }

  /** Reads up to an unquoted character that ends the word. */
  static Word until(Source in, IntPredicate isEnd, boolean isQuoted) throws SyntaxException {
    in.descend();
    int start = in.at;
    WordParser parser = new WordParser(in);
    if (!isQuoted && !in.take(TILDE).isEmpty()) {
      parser.parts.add(Parameter.named("HOME", /* isQuoted= */ true));
    }
    while (!in.isAtEnd() && (in.sees("<(") || !isEnd.test(in.peek()))) {
      if (isQuoted && in.peek() != '"') {
        parser.quotedCharacter("$`\\\"}");
      } else {
        if (isQuoted) {
          parser.flush(/* isQuoted= */ true);
        }
        parser.unquotedCharacter();
      }
    }
    parser.flush(isQuoted);
    in.ascend();
    return new Word(List.copyOf(parser.parts), in.text.substring(start, in.at));
  }

  private void unquotedCharacter() throws SyntaxException {
    int start = in.at;
    if (in.take("\\")) {
      if (in.isAtEnd()) {
        throw SyntaxException.unfinished("unexpected end of input after \\");
      }
      if (!in.take("\n")) {
        add(new Literal(String.valueOf(in.text.charAt(in.at++)), true), false);
      }
    } else if (in.take("'")) {
      add(new Literal(upTo('\'', false, start), true), false);
    } else if (in.take("$'")) {
      add(new Literal(Escapes.ansiC(upTo('\'', true, start)), true), false);
    } else if (in.take("\"") || in.take("$\"")) {
      doubleQuoted(start);
    } else if (in.take("<(")) {
      add(new Word.ProcessSubstitution(Parser.enclosed(in)), /* isInQuotes= */ false);
    } else if (!substitution(/* isQuoted= */ false)) {
      plain.append(in.text.charAt(in.at++));
    }
  }

  private void doubleQuoted(int start) throws SyntaxException {
    flush(/* isQuoted= */ false);
    if (in.sees("\"")) {
      parts.add(new Literal("", /* isQuoted= */ true));
    }
    while (!in.take("\"")) {
      if (in.isAtEnd()) {
        throw unterminated('"', start);
      }
      quotedCharacter("$`\\\"");
    }
    flush(/* isQuoted= */ true);
  }

  private void quotedCharacter(String escapable) throws SyntaxException {
    if (in.take("\\")) {
      if (!in.take("\n")) {
        plain.append(escapable.indexOf(in.peek()) >= 0 ? in.text.charAt(in.at++) : '\\');
      }
    } else if (!substitution(/* isQuoted= */ true)) {
      plain.append(in.text.charAt(in.at++));
    }
  }

  private boolean substitution(boolean isQuoted) throws SyntaxException {
    int start = in.at;
    if (in.take("`")) {
      String escaped = isQuoted ? "\\\\([$`\\\\\"])" : "\\\\([$`\\\\])";
      String script = upTo('`', /* hasEscapes= */ true, start).replaceAll(escaped, "$1");
      add(new Word.Substitution(Parser.parseAll(in.inner(script)), isQuoted), isQuoted);
    } else if (in.sees("$((") && in.arithmeticEnd(start + 1) >= 0) {
      in.at++;
      add(new Word.Calculation(arithmetic(in)), isQuoted);
    } else if (in.take("$(")) {
      add(new Word.Substitution(Parser.enclosed(in), isQuoted), isQuoted);
    } else if (in.take("${")) {
      add(braced(start, isQuoted), isQuoted);
    } else if (in.take("$")) {
      String name = in.take(NAME);
      if (name.isEmpty()) {
        plain.append('$');
      } else {
        add(Parameter.named(name, isQuoted), isQuoted);
      }
    }
    return in.at > start;
  }

  /** Reads {@code ((expression))}. */
  static Word arithmetic(Source in) throws SyntaxException {
    int end = in.arithmeticEnd(in.at);
    String expression = in.text.substring(in.at + 2, end);
    in.at = end + 2;
    in.descend();
    Word word = text(in.inner(expression));
    in.ascend();
    return word;
  }

  private Parameter braced(int start, boolean isQuoted) throws SyntaxException {
    String prefix = in.take(PREFIX);
    String name = in.take(BRACED_NAME);
    Word index = null;
    if (in.take("[")) {
      index = until(in, c -> c == ']', /* isQuoted= */ false);
      in.take("]");
    }
    String operator = in.take(OPERATOR);
    List<Word> arguments = new ArrayList<>();
    if (operator.startsWith("/") || operator.equals(":")) {
      char separator = operator.charAt(0);
      arguments.add(until(in, c -> c == '}' || c == separator, /* isQuoted= */ false));
      if (in.take(String.valueOf(separator))) {
        arguments.add(until(in, c -> c == '}', /* isQuoted= */ false));
      }
    } else if (!operator.isEmpty()) {
      arguments.add(until(in, c -> c == '}', isQuoted && operator.matches(":?[-=+?]")));
    }
    if (!name.isEmpty() && in.take("}")) {
      return new Parameter(prefix, name, index, operator, List.copyOf(arguments), isQuoted);
    }
    boolean isValid = !name.isEmpty() && (in.sees("@") || in.sees("*"));
    upTo('}', /* hasEscapes= */ false, start);
    String typed = in.text.substring(start, in.at);
    throw isValid
        ? SyntaxException.refused("the expansion " + typed + " is not supported")
        : SyntaxException.malformed(typed + ": bad substitution");
  }

  /** Consumes the text up to a closing character, and that character. */
  private String upTo(char closing, boolean hasEscapes, int opening) throws SyntaxException {
    int start = in.at;
    while (in.peek() != closing) {
      if (in.isAtEnd()) {
        throw unterminated(closing, opening);
      }
      in.at += hasEscapes && in.peek() == '\\' ? 2 : 1;
    }
    return in.text.substring(start, in.at++);
  }

  private static SyntaxException unterminated(char closing, int opening) {
    return SyntaxException.unfinished(
        "unterminated %s at character %d"
            .formatted(closing == '}' ? "${" : "quote " + closing, opening + 1));
  }

  private void add(Part part, boolean isInQuotes) {
    flush(isInQuotes);
    parts.add(part);
  }

  private void flush(boolean isQuoted) {
    if (!plain.isEmpty()) {
      parts.add(new Literal(plain.toString(), isQuoted));
      plain.setLength(0);
    }
  }
}
