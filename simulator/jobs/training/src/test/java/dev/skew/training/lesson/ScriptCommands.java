package dev.skew.training.lesson;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The tools that a script can run on any of its paths, with their subcommands or metrics. */
final class ScriptCommands {

  private static final Pattern QUOTED = Pattern.compile("'([^']*)'|\"((?:[^\"\\\\]|\\\\.)*)\"");
  private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\(([^()]*)\\)");
  private static final Pattern FUNCTION = Pattern.compile("(\\w+)\\(\\)");
  private static final Pattern ASSIGNMENT = Pattern.compile("(\\w+)=(.*)");
  private static final Pattern METRIC = Pattern.compile("\\b[a-z_]\\w*+(?!\\s*\\()");
  private static final String NO_METRIC =
      "\\{[^}]*}|\\[[^]]*]|\\b(by|without|on|ignoring)\\s*\\([^)]*\\)|\\b(or|and|unless|bool|offset|sum|count|min|max|avg)\\b";

  /** Words that come before a command. */
  private static final Set<String> PREFIXES =
      Set.of("if", "then", "elif", "else", "while", "until", "do", "!", "sudo");

  private static final Set<String> BUILT_INS_AND_FILTERS =
      Set.of(
          "for", "case", "esac", "fi", "done", ":", "[", "echo", "sleep", "grep", "cut", "sort",
          "tr", "head", "tail", "awk", "sed", "wc");

  /** Subcommands that have subcommands. */
  private static final Set<String> GROUPS = Set.of("rollout", "qdisc");

  private final List<String> quoted = new ArrayList<>();
  private final Map<String, List<String>> variables = new HashMap<>();
  private final Set<String> functions = new TreeSet<>();
  private final Set<String> found = new TreeSet<>();

  private ScriptCommands() {}

  static Set<String> of(String script) {
    ScriptCommands commands = new ScriptCommands();
    commands.read(script.replaceAll("(?m)^\\s*#.*", ""));
    return commands.found;
  }

  private void read(String script) {
    String text = QUOTED.matcher(script).replaceAll(this::hide);
    FUNCTION.matcher(text).results().forEach(each -> functions.add(each.group(1)));
    text = FUNCTION.matcher(text).replaceAll("");
    StringBuilder inner = new StringBuilder();
    for (Matcher each = SUBSTITUTION.matcher(text); each.find(); each.reset(text)) {
      inner.append('\n').append(each.group(1));
      text = each.replaceFirst("_");
    }
    for (String command : (text + inner).split("[\n;|&{}]", -1)) {
      String withoutCaseLabel = command.replaceFirst("^\\s*\\S+\\)", "").strip();
      command(withoutCaseLabel.isEmpty() ? List.of() : List.of(withoutCaseLabel.split("\\s+")));
    }
  }

  private String hide(MatchResult quote) {
    quoted.add(quote.group(1) == null ? quote.group(2) : quote.group(1));
    return "@" + (quoted.size() - 1);
  }

  /** The texts that a word can stand for. */
  private List<String> values(String word) {
    if (word.matches("@\\d+")) {
      return List.of(quoted.get(Integer.parseInt(word.substring(1))));
    }
    return word.startsWith("$")
        ? variables.getOrDefault(word.substring(1), List.of())
        : List.of(word);
  }

  private void command(List<String> words) {
    if (words.isEmpty()) {
      return;
    }
    String tool = words.get(0);
    List<String> rest = words.subList(1, words.size());
    Matcher assignment = ASSIGNMENT.matcher(tool);
    if (assignment.matches()) {
      List<String> values = List.copyOf(values(assignment.group(2)));
      variables.computeIfAbsent(assignment.group(1), name -> new ArrayList<>()).addAll(values);
      command(rest);
    } else if (PREFIXES.contains(tool)) {
      command(rest);
    } else if (tool.matches("[$@].*")) {
      List.copyOf(values(tool)).forEach(this::read);
    } else if (tool.equals("ssh")) {
      found.add(tool);
      command(rest.stream().skip(1).toList());
    } else if (!BUILT_INS_AND_FILTERS.contains(tool) && !functions.contains(tool)) {
      uses(tool, rest).forEach(use -> found.add((tool + " " + use).strip()));
    }
  }

  private Stream<String> uses(String tool, List<String> words) {
    if (words.isEmpty()) {
      return Stream.of("");
    }
    if (words.get(0).equals("-h") && words.size() > 1) {
      return uses(tool, words.subList(2, words.size()));
    }
    Stream<String> first = values(words.get(0)).stream();
    if (tool.equals("promql")) {
      return first
          .flatMap(query -> METRIC.matcher(query.replaceAll(NO_METRIC, " , ")).results())
          .map(MatchResult::group);
    }
    boolean isGroup = GROUPS.contains(words.get(0)) && !tool.equals("claim") && words.size() > 1;
    List<String> kinds =
        words.stream()
            .filter(word -> word.matches("[a-z]+/.+"))
            .map(word -> " " + word.split("/", 2)[0])
            .toList();
    return first
        .map(verb -> isGroup ? verb + " " + words.get(1) : verb)
        .flatMap(verb -> kinds.isEmpty() ? Stream.of(verb) : kinds.stream().map(verb::concat));
  }
}
