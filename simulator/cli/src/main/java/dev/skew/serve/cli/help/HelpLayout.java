package dev.skew.serve.cli.help;

import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;

/** Replaces picocli's layout of the help. */
public final class HelpLayout {

  private static final String SECTION = "page";

  private HelpLayout() {}

  /** Applies to the root command and the commands that have been added to it. */
  public static void install(CommandLine root) {
    use(root, CommandOverview::full);
    for (CommandLine command : root.getSubcommands().values()) {
      if (command.getCommand() instanceof CommandLine.HelpCommand) {
        command
            .getCommandSpec()
            .usageMessage()
            .description("Show the examples and options of a command, as in: skew help tune");
        use(command, help -> CommandOverview.full(root.getHelp()));
      } else if (command.getCommandName().equals("chaos")) {
        use(command, help -> CommandHelp.render(help) + FaultList.render(help));
      } else {
        use(command, CommandHelp::render);
      }
    }
  }

  private static void use(CommandLine command, IHelpSectionRenderer renderer) {
    command
        .getCommandSpec()
        .usageMessage()
        .sectionKeys(List.of(SECTION))
        .sectionMap(Map.of(SECTION, renderer));
  }
}
