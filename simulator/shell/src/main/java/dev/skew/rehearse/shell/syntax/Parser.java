package dev.skew.rehearse.shell.syntax;

import dev.skew.rehearse.shell.syntax.Command.Sequence;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the lists, pipelines and compound commands of a script (POSIX XCU 2.9, and bash). */
public final class Parser {

  /** The reserved words. */
  public static final List<String> KEYWORDS =
      List.of(
          "if then elif else fi for in while until do done case esac function time select coproc { } ! [[ ]]"
              .split(" "));

  private static final Set<String> CLOSING =
      Set.of("then", "elif", "else", "fi", "do", "done", "esac", "}");
  private static final Command NOTHING = new Sequence(List.of());
  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
  private static final Pattern FUNCTION = Pattern.compile("[\\w:.-]+[ \t]*\\([ \t]*\\)");
  private static final Pattern PARENTHESES = Pattern.compile("[ \t]*\\([ \t]*\\)");
  private static final Pattern CASE_END = Pattern.compile(";;&|;;|;&");

  private final Source in;

  private Parser(Source in) {
    this.in = in;
  }

  public static Command parse(String script) throws SyntaxException {
    return parseAll(new Source(script));
  }

  /** The programs that a script runs by name. */
  public static List<String> programs(String script) throws SyntaxException {
    Source in = new Source(script);
    parseAll(in);
    return in.called.stream()
        .filter(name -> !in.defined.contains(name) && !name.contains("/"))
        .toList();
  }

  static Command parseAll(Source in) throws SyntaxException {
    Command script = new Parser(in).list();
    if (!in.isAtEnd()) {
      throw in.unexpected("the end");
    }
    if (!in.pending.isEmpty()) {
      throw in.pending.get(0).unfinished();
    }
    return script;
  }

  /** Reads commands and the parenthesis that closes them. */
  static Command enclosed(Source in) throws SyntaxException {
    Command commands = new Parser(in).list();
    in.expect(")");
    return commands;
  }

  private Sequence list() throws SyntaxException {
    in.descend();
    List<Command> commands = new ArrayList<>();
    in.skipLines();
    while (!in.isAtEnd() && !in.sees(")") && !in.sees(CASE_END) && !CLOSING.contains(in.token())) {
      commands.add(andOr());
      if (in.sees("&")) {
        throw SyntaxException.refused(
            "background jobs (&) are not supported; run commands one after the other, and quote a URL that contains &");
      }
      if (in.sees(CASE_END) || !(in.take(";") || in.sees("\n"))) {
        break;
      }
      in.skipLines();
    }
    in.ascend();
    return new Sequence(List.copyOf(commands));
  }

  private Command body() throws SyntaxException {
    Sequence body = list();
    if (body.commands().isEmpty()) {
      throw in.unexpected("a command");
    }
    return body;
  }

  private Command bodyUntil(String keyword) throws SyntaxException {
    Command body = body();
    in.expectKeyword(keyword);
    return body;
  }

  private Command andOr() throws SyntaxException {
    Command command = pipeline();
    while (in.sees("&&") || in.sees("||")) {
      boolean isAnd = in.sees("&&");
      in.at += 2;
      in.skipLines();
      command = new Command.AndOr(command, isAnd, pipeline());
    }
    return command;
  }

  private Command pipeline() throws SyntaxException {
    in.descend();
    Command command;
    if (in.takeKeyword("!")) {
      command = new Command.Not(pipeline());
    } else if (in.takeKeyword("time")) {
      boolean isPosix = in.takeKeyword("-p");
      boolean isAlone = in.isAtEnd() || in.sees(";") || in.sees("\n");
      command = new Command.Timed(isAlone ? NOTHING : pipeline(), isPosix);
    } else {
      command = stages();
    }
    in.ascend();
    return command;
  }

  private Command stages() throws SyntaxException {
    List<Command> stages = new ArrayList<>();
    Command stage = command();
    while (!in.sees("||") && in.take("|")) {
      stages.add(
          in.take("&") ? new Command.Redirected(stage, List.of(Redirect.ERRORS_TO_OUTPUT)) : stage);
      in.skipLines();
      if (in.isAtEnd()) {
        throw SyntaxException.unfinished("missing command after |");
      }
      stage = command();
    }
    stages.add(stage);
    return stages.size() == 1 ? stage : new Command.Pipeline(List.copyOf(stages));
  }

  private Command command() throws SyntaxException {
    in.skipBlanks();
    int start = in.at;
    if (in.takeKeyword("function") || in.sees(FUNCTION)) {
      return definition(start);
    }
    Command compound = compound();
    return compound == null ? SimpleParser.command(in) : redirected(compound);
  }

  private Command redirected(Command compound) throws SyntaxException {
    List<Redirect> redirects = SimpleParser.redirects(in);
    return redirects.isEmpty() ? compound : new Command.Redirected(compound, redirects);
  }

  private Command definition(int start) throws SyntaxException {
    in.skipBlanks();
    String name = in.token();
    in.take(name);
    in.defined.add(name);
    in.take(PARENTHESES);
    in.skipLines();
    Command body = compound();
    if (body == null || name.isEmpty()) {
      throw in.unexpected("the body of the function");
    }
    return new Command.Definition(name, redirected(body), in.text.substring(start, in.at).strip());
  }

  private @Nullable Command compound() throws SyntaxException {
    if (in.sees("((") && in.arithmeticEnd(in.at) >= 0) {
      return new Command.Calculation(WordParser.arithmetic(in));
    }
    if (in.take("(")) {
      Command body = body();
      in.expect(")");
      return new Command.Subshell(body);
    }
    String keyword = in.token();
    if (!KEYWORDS.contains(keyword) || keyword.equals("time")) {
      return null;
    }
    in.take(keyword);
    return switch (keyword) {
      case "{" -> bodyUntil("}");
      case "if" -> conditional();
      case "while" -> new Command.Loop(bodyUntil("do"), bodyUntil("done"), NOTHING);
      case "until" ->
          new Command.Loop(new Command.Not(bodyUntil("do")), bodyUntil("done"), NOTHING);
      case "for" -> forLoop();
      case "case" -> selection();
      case "[[" -> ConditionParser.read(in);
      case "select", "coproc" -> throw SyntaxException.refused(keyword + " is not supported");
      default -> {
        in.at -= keyword.length();
        throw in.unexpected("a command");
      }
    };
  }

  private Command conditional() throws SyntaxException {
    in.descend();
    Command condition = bodyUntil("then");
    Command then = body();
    Command otherwise = NOTHING;
    if (in.takeKeyword("elif")) {
      otherwise = conditional();
    } else if (in.takeKeyword("else")) {
      otherwise = bodyUntil("fi");
    } else {
      in.expectKeyword("fi");
    }
    in.ascend();
    return new Command.If(condition, then, otherwise);
  }

  private Command forLoop() throws SyntaxException {
    in.skipBlanks();
    if (in.sees("((") && in.arithmeticEnd(in.at) >= 0) {
      return countingLoop();
    }
    String name = in.take(NAME);
    if (name.isEmpty()) {
      throw in.unexpected("a variable name");
    }
    in.skipLines();
    List<Word> words = new ArrayList<>();
    if (in.takeKeyword("in")) {
      for (in.skipBlanks(); in.seesWord(); in.skipBlanks()) {
        words.add(WordParser.word(in));
      }
    } else {
      words.add(new Word(List.of(Word.Parameter.named("@", /* isQuoted= */ true)), "\"$@\""));
    }
    return new Command.For(name, List.copyOf(words), loopBody());
  }

  private Command countingLoop() throws SyntaxException {
    String[] clauses = WordParser.arithmetic(in).source().split(";", -1);
    if (clauses.length != 3) {
      throw SyntaxException.malformed("syntax error: expected for ((start; condition; step))");
    }
    Command start = new Command.Not(calculation(clauses[0]));
    Command step = new Command.Not(calculation(clauses[2]));
    return new Sequence(
        List.of(start, new Command.Loop(calculation(clauses[1]), loopBody(), step)));
  }

  private Command calculation(String clause) throws SyntaxException {
    return new Command.Calculation(WordParser.text(in.inner(clause.isBlank() ? "1" : clause)));
  }

  private Command loopBody() throws SyntaxException {
    in.skipBlanks();
    in.take(";");
    in.skipLines();
    if (in.takeKeyword("{")) {
      return bodyUntil("}");
    }
    in.expectKeyword("do");
    return bodyUntil("done");
  }

  private Command selection() throws SyntaxException {
    Word subject = SimpleParser.required(in);
    in.skipLines();
    in.expectKeyword("in");
    List<Command.Arm> arms = new ArrayList<>();
    for (in.skipLines(); !in.takeKeyword("esac"); in.skipLines()) {
      in.take("(");
      List<Word> patterns = new ArrayList<>();
      do {
        patterns.add(SimpleParser.required(in));
        in.skipBlanks();
      } while (in.take("|"));
      in.expect(")");
      Command body = list();
      String terminator = in.take(CASE_END);
      arms.add(
          new Command.Arm(List.copyOf(patterns), body, terminator.isEmpty() ? ";;" : terminator));
    }
    return new Command.Case(subject, List.copyOf(arms));
  }
}
