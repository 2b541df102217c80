package dev.skew.serve.cli.help;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/**
 * Replaces picocli's help: {@code --help} fills at most a screen, and {@code --help-all} has all.
 */
public final class HelpLayout {

  static final String HELP_ALL = "--help-all";

  private static final String SECTION = "page";

  private HelpLayout() {}

  /** Applies to the root command and the commands that have been added to it. */
  public static void install(CommandLine root) {
    use(root, CommandOverview::brief);
    for (CommandLine command : root.getSubcommands().values()) {
      if (isHelpCommand(command)) {
        command
            .getCommandSpec()
            .usageMessage()
            .description("Show the examples and options of a command, as in: skew help tune");
        use(command, help -> CommandOverview.brief(root.getHelp()));
      } else if (isChaos(command)) {
        use(
            command,
            help ->
                CommandHelp.brief(help) + FaultList.brief(help) + CommandHelp.wayToTheRest(help));
      } else {
        use(command, help -> CommandHelp.brief(help) + CommandHelp.wayToTheRest(help));
      }
    }
  }

  /** The page that {@code --help-all} asks for; empty if the command line lacks that option. */
  public static Optional<String> fullPage(ParseResult parsed) {
    return parsed.asCommandLineList().stream()
        .filter(command -> command.getParseResult().hasMatchedOption(HELP_ALL))
        .findFirst()
        .map(HelpLayout::fullPageOf);
  }

  private static String fullPageOf(CommandLine command) {
    if (command.getParent() == null || isHelpCommand(command)) {
      return CommandOverview.full(command.getCommandSpec().root().commandLine().getHelp());
    }
    Help help = command.getHelp();
    return CommandHelp.full(help) + (isChaos(command) ? FaultList.full(help) : "");
  }

  private static boolean isHelpCommand(CommandLine command) {
    return command.getCommand() instanceof CommandLine.HelpCommand;
  }

  private static boolean isChaos(CommandLine command) {
    return command.getCommandName().equals("chaos");
  }

  private static void use(CommandLine command, IHelpSectionRenderer renderer) {
    OptionSpec helpAll =
        OptionSpec.builder(HELP_ALL)
            .help(true) // required arguments may then be missing
            .description("Show the full help and exit.")
            .build();
    command
        .getCommandSpec()
        .addOption(helpAll)
        .usageMessage()
        .sectionKeys(List.of(SECTION))
        .sectionMap(Map.of(SECTION, renderer));
  }
}
