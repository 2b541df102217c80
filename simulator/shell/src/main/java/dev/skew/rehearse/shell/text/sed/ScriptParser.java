package dev.skew.rehearse.shell.text.sed;

import dev.skew.rehearse.shell.text.Budget;
import dev.skew.rehearse.shell.text.Escapes;
import dev.skew.rehearse.shell.text.Regex;
import dev.skew.rehearse.shell.text.ToolException;
import dev.skew.rehearse.shell.text.sed.Command.Address;
import dev.skew.rehearse.shell.text.sed.Command.Kind;
import dev.skew.rehearse.shell.text.sed.Command.Substitution;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses a script into a flat list of commands. */
final class ScriptParser {

  private final String script;
  private final Regex.Syntax syntax;
  private final Budget budget;
  private int at;

  ScriptParser(String script, Regex.Syntax syntax, Budget budget) {
    this.script = script;
    this.syntax = syntax;
    this.budget = budget;
  }

  List<Command> parse() {
    List<Command> commands = new ArrayList<>();
    take("(?:[\\s;]|#.*+)*+");
    while (at < script.length()) {
      commands.add(command());
      take("(?:[\\s;]|#.*+)*+");
    }
    return commands;
  }

  /** Consumes what a pattern matches here, which may be nothing. */
  private String take(String pattern) {
    Matcher matcher = Pattern.compile(pattern).matcher(script).region(at, script.length());
    if (!matcher.lookingAt()) {
      return "";
    }
    at = matcher.end();
    return matcher.group();
  }

  private boolean accept(String pattern) {
    return !take(pattern).isEmpty();
  }

  private ToolException error(String problem) {
    return new ToolException(1, "-e expression #1, char " + at + ": " + problem);
  }

  private Command command() {
    Address from = address();
    Address to = null;
    if (from != null && accept(" *, *")) {
      to = address();
      if (to == null) {
        throw error("unexpected `,'");
      }
    }
    boolean isNegated = take("[ \t]*!?[ \t]*").contains("!");
    if (at == script.length()) {
      throw error("missing command");
    }
    char name = script.charAt(at++);
    Substitution substitution = name == 's' ? substitution() : null;
    String text = argument(name);
    take("[ \t]*");
    if (name != '{' && at < script.length() && ";\n}#".indexOf(script.charAt(at)) < 0) {
      throw error(name == 's' ? "unknown option to `s'" : "extra characters after command");
    }
    return new Command(from, to, isNegated, name, text, substitution);
  }

  private String argument(char name) {
    return switch (name) {
      case 'a', 'i', 'c' -> text();
      case ':', 'b', 't', 'T' -> take("[^;\n}]*").strip();
      case 'q', 'Q' -> take(" *\\d{0,3}").strip();
      case 'y' -> sets();
      case 's', '{', '}', '=', 'd', 'D', 'g', 'G', 'h', 'H', 'n', 'N', 'p', 'P', 'x', 'z' -> "";
      case 'e', 'r', 'R', 'w', 'W', 'l', 'F' ->
          throw ToolException.unsupported("the command " + name);
      default -> throw error("unknown command: `" + name + "'");
    };
  }

  private String text() {
    take("[ \t]*(?:\\\\\n?)?");
    String text = take("(?:\\\\[\\s\\S]|[^\n])*+");
    if (text.isEmpty()) {
      throw error("expected \\ after `a', `c' or `i'");
    }
    return Escapes.expand(text.replace("\\\n", "\n"));
  }

  private String sets() {
    char delimiter = delimiter("`y' command");
    String from = Escapes.expand(delimited(delimiter, /* isRegex= */ false, "`y' command"));
    String to = Escapes.expand(delimited(delimiter, /* isRegex= */ false, "`y' command"));
    if (from.length() != to.length()) {
      throw error("strings for `y' command are different lengths");
    }
    return from + to;
  }

  private @Nullable Address address() {
    if (accept("\\$")) {
      return new Address(Kind.LAST, 0, 0, null);
    }
    if (accept("\\\\") || script.startsWith("/", at)) {
      String source = delimited(delimiter("address regex"), /* isRegex= */ true, "address regex");
      return new Address(Kind.REGEX, 0, 0, regex(source, accept("I")));
    }
    String number = take("\\+?\\d{1,9}");
    if (number.isEmpty()) {
      return null;
    }
    String step = take("~\\d{1,9}");
    int every = step.isEmpty() ? 0 : Integer.parseInt(step.substring(1));
    return new Address(kindOf(number, every), Integer.parseInt(number), every, null);
  }

  private static Kind kindOf(String number, int every) {
    if (number.startsWith("+")) {
      return Kind.OFFSET;
    }
    return every > 0 ? Kind.STEP : Kind.LINE;
  }

  private Substitution substitution() {
    char delimiter = delimiter("`s' command");
    String source = delimited(delimiter, /* isRegex= */ true, "`s' command");
    String replacement = delimited(delimiter, /* isRegex= */ false, "`s' command");
    String flags = take("(?:[gpiImMew]|[1-9]\\d{0,5}+(?!\\d))*+");
    if (flags.matches(".*[mMew].*")) {
      throw ToolException.unsupported("the flag m, e or w of the s command");
    }
    Regex regex = regex(source, flags.contains("i") || flags.contains("I"));
    Matcher reference = Pattern.compile("\\\\(?:(\\d)|.)").matcher(replacement);
    while (regex != null && reference.find()) {
      if (reference.group(1) != null && Integer.parseInt(reference.group(1)) > regex.groupCount()) {
        throw error("invalid reference " + reference.group() + " on `s' command's RHS");
      }
    }
    String digits = flags.replaceFirst("^\\D*(\\d*).*", "$1");
    int first = digits.isEmpty() ? 1 : Integer.parseInt(digits);
    return new Substitution(
        regex,
        replacement,
        first,
        flags.contains("g") ? Integer.MAX_VALUE : first,
        flags.contains("p"));
  }

  private @Nullable Regex regex(String source, boolean ignoresCase) {
    return source.isEmpty() ? null : Regex.of(source, syntax, ignoresCase, budget);
  }

  private char delimiter(String what) {
    if (at == script.length()) {
      throw error("unterminated " + what);
    }
    return script.charAt(at++);
  }

  private String delimited(char delimiter, boolean isRegex, String what) {
    StringBuilder out = new StringBuilder();
    while (at < script.length()) {
      String bracket = isRegex ? take("\\[\\^?+]?+(?:\\[:\\w+:]|[^]\n])*+]") : "";
      if (!bracket.isEmpty()) {
        out.append(bracket.replace("\\n", "\n").replace("\\t", "\t").replace("\\r", "\r"));
        continue;
      }
      char c = script.charAt(at++);
      if (c == delimiter) {
        return out.toString();
      }
      if (c != '\\' || at == script.length()) {
        out.append(c);
        continue;
      }
      char escaped = script.charAt(at++);
      String hex = escaped == 'x' ? take("\\p{XDigit}{2}") : "";
      if (!hex.isEmpty()) {
        out.append((char) Integer.parseInt(hex, 16));
      } else if (escaped == delimiter || "ntr".indexOf(escaped) >= 0) {
        out.append(escaped == delimiter ? escaped : (char) Escapes.control(escaped));
      } else {
        out.append(c).append(escaped);
      }
    }
    throw error("unterminated " + what);
  }
}
