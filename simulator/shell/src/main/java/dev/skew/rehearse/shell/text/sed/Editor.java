package dev.skew.rehearse.shell.text.sed;

import com.google.re2j.Matcher;
import dev.skew.rehearse.shell.text.Budget;
import dev.skew.rehearse.shell.text.Invocation;
import dev.skew.rehearse.shell.text.Lines;
import dev.skew.rehearse.shell.text.Regex;
import dev.skew.rehearse.shell.text.ToolException;
import dev.skew.rehearse.shell.text.sed.Command.Address;
import dev.skew.rehearse.shell.text.sed.Command.Kind;
import dev.skew.rehearse.shell.text.sed.Command.Substitution;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs a script on one stream of lines. */
final class Editor {

  private final Invocation io;
  private final List<Command> commands;
  private final boolean isQuiet;
  private final List<String> lines;
  private final StringBuilder out = new StringBuilder();
  private final StringBuilder appended = new StringBuilder();

  /** For a block or a branch, the index of the command at which it continues. */
  private final int[] targets;

  /** For an open range, the line at which it began; otherwise -1. */
  private final int[] rangeStarts;

  private int line;
  private String space = "";
  private String hold = "";
  private @Nullable Regex lastRegex;
  private boolean hasReplaced;
  private boolean isDeleted;
  private boolean hasQuit;

  Editor(Invocation io, List<Command> commands, boolean isQuiet, List<String> lines) {
    this.io = io;
    this.commands = commands;
    this.isQuiet = isQuiet;
    this.lines = lines;
    this.targets = targets(commands);
    this.rangeStarts =
        commands.stream()
            .map(Command::from)
            .mapToInt(from -> from != null && from.kind() == Kind.LINE && from.line() == 0 ? 0 : -1)
            .toArray();
  }

  private static int[] targets(List<Command> commands) {
    int[] targets = new int[commands.size()];
    Deque<Integer> blocks = new ArrayDeque<>();
    List<String> labels = commands.stream().map(c -> c.name() == ':' ? c.text() : "").toList();
    for (int i = 0; i < targets.length; i++) {
      Command command = commands.get(i);
      if (command.name() == '{') {
        blocks.push(i);
      } else if (command.name() == '}') {
        if (blocks.isEmpty()) {
          throw new ToolException(1, "-e expression #1: unexpected `}'");
        }
        targets[blocks.pop()] = i;
      } else if ("btT".indexOf(command.name()) >= 0) {
        targets[i] = command.text().isEmpty() ? targets.length : labels.indexOf(command.text());
        if (targets[i] < 0) {
          throw new ToolException(1, "can't find label for jump to `" + command.text() + "'");
        }
      }
    }
    if (!blocks.isEmpty()) {
      throw new ToolException(1, "-e expression #1: unmatched `{'");
    }
    return targets;
  }

  /** The output. Like the input, it may lack the final line feed. */
  String run(boolean endsWithLineFeed) {
    while (!hasQuit && line < lines.size()) {
      space = lines.get(line++);
      hasReplaced = false;
      isDeleted = false;
      for (int next = 0; next < commands.size() && !isDeleted && !hasQuit; ) {
        io.budget().allocate(Math.max(space.length(), hold.length()) + (long) appended.length());
        next = step(next);
      }
      endCycle();
    }
    boolean isUnterminated =
        !endsWithLineFeed && line == lines.size() && out.toString().endsWith(space + "\n");
    return out.substring(0, out.length() - (isUnterminated ? 1 : 0));
  }

  private void endCycle() {
    if (!isQuiet && !isDeleted) {
      print(space);
    }
    out.append(appended);
    appended.setLength(0);
  }

  private void print(String text) {
    Budget.requireLength(out.append(text).append('\n').length());
  }

  /** Executes a command, and returns the index of the next. */
  private int step(int index) {
    Command command = commands.get(index);
    if (selects(index) == command.isNegated()) {
      return command.name() == '{' ? targets[index] : index + 1;
    }
    switch (command.name()) {
      case 'b', 't', 'T' -> {
        boolean jumps = command.name() == 'b' || hasReplaced == (command.name() == 't');
        hasReplaced &= command.name() == 'b';
        return jumps ? targets[index] : index + 1;
      }
      case 'D' -> {
        isDeleted = !space.contains("\n");
        space = space.substring(space.indexOf('\n') + 1);
        return 0;
      }
      case 'c' -> {
        if (rangeStarts[index] < 0 || command.isNegated()) {
          print(command.text());
        }
        isDeleted = true;
      }
      default -> edit(command);
    }
    return index + 1;
  }

  private void edit(Command command) {
    switch (command.name()) {
      case 's' -> substitute(Objects.requireNonNull(command.substitution()));
      case 'y' -> transliterate(command.text());
      case 'd' -> isDeleted = true;
      case 'p' -> print(space);
      case 'P' -> print(Lines.split(space, "\n").get(0));
      case '=' -> print(Integer.toString(line));
      case 'i' -> print(command.text());
      case 'a' -> appended.append(command.text()).append('\n');
      case 'g' -> space = hold;
      case 'G' -> space += "\n" + hold;
      case 'h' -> hold = space;
      case 'H' -> hold += "\n" + space;
      case 'z' -> space = "";
      case 'x' -> {
        String held = hold;
        hold = space;
        space = held;
      }
      case 'n', 'N' -> readNext(command.name() == 'N');
      case 'q', 'Q' -> {
        hasQuit = true;
        isDeleted = command.name() == 'Q';
        io.setExitCode(Integer.parseInt("0" + command.text()) & 0xff);
      }
      default -> {} // labels and braces
    }
  }

  private void readNext(boolean appends) {
    if (line == lines.size()) {
      hasQuit = true;
    } else if (appends) {
      space += "\n" + lines.get(line++);
    } else {
      endCycle();
      space = lines.get(line++);
    }
  }

  private boolean selects(int index) {
    Address from = commands.get(index).from();
    Address to = commands.get(index).to();
    if (from == null || to == null) {
      return from == null || matches(from);
    }
    boolean isFirst = rangeStarts[index] < 0;
    if (isFirst && !matches(from)) {
      return false;
    }
    int start = isFirst ? line : rangeStarts[index];
    boolean isLast =
        switch (to.kind()) {
          case LINE -> line >= to.line();
          case OFFSET -> line >= start + to.line();
          case REGEX -> !isFirst && matches(to);
          case LAST, STEP -> matches(to);
        };
    rangeStarts[index] = isLast ? -1 : start;
    return true;
  }

  private boolean matches(Address address) {
    return switch (address.kind()) {
      case LINE, OFFSET -> line == address.line();
      case LAST -> line == lines.size();
      case STEP -> line >= address.line() && (line - address.line()) % address.step() == 0;
      case REGEX -> use(address.regex()).isFoundIn(space);
    };
  }

  private Regex use(@Nullable Regex regex) {
    lastRegex = regex == null ? lastRegex : regex;
    if (lastRegex == null) {
      throw new ToolException(1, "no previous regular expression");
    }
    return lastRegex;
  }

  private void substitute(Substitution how) {
    Regex.Replaced result =
        use(how.regex()).replace(space, how.first(), how.last(), m -> fill(how.replacement(), m));
    if (result.count() > 0) {
      space = result.text();
      hasReplaced = true;
      if (how.prints()) {
        print(space);
      }
    }
  }

  /** Expands {@code &}, {@code \1} and the case conversions of GNU sed. */
  private static String fill(String template, Matcher match) {
    StringBuilder text = new StringBuilder();
    char mode = 'E';
    char once = 'E';
    int at = 0;
    while (at < template.length()) {
      boolean isEscaped = template.charAt(at) == '\\' && at + 1 < template.length();
      char c = template.charAt(isEscaped ? at + 1 : at);
      at += isEscaped ? 2 : 1;
      if (isEscaped && "ULE".indexOf(c) >= 0) {
        mode = c;
      } else if (isEscaped && "ul".indexOf(c) >= 0) {
        once = Character.toUpperCase(c);
      } else {
        int group = groupOf(isEscaped, c);
        String part = group < 0 ? String.valueOf(c) : group(match, group);
        part = inCase(part, mode);
        if (!part.isEmpty()) {
          text.append(inCase(part.substring(0, 1), once)).append(part, 1, part.length());
          once = 'E';
        }
        Budget.requireLength(text.length());
      }
    }
    return text.toString();
  }

  private static int groupOf(boolean isEscaped, char c) {
    if (isEscaped) {
      return Character.digit(c, 10);
    }
    return c == '&' ? 0 : -1;
  }

  private static String group(Matcher match, int group) {
    return group > match.groupCount() ? "" : Objects.requireNonNullElse(match.group(group), "");
  }

  private static String inCase(String text, char mode) {
    if (mode == 'E') {
      return text;
    }
    return mode == 'U' ? text.toUpperCase(Locale.ROOT) : text.toLowerCase(Locale.ROOT);
  }

  private void transliterate(String sets) {
    int half = sets.length() / 2;
    char[] characters = space.toCharArray();
    io.budget().scan((long) characters.length * half / 16);
    for (int i = 0; i < characters.length; i++) {
      int index = sets.lastIndexOf(characters[i], half - 1);
      characters[i] = index < 0 ? characters[i] : sets.charAt(half + index);
    }
    space = new String(characters);
  }
}
