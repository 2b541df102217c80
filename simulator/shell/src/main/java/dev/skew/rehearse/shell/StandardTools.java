package dev.skew.rehearse.shell;

import dev.skew.rehearse.runbook.Checklists;
import dev.skew.world.plugin.Plugins;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The tools of every shell: those of the toolboxes, {@code chaos} and {@code runbook}. */
public final class StandardTools {

  private static final String CHAOS =
      """
      chaos writes freeze|resume              chaos raft promote|rejoin|replay-wal
      chaos store merge                       chaos node quarantine --lift --node NODE
      chaos service patience|breaker|shed     chaos replication promote|follow
      chaos --help                            list all commands
      """;

  private static final String RUNBOOK =
      """
      runbook                                 list runbooks; ! marks those with a firing alert
      runbook split-brain                     show the steps and their status
      runbook split-brain done 10             mark step 10 as done
      runbook split-brain again               reset the checklist
      """;

  public static final List<ToolSpec> ALL =
      Plugins.unique(
          "shell tool",
          Stream.concat(
                  ToolSpec.all().stream(),
                  Stream.of(
                      new ToolSpec(
                          "chaos",
                          "run an operator action or inject a fault",
                          CHAOS,
                          ToolSpec.BASTION,
                          session -> Acts::chaos),
                      new ToolSpec(
                              "runbook",
                              "show runbooks and track their progress",
                              RUNBOOK,
                              ToolSpec.BASTION,
                              session -> new RunbookTool(checklists(session))::run)
                          .withHelp()
                          .completing(
                              (session, before) ->
                                  before.isEmpty()
                                      ? checklists(session).runbooks().stream()
                                          .map(each -> each.name())
                                          .toList()
                                      : List.of("done", "again"))))
              .toList(),
          ToolSpec::name);

  private StandardTools() {}

  /** The tools that the shell of a system has. */
  public static List<ToolSpec> installedIn(Hosts hosts) {
    List<String> absent =
        ToolSpec.toolboxes().stream()
            .filter(toolbox -> !toolbox.isInstalledIn(hosts))
            .flatMap(toolbox -> toolbox.tools().stream())
            .map(ToolSpec::name)
            .toList();
    return ALL.stream().filter(each -> !absent.contains(each.name())).toList();
  }

  public static Optional<String> findPage(String tool) {
    return ALL.stream()
        .filter(each -> each.name().equals(tool))
        .findFirst()
        .map(each -> page(tool, each.about(), each.usage()));
  }

  public static String page(String tool, String summary, String usage) {
    return tool + " - " + summary + "\n\n" + usage;
  }

  private static Checklists checklists(ToolSpec.Session session) {
    return ((ToolSession) session).checklists();
  }
}
