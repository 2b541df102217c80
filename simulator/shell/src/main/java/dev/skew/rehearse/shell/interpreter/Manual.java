package dev.skew.rehearse.shell.interpreter;

import dev.skew.kernel.text.Suggestions;
import dev.skew.observe.alert.RulePack;
import dev.skew.rehearse.handbook.Handbook;
import dev.skew.rehearse.handbook.PlainText;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.StandardTools;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.syntax.Parser;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The text of {@code help} and {@code man}. */
public final class Manual {

  /** The index of the operations handbook. */
  private static final String OPERATIONS = "operations";

  private static final String SHELL = "shell";
  private static final int WIDTH = 96;

  /** The builtins that {@code help} lists among the tools. */
  private static final List<String> FEATURED =
      List.of("ssh", "scp", "sudo", "watch", "sleep", "history", "man");

  private static final String SYNTAX =
      """
      shell - a subset of bash

      x=1  export X=1  X=1 COMMAND  a=(1 2)   variables, environment, arrays
      $x  ${x:-y}  ${x#p}  ${x/p/r}  $?       parameters
      $(COMMAND)  $((1 + 2))  {0..2}  *.log   substitutions, braces, globs
      a | b   a && b   a || b   ! a   (a)     pipelines, lists, subshells
      >  >>  <  2>  2>&1  &>  <<EOF  <<<      redirection to simulated files
      if  case  for  while  until  f() {...}  control flow, with [ ], [[ ]] and (( ))

      PromQL and SQL can be typed without a command. End SQL with ; or \\G.
      Background jobs and reading from the keyboard are not supported.
      A line can run for 2h of virtual time and print 4 MB. A loop that never waits is stopped.
      """;

  private Manual() {}

  /** All commands of a session. */
  static String overview(Commands commands) {
    StringBuilder text =
        new StringBuilder(
            "Nothing runs on your machine: all tools are simulated.\nType 'man TOOL' for usage, 'man shell' for the syntax, or 'man operations' for the handbook.\n\n");
    Map<String, String> tools = new TreeMap<>();
    commands.tools.forEach((name, tool) -> tools.put(name, tool.spec().about()));
    Builtin.all().values().stream()
        .filter(each -> FEATURED.contains(each.name()))
        .forEach(each -> tools.put(each.name(), each.summary()));
    tools.forEach(
        (name, summary) -> text.append("  %-12s %s".formatted(name, summary)).append('\n'));
    text.append("\nAlso:");
    for (String name : new TreeSet<>(Builtin.all().keySet())) {
      if (!FEATURED.contains(name)) {
        text.append(text.length() - text.lastIndexOf("\n") + name.length() > WIDTH ? '\n' : ' ')
            .append(name);
      }
    }
    return text.append('\n').toString();
  }

  /** The page of a tool that is known to have one. */
  public static String of(String tool) {
    return find(tool)
        .orElseThrow(() -> new IllegalArgumentException("there is no page on " + tool));
  }

  /** A tool's page, if it has one. */
  public static Optional<String> find(String tool) {
    Builtin builtin = Builtin.all().get(tool);
    return builtin != null
        ? Optional.of(StandardTools.page(tool, builtin.summary(), builtin.usage()))
        : StandardTools.findPage(tool);
  }

  /** {@code man}. A section number before the name is ignored. */
  static ShellAnswer man(Commands commands, List<String> words) {
    List<String> names = words.stream().filter(word -> !word.matches("\\d")).toList();
    if (names.isEmpty()) {
      return ShellAnswer.failure(1, "What manual page do you want?");
    }
    String name = names.get(0);
    if (name.equals(SHELL) || Parser.KEYWORDS.contains(name)) {
      return ShellAnswer.of(SYNTAX);
    }
    Optional<ToolSpec> installed =
        Optional.ofNullable(commands.tools.get(name)).map(Commands.Installed::spec);
    Optional<String> tool =
        find(name)
            .or(() -> installed.map(each -> StandardTools.page(name, each.about(), each.usage())));
    if (tool.isPresent()) {
      return ShellAnswer.of(tool.get());
    }
    Handbook handbook = Handbook.read();
    if (name.equals(OPERATIONS)) {
      return ShellAnswer.of(PlainText.of(handbook.index().markdown()));
    }
    List<String> known =
        Stream.concat(commands.names(commands.logins.getLast()).stream(), topics().stream())
            .toList();
    return handbook
        .find(name)
        .or(() -> handbook.forAlert(name))
        .map(page -> ShellAnswer.of(PlainText.of(page.markdown())))
        .orElseGet(
            () ->
                ShellAnswer.failure(
                    16, "No manual entry for " + name + Suggestions.hint(name, known)));
  }

  /** The pages that are not about a command. */
  static List<String> topics() {
    List<String> topics = new ArrayList<>(List.of(OPERATIONS, SHELL));
    Handbook.read().pages().forEach(page -> topics.add(page.name()));
    topics.addAll(RulePack.alertNames(Model.DEFAULT.rules()));
    return topics;
  }
}
