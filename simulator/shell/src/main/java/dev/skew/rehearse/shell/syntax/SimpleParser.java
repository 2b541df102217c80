package dev.skew.rehearse.shell.syntax;

import dev.skew.rehearse.shell.syntax.Redirect.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the assignments, words and redirections of a simple command. */
final class SimpleParser {

  private static final Set<String> DECLARATIONS =
      Set.of("declare", "typeset", "local", "export", "readonly");
  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
  private static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z_]\\w*(\\[[^=\\n]*])?\\+?=");
  private static final Pattern REDIRECTION =
      Pattern.compile("&>>?|\\d?(?:<<<|<<-?|<&|<>|<(?!\\()|>>|>&|>\\||>)");
  private static final Pattern PLACEHOLDER = Pattern.compile("<[A-Za-z](?:[\\w -]*\\w)?>(?!\\w)");

  private SimpleParser() {}

  static Command command(Source in) throws SyntaxException {
    List<Assignment> assignments = new ArrayList<>();
    List<Word> words = new ArrayList<>();
    List<Assignment> arrays = new ArrayList<>();
    List<Redirect> redirects = new ArrayList<>(redirects(in));
    while (in.seesWord()) {
      if (words.isEmpty() && in.sees(ASSIGNMENT)) {
        assignments.add(assignment(in));
      } else if (in.sees(ASSIGNMENT) && DECLARATIONS.contains(words.get(0).source())) {
        words.add(declared(assignment(in), arrays));
      } else {
        words.add(WordParser.word(in));
      }
      redirects.addAll(redirects(in));
    }
    if (assignments.isEmpty() && words.isEmpty() && redirects.isEmpty()) {
      throw in.unexpected("a command");
    }
    words.stream().limit(1).filter(Word::isPlain).forEach(word -> in.called.add(word.source()));
    return new Command.Simple(
        List.copyOf(assignments), List.copyOf(words), List.copyOf(arrays), List.copyOf(redirects));
  }

  /** Converts an assignment after {@code local} to an argument whose value is not split. */
  private static Word declared(Assignment assignment, List<Assignment> arrays) {
    if (assignment.isArray() || assignment.index() != null) {
      arrays.add(assignment);
      return Word.of(assignment.name());
    }
    List<Word.Part> parts = new ArrayList<>();
    parts.add(new Word.Literal(assignment.name() + (assignment.isAppend() ? "+=" : "="), true));
    parts.addAll(assignment.values().get(0).quoted().parts());
    return new Word(List.copyOf(parts), assignment.source());
  }

  private static Assignment assignment(Source in) throws SyntaxException {
    int start = in.at;
    String name = in.take(NAME);
    Word index = null;
    if (in.take("[")) {
      index = WordParser.until(in, c -> c == ']', /* isQuoted= */ false);
      in.expect("]");
    }
    boolean isAppend = in.take("+");
    in.expect("=");
    boolean isArray = in.take("(");
    List<Word> values = new ArrayList<>();
    if (isArray) {
      for (in.skipLines(); !in.take(")"); in.skipLines()) {
        values.add(required(in));
      }
    } else {
      values.add(WordParser.word(in));
    }
    return new Assignment(
        name, index, isAppend, isArray, List.copyOf(values), in.text.substring(start, in.at));
  }

  static Word required(Source in) throws SyntaxException {
    in.skipBlanks();
    if (!in.seesWord()) {
      throw in.unexpected("a word");
    }
    return WordParser.word(in);
  }

  /** Reads any redirections, and the blanks around them. */
  static List<Redirect> redirects(Source in) throws SyntaxException {
    List<Redirect> redirects = new ArrayList<>();
    for (in.skipBlanks(); in.sees(REDIRECTION); in.skipBlanks()) {
      refuseUnsupported(in);
      String typed = in.take(REDIRECTION);
      in.skipBlanks();
      refuseUnsupported(in);
      if (in.isAtEnd()) {
        throw SyntaxException.malformed("syntax error near unexpected token `newline'");
      }
      Word target = required(in);
      boolean isBoth =
          typed.startsWith("&")
              || (typed.equals(">&") && !target.source().matches("\\d+|-|.*\\$.*"));
      redirects.add(redirect(in, isBoth ? typed.replace("&", "") : typed, target));
      if (isBoth) {
        redirects.add(Redirect.ERRORS_TO_OUTPUT);
      }
    }
    return redirects;
  }

  private static Redirect redirect(Source in, String typed, Word target) throws SyntaxException {
    boolean isNumbered = Character.isDigit(typed.charAt(0));
    String operator = isNumbered ? typed.substring(1) : typed;
    int implied = operator.startsWith("<") ? 0 : 1;
    int descriptor = isNumbered ? typed.charAt(0) - '0' : implied;
    if (operator.equals("<<") || operator.equals("<<-")) {
      HereDocument document = new HereDocument(target, operator.endsWith("-"));
      in.pending.add(document);
      return new Redirect(descriptor, Kind.HERE_DOCUMENT, document);
    }
    Kind kind =
        switch (operator) {
          case "<" -> Kind.READ;
          case ">", ">|" -> Kind.WRITE;
          case ">>" -> Kind.APPEND;
          case "<&", ">&" -> Kind.DUPLICATE;
          case "<<<" -> Kind.HERE_STRING;
          default ->
              throw SyntaxException.refused("redirection with " + operator + " is not supported");
        };
    return new Redirect(descriptor, kind, () -> target);
  }

  private static void refuseUnsupported(Source in) throws SyntaxException {
    String placeholder = in.take(PLACEHOLDER);
    if (!placeholder.isEmpty()) {
      String source =
          placeholder.matches("(?i)<(?:node|member).id>")
              ? "; etcdctl member list shows the IDs"
              : "";
      throw SyntaxException.refused(
          placeholder + " is a placeholder; replace it with a value" + source);
    }
    if (in.sees(">(")) {
      throw SyntaxException.refused(
          "process substitution with >(...) is not supported; use a pipe");
    }
  }
}
