package dev.skew.serve.cli.help;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The help of one command: its purpose, examples, synopsis, description and options. */
public final class CommandHelp {

  private static final int TERM_WIDTH = 24;

  private final CommandSpec command;
  private final HelpPage page;

  private CommandHelp(Help help) {
    command = help.commandSpec();
    page = new HelpPage(help.ansi());
  }

  public static String render(Help help) {
    return new CommandHelp(help).text();
  }

  /** The first line of a command's description. */
  static String purpose(CommandSpec command) {
    return command.usageMessage().description()[0];
  }

  private String text() {
    page.prose(purpose(command));
    examples();
    page.heading("Usage");
    page.verbatim(synopsis());
    Stream.of(command.usageMessage().description()).skip(1).forEach(page::prose);
    arguments();
    options();
    return page.text();
  }

  private void examples() {
    Example[] examples = command.userObject().getClass().getAnnotationsByType(Example.class);
    page.heading(examples.length == 1 ? "Example" : "Examples");
    for (Example example : examples) {
      page.verbatim("# " + example.purpose());
      page.verbatim(example.line());
    }
  }

  private String synopsis() {
    List<String> words = new ArrayList<>(List.of(command.qualifiedName()));
    command.positionalParameters().forEach(each -> words.add(argumentTerm(each)));
    command.options().stream()
        .filter(each -> each.required() && each.group() == null)
        .forEach(each -> words.add(optionTerm(each)));
    words.add("[OPTIONS]");
    return String.join(" ", words);
  }

  private void arguments() {
    if (!command.positionalParameters().isEmpty()) {
      page.heading("Arguments");
      command.positionalParameters().forEach(each -> describe(argumentTerm(each), each));
    }
  }

  private void options() {
    OptionGroup[] groups = command.userObject().getClass().getAnnotationsByType(OptionGroup.class);
    List<OptionSpec> remaining = new ArrayList<>(command.options());
    for (OptionGroup group : groups) {
      List<OptionSpec> members = Stream.of(group.names().split(" ", -1)).map(this::option).toList();
      list(group.title(), members);
      remaining.removeAll(members);
    }
    remaining.sort(Comparator.comparing(OptionSpec::inherited));
    list(groups.length == 0 ? "Options" : "General options", remaining);
  }

  private OptionSpec option(String name) {
    return Objects.requireNonNull(command.findOption(name), "no option " + name);
  }

  private void list(String title, List<OptionSpec> options) {
    page.heading(title);
    options.forEach(each -> describe(optionTerm(each), each));
  }

  private void describe(String term, ArgSpec argument) {
    page.entry(term, TERM_WIDTH, String.join(" ", argument.description()));
  }

  private static String argumentTerm(PositionalParamSpec argument) {
    if (argument.hideParamSyntax()) {
      return argument.paramLabel();
    }
    String label = argument.paramLabel() + (argument.isMultiValue() ? "..." : "");
    return argument.arity().min() == 0 ? "[" + label + "]" : label;
  }

  private static String optionTerm(OptionSpec option) {
    String names = String.join(", ", option.names());
    if (option.arity().max() == 0) {
      return names;
    }
    String list = option.splitRegex().isEmpty() ? "" : ",...";
    return names + " " + option.paramLabel() + (option.arity().max() > 1 ? "..." : list);
  }
}
