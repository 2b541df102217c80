package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.ToolWithHelp;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the commands that mention an action without taking it: messages, and requests for help. The
 * tool decides on help, since {@code -h} can also name a host.
 */
record MentionedCommands(Map<String, Commands.Installed> tools, Set<String> messageTools) {

  /** It also ends inside quotes, which can hold the commands of {@code ssh}. */
  private static final Pattern COMMAND = Pattern.compile("[^;&|\n]*+[;&|\n]?");

  /** A command whose quoted and escaped characters are text. */
  private static final Pattern MESSAGE =
      Pattern.compile("(?s)(?:'[^']*+'|\"(?:\\\\.|[^\"])*+\"|\\\\.|[^;&|\n])*+[;&|\n]?");

  private static final Pattern OPENING_QUOTE = Pattern.compile("['\"]");

  private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\s;&|()'\"]+");

  /**
   * The line without requests for help and the text of messages. It need not be shell syntax: a
   * prompt also takes SQL.
   */
  String removeFrom(String line) {
    StringBuilder kept = new StringBuilder();
    int position = 0;
    while (position < line.length()) {
      String command = prefix(COMMAND, line, position);
      String name = BETWEEN_WORDS.split(command.strip(), 2)[0];
      boolean isMessage = messageTools.contains(name);
      String arguments = isMessage ? OPENING_QUOTE.split(command, 2)[0] : command;
      if (!asksForHelp(BETWEEN_WORDS.splitAsStream(arguments).toList())) {
        kept.append(isMessage ? name + ";" : command);
      }
      position += isMessage ? prefix(MESSAGE, line, position).length() : command.length();
    }
    return kept.toString();
  }

  private static String prefix(Pattern pattern, String line, int start) {
    Matcher matcher = pattern.matcher(line).region(start, line.length());
    return matcher.lookingAt() ? matcher.group() : line.substring(start);
  }

  /** The tool can follow other words, such as {@code ssh HOST}. */
  private boolean asksForHelp(List<String> words) {
    if (words.contains("--help")) {
      return true;
    }
    for (int i = 0; i < words.size(); i++) {
      Commands.Installed installed = tools.get(words.get(i));
      if (installed != null && installed.tool() instanceof ToolWithHelp tool) {
        return tool.asksForHelp(words.subList(i + 1, words.size()));
      }
    }
    return false;
  }
}
