package dev.skew.serve.cli.help;

import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The help of one command, either on one screen or in full. */
final class CommandHelp {

  private static final int TERM_WIDTH = 24;

  /** A paragraph of a description is an empty line and a line of text. */
  private static final int FIRST_PARAGRAPH_LINES = 2;

  private final CommandSpec command;
  private final HelpPage page;

  private CommandHelp(Help help) {
    command = help.commandSpec();
    page = new HelpPage(help.ansi());
  }

  /**
   * The purpose, the examples, the first paragraph of the description, and the everyday options.
   */
  static String brief(Help help) {
    return new CommandHelp(help).briefText();
  }

  /** The last line of the brief help. */
  static String wayToTheRest(Help help) {
    return "\nRun " + help.commandSpec().qualifiedName() + " --help-all for the full help.\n";
  }

  static String full(Help help) {
    return new CommandHelp(help).fullText();
  }

  /** The first line of a command's description. */
  static String purpose(CommandSpec command) {
    return command.usageMessage().description()[0];
  }

  private String briefText() {
    opening();
    description().stream().limit(FIRST_PARAGRAPH_LINES).forEach(page::prose);
    arguments();
    everydayOptions();
    return page.text();
  }

  private String fullText() {
    opening();
    description().forEach(page::prose);
    arguments();
    options();
    return page.text();
  }

  private void opening() {
    page.prose(purpose(command));
    examples();
    page.heading("Usage");
    page.verbatim(synopsis());
  }

  private List<String> description() {
    return Stream.of(command.usageMessage().description()).skip(1).toList();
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

  /** A command without groups has so few options that all are listed. */
  private void everydayOptions() {
    List<OptionSpec> own = command.options().stream().filter(each -> !isStandard(each)).toList();
    if (groups().isEmpty() && !own.isEmpty()) {
      list("Options", own);
    }
    groups().stream()
        .filter(group -> group.title().equals(OptionGroup.EVERYDAY))
        .forEach(group -> list(group.title(), members(group)));
  }

  private static boolean isStandard(OptionSpec option) {
    return option.inherited()
        || option.usageHelp()
        || option.versionHelp()
        || option.longestName().equals(HelpLayout.HELP_ALL);
  }

  private void options() {
    List<OptionSpec> remaining = new ArrayList<>(command.options());
    for (OptionGroup group : groups()) {
      List<OptionSpec> members = members(group);
      list(group.title(), members);
      remaining.removeAll(members);
    }
    for (OptionGroup group : groups().isEmpty() ? List.<OptionGroup>of() : groupsOfMixins()) {
      List<OptionSpec> members =
          names(group).map(command::findOption).filter(remaining::contains).toList();
      if (!members.isEmpty()) {
        list(group.title(), members);
        remaining.removeAll(members);
      }
    }
    remaining.sort(Comparator.comparing(OptionSpec::inherited));
    list(groups().isEmpty() ? "Options" : "General options", remaining);
  }

  private List<OptionGroup> groups() {
    return List.of(command.userObject().getClass().getAnnotationsByType(OptionGroup.class));
  }

  private List<OptionGroup> groupsOfMixins() {
    return command.options().stream()
        .flatMap(each -> declaringClass(each).stream())
        .distinct()
        .flatMap(mixin -> Stream.of(mixin.getAnnotationsByType(OptionGroup.class)))
        .toList();
  }

  private List<OptionSpec> members(OptionGroup group) {
    List<OptionSpec> grouped =
        groups().stream().flatMap(CommandHelp::names).map(this::option).toList();
    Stream<OptionSpec> rest =
        command.options().stream()
            .filter(each -> declaringClass(each).equals(Optional.of(group.restOf())))
            .filter(each -> !grouped.contains(each));
    return Stream.concat(names(group).map(this::option), rest).toList();
  }

  private static Stream<String> names(OptionGroup group) {
    return Stream.of(group.names().split(" ", -1));
  }

  private static Optional<Class<?>> declaringClass(OptionSpec option) {
    return option.userObject() instanceof Member member
        ? Optional.of(member.getDeclaringClass())
        : Optional.empty();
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
