package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.runbook.TypedLine;
import dev.skew.rehearse.shell.ToolWithHelp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the commands that mention an action without taking it: messages, comments, requests for
 * help, and tools that take a topic. The tool decides on help, since {@code -h} can also name a
 * host.
 */
record MentionedCommands(Map<String, Commands.Installed> tools, Set<String> messageTools) {

  /** It also ends inside quotes, which can hold the commands of {@code ssh}. */
  private static final Pattern COMMAND = Pattern.compile("[^;&|\n]*+[;&|\n]?");

  /** Their arguments name a runbook, a cause, a team or a page to read. */
  private static final Set<String> TOPIC_TOOLS =
      Set.of("runbook", "claim", "escalate", "dashboard", "help", "man", "type", "which");

  /** A command whose quoted and escaped characters are text, with the filters of its output. */
  private static final Pattern MENTION =
      Pattern.compile("(?s)(?:'[^']*+'|\"(?:\\\\.|[^\"])*+\"|\\\\.|\\|(?!\\|)|[^;&|\n])*+[;&|\n]?");

  /** A command that a mention runs, as for the evidence of a ticket. */
  private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\([^()]*+\\)");

  private static final Pattern COMMENT = Pattern.compile("[^\n]*+\n?");

  private static final Pattern OPENING_QUOTE = Pattern.compile("['\"]");

  private static final Pattern BETWEEN_WORDS = Pattern.compile("[\\s;&|()'\"]+");

  /** Divides a line. It need not be shell syntax: a prompt also takes SQL. */
  TypedLine divide(String line) {
    StringBuilder actions = new StringBuilder();
    List<String> mentions = new ArrayList<>();
    int position = 0;
    while (position < line.length()) {
      String command = prefix(COMMAND, line, position);
      String name = BETWEEN_WORDS.split(command.strip(), 2)[0];
      if (name.startsWith("#")) {
        command = prefix(COMMENT, line, position);
      } else if (messageTools.contains(name) || TOPIC_TOOLS.contains(name)) {
        command = prefix(MENTION, line, position);
        if (!asksForHelp(OPENING_QUOTE.split(command, 2)[0])) {
          mentions.add(command.replaceFirst("[;&|\n]$", ""));
          SUBSTITUTION.matcher(command).results().forEach(each -> actions.append(each.group()));
        }
      } else if (!asksForHelp(command)) {
        actions.append(command);
      }
      position += command.length();
    }
    return new TypedLine(actions.toString(), mentions);
  }

  private static String prefix(Pattern pattern, String line, int start) {
    Matcher matcher = pattern.matcher(line).region(start, line.length());
    return matcher.lookingAt() ? matcher.group() : line.substring(start);
  }

  /** The tool can follow other words, such as {@code ssh HOST}. */
  private boolean asksForHelp(String command) {
    List<String> words = BETWEEN_WORDS.splitAsStream(command).toList();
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
