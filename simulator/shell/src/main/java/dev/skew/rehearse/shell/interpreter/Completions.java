package dev.skew.rehearse.shell.interpreter;

import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.Input;
import dev.skew.rehearse.shell.ToolSpec;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Completes commands, subcommands, options, nodes, variables and files. */
final class Completions {

  private static final Set<String> PREFIXES =
      Set.of(
          "sudo time watch xargs timeout env nohup command exec if then elif else while until do ! {"
              .split(" "));
  private static final Set<String> TAKE_COMMAND_NAMES = Set.of("man", "help", "which", "type");
  private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--?[a-zA-Z][\\w-]*");
  private static final Pattern VARIABLE = Pattern.compile("\\$(\\{?)(\\w*)$");

  private final ToolSpec.Session session;
  private final Commands commands;
  private ShellState state;

  Completions(ToolSpec.Session session, Commands commands) {
    this.session = session;
    this.commands = commands;
    this.state = commands.logins.element();
  }

  /** Completes the end of a text. */
  Completion of(String typed) {
    Matcher variable = VARIABLE.matcher(typed);
    if (variable.find()) {
      String end = variable.group(1).isEmpty() ? "" : "}";
      return matching(
          typed,
          variable.start(),
          state.variables.all().keySet().stream()
              .map(name -> "$" + variable.group(1) + name + end));
    }
    int start = afterLast(typed, " \t\n;|&(`<>='\",");
    String word = typed.substring(start);
    String before = typed.substring(afterLast(typed.substring(0, start), "\n;|&(`"), start);
    List<String> all =
        Stream.of(before.split("[\\s'\"]+")).filter(each -> !each.isEmpty()).toList();
    List<String> inner = command(all);
    List<String> words = inner.isEmpty() && word.startsWith("-") ? all : inner;
    if (before.strip().matches("(?s).*[<>]") || word.contains("/")) {
      return matching(typed, start, files(word));
    }
    return matching(
        typed,
        start,
        words.isEmpty() && !before.endsWith("=")
            ? commands.names(state).stream()
            : arguments(words, word));
  }

  private static int afterLast(String text, String characters) {
    return characters.chars().map(text::lastIndexOf).max().orElse(-1) + 1;
  }

  private static Completion matching(String typed, int start, Stream<String> candidates) {
    String word = typed.substring(start);
    return new Completion(
        start, candidates.filter(each -> each.startsWith(word)).distinct().sorted().toList());
  }

  /**
   * The words of the innermost command, after sudo, ssh and the like, whose host becomes the
   * current one.
   */
  private List<String> command(List<String> words) {
    int first = 0;
    while (first < words.size()) {
      String word = words.get(first);
      List<String> rest = words.subList(first, words.size());
      int remote = remoteStart(word, rest);
      if (remote > 0) {
        session
            .hosts()
            .named(rest.get(remote).replaceFirst(".*@", ""))
            .filter(node -> !session.hosts().premises().isExternal(node.id()))
            .ifPresent(node -> state = ShellState.login(session, node.id(), ShellState.USER));
        first += 1 + (word.equals("ssh") ? remote : rest.indexOf("--"));
      } else if (PREFIXES.contains(word)
          || word.contains("=")
          || (first > 0 && word.matches("-.*|[\\d.]+[smh]?"))) {
        first++;
      } else {
        break;
      }
    }
    return words.subList(first, words.size());
  }

  private int remoteStart(String word, List<String> rest) {
    if (word.equals("ssh")) {
      return firstNode(rest);
    }
    return rest.contains("exec") && rest.contains("--")
        ? Math.min(firstNode(rest), rest.indexOf("--"))
        : -1;
  }

  private int firstNode(List<String> words) {
    return IntStream.range(0, words.size())
        .filter(i -> session.hosts().named(words.get(i).replaceFirst(".*@", "")).isPresent())
        .findFirst()
        .orElse(-1);
  }

  private Stream<String> arguments(List<String> words, String word) {
    String typed = words.isEmpty() ? "" : words.get(0);
    String name = state.aliases.getOrDefault(typed, typed);
    List<String> before = words.stream().skip(1).toList();
    if (TAKE_COMMAND_NAMES.contains(name)) {
      return Stream.concat(
          commands.names(state).stream(),
          name.equals("man") ? Manual.topics().stream() : Stream.of());
    }
    Commands.Installed tool = commands.tools.get(name);
    String usage = tool == null ? Manual.find(name).orElse("") : tool.spec().usage();
    List<String> own =
        tool == null ? List.of() : tool.spec().completer().candidates(session, before);
    if (word.startsWith("-")) {
      return Stream.concat(own.stream(), OPTION.matcher(usage).results().map(each -> each.group()));
    }
    List<String> known =
        Stream.concat(
                own.stream().filter(each -> !each.startsWith("-")),
                usage.lines().flatMap(line -> subcommands(name, line, before)))
            .filter(each -> each.startsWith(word))
            .toList();
    Stream<String> nodes = name.equals("cd") ? Stream.of() : session.hosts().names().stream();
    return known.isEmpty()
        ? Stream.concat(nodes, name.equals("ssh") ? Stream.of() : files(word))
        : known.stream();
  }

  /** The words that a line of a usage has after the arguments typed so far. */
  private static Stream<String> subcommands(String tool, String line, List<String> before) {
    List<String> form = List.of(line.strip().replaceAll(" {2,}.*|\\[[^\\]]*]", "").split(" +"));
    Deque<String> expected =
        new ArrayDeque<>(
            form.subList(form.contains(tool) ? form.indexOf(tool) + 1 : form.size(), form.size()));
    boolean isAfterOption = false;
    for (String word : before) {
      String next = expected.isEmpty() ? "" : expected.element();
      if (List.of(next.split("\\|")).contains(word)
          || (next.matches("[A-Z_]+") && !word.startsWith("-"))) {
        expected.remove();
      } else if (!word.startsWith("-") && !isAfterOption) {
        return Stream.of();
      }
      isAfterOption = word.startsWith("-") && !word.contains("=");
    }
    return expected.stream()
        .limit(1)
        .flatMap(next -> Stream.of(next.split("\\|")))
        .filter(each -> each.matches("[a-z][a-z\\d-]*"));
  }

  private Stream<String> files(String word) {
    String directory = word.substring(0, word.lastIndexOf('/') + 1);
    Call.Environment environment =
        new Call.Environment(Map.of(), state.directory, state.user, /* isTerminal= */ true);
    Call call = new Call("bash", List.of(), Input.terminal(), state.host, 0, environment);
    try {
      String path =
          directory.startsWith("~/")
              ? state.variables.value("HOME", "") + directory.substring(1)
              : directory;
      return session.files().list(call, path + ".").stream()
          .map(file -> directory + file.name() + (file.isDirectory() ? "/" : ""));
    } catch (FileException e) {
      return Stream.of();
    }
  }
}
