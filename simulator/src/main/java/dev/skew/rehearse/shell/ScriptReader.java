package dev.skew.rehearse.shell;

import dev.skew.rehearse.shell.Script.Command;
import dev.skew.rehearse.shell.Script.Errors;
import dev.skew.rehearse.shell.Script.Join;
import dev.skew.rehearse.shell.Script.Part;
import dev.skew.rehearse.shell.Script.Pipeline;
import dev.skew.rehearse.shell.Script.Word;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Takes a line apart as a POSIX shell does (XCU 2.2 and 2.3), as far as runbooks need it: quotes,
 * variables, pipes, lists, comments. What it has not got it refuses by name.
 */
final class ScriptReader {

  /** As many characters as the fault grammar takes. */
  static final int LONGEST = 4_096;

  private static final Pattern VARIABLE = Pattern.compile("\\$(?:(\\w+)|\\{(\\w+)})");
  private static final Pattern PLACEHOLDER = Pattern.compile("<[A-Za-z][\\w -]*>");
  private static final Pattern ERRORS = Pattern.compile("2>(&1|\\s*/dev/null)(?=[\\s;|&]|$)");

  private final String line;
  private final List<Pipeline> pipelines = new ArrayList<>();
  private List<Command> commands = new ArrayList<>();
  private List<Word> words = new ArrayList<>();
  private Errors errors = Errors.SHOWN;
  private Join join = Join.ALWAYS;
  private int at;

  private ScriptReader(String line) {
    this.line = line;
  }

  static Script read(String line) throws ShellSyntaxException {
    return new ScriptReader(line.replace("\\\n", " ")).read();
  }

  private Script read() throws ShellSyntaxException {
    while (at < line.length()) {
      char c = line.charAt(at);
      if (c == '\n') {
        next(";", Join.ALWAYS);
      } else if (Character.isWhitespace(c)) {
        at++;
      } else if (c == '#') {
        int end = line.indexOf('\n', at);
        at = end < 0 ? line.length() : end;
      } else if (!readOperator()) {
        words.add(word());
      }
    }
    if (join != Join.ALWAYS && words.isEmpty()) {
      throw new ShellSyntaxException("missing command at the end", true);
    }
    endPipeline("the end");
    return new Script(pipelines);
  }

  private boolean readOperator() throws ShellSyntaxException {
    Matcher redirected = ERRORS.matcher(line).region(at, line.length());
    if (redirected.lookingAt()) {
      errors = line.charAt(at + 2) == '&' ? Errors.PIPED : Errors.DROPPED;
      at = redirected.end();
    } else if (line.startsWith("&&", at)) {
      next("&&", Join.ON_SUCCESS);
    } else if (line.startsWith("||", at)) {
      next("||", Join.ON_FAILURE);
    } else if (line.charAt(at) == ';') {
      next(";", Join.ALWAYS);
    } else if (line.charAt(at) == '|') {
      endCommand("|");
      at++;
      if (line.substring(at).isBlank()) {
        throw new ShellSyntaxException("missing command after |", true);
      }
    } else {
      return false;
    }
    return true;
  }

  private void next(String operator, Join how) throws ShellSyntaxException {
    if (how != Join.ALWAYS && words.isEmpty()) {
      throw new ShellSyntaxException("missing command before " + operator);
    }
    endPipeline(operator);
    join = how;
    at += operator.length();
  }

  private void endPipeline(String operator) throws ShellSyntaxException {
    if (!words.isEmpty() || !commands.isEmpty()) {
      endCommand(operator);
      pipelines.add(new Pipeline(join, commands));
      commands = new ArrayList<>();
    }
  }

  private void endCommand(String operator) throws ShellSyntaxException {
    if (words.isEmpty()) {
      throw new ShellSyntaxException("missing command before " + operator);
    }
    commands.add(new Command(words, errors));
    words = new ArrayList<>();
    errors = Errors.SHOWN;
  }

  private Word word() throws ShellSyntaxException {
    List<Part> parts = new ArrayList<>();
    boolean isQuoted = false;
    while (at < line.length() && !Character.isWhitespace(line.charAt(at)) && !isOperator()) {
      char c = line.charAt(at);
      if (c == '\'') {
        int end = closing(c);
        parts.add(new Part(line.substring(at + 1, end), false));
        at = end + 1;
        isQuoted = true;
      } else if (c == '"') {
        doubleQuoted(parts);
        isQuoted = true;
      } else if (c == '\\' && at + 1 < line.length()) {
        parts.add(new Part(line.substring(at + 1, at + 2), false));
        at += 2;
      } else {
        plain(parts);
      }
    }
    return new Word(parts, isQuoted);
  }

  private boolean isOperator() {
    return ";|".indexOf(line.charAt(at)) >= 0 || line.startsWith("&&", at);
  }

  private int closing(char quote) throws ShellSyntaxException {
    int end = at + 1;
    while (end < line.length() && line.charAt(end) != quote) {
      end += quote == '"' && line.charAt(end) == '\\' ? 2 : 1;
    }
    if (end >= line.length()) {
      throw new ShellSyntaxException(
          "unterminated quote %s at character %d".formatted(quote, at + 1), true);
    }
    return end;
  }

  private void doubleQuoted(List<Part> parts) throws ShellSyntaxException {
    int end = closing('"');
    at++;
    while (at < end) {
      if (line.charAt(at) == '\\' && "\"\\$`".indexOf(line.charAt(at + 1)) >= 0) {
        parts.add(new Part(line.substring(at + 1, at + 2), false));
        at += 2;
      } else {
        character(parts);
      }
    }
    at = end + 1;
  }

  private void plain(List<Part> parts) throws ShellSyntaxException {
    char c = line.charAt(at);
    if (c == '<') {
      Matcher placeholder = PLACEHOLDER.matcher(line).region(at, line.length());
      if (placeholder.lookingAt()) {
        String source =
            placeholder.group().matches("(?i)<(?:node|member).id>")
                ? "; etcdctl member list shows the IDs"
                : "";
        throw new ShellSyntaxException(
            placeholder.group() + " is a placeholder; replace it with a value" + source);
      }
    }
    if (c == '<' || c == '>') {
      throw new ShellSyntaxException(
          "file redirection with " + c + " is not supported; use a pipe or 2>&1");
    }
    if (c == '&') {
      throw new ShellSyntaxException("background jobs (&) are not supported");
    }
    character(parts);
  }

  /** One that means itself, or a variable. */
  private void character(List<Part> parts) throws ShellSyntaxException {
    char c = line.charAt(at);
    if (c == '`' || line.startsWith("$(", at)) {
      throw new ShellSyntaxException(
          "command substitution with "
              + (c == '`' ? "`...`" : "$(...)")
              + " is not supported; run the command first and paste its output");
    }
    Matcher variable = VARIABLE.matcher(line).region(at, line.length());
    if (variable.lookingAt()) {
      parts.add(new Part(variable.group().replaceAll("[${}]", ""), true));
      at = variable.end();
    } else {
      parts.add(new Part(String.valueOf(c), false));
      at++;
    }
  }
}
