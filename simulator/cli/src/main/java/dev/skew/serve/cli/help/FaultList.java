package dev.skew.serve.cli.help;

import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.fault.spi.Verb;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import picocli.CommandLine.Help;

/** The end of the help of {@code skew chaos}: the fault commands, by their first word. */
final class FaultList {

  private static final int GROUP_WIDTH = 24;

  private FaultList() {}

  /** Only the first words, which fit on a few lines. */
  static String brief(Help help) {
    HelpPage page = new HelpPage(help.ansi());
    page.heading("Faults, by their first word");
    page.entry(
        help.commandSpec().name(),
        GROUP_WIDTH,
        FaultTypes.verbs().stream()
            .map(verb -> verb.group().isEmpty() ? verb.name() : verb.group())
            .distinct()
            .sorted()
            .collect(Collectors.joining(", ")));
    return page.text();
  }

  static String full(Help help) {
    Map<String, List<String>> groups = new TreeMap<>();
    for (Verb<?> verb : FaultTypes.verbs()) {
      groups.computeIfAbsent(verb.group(), group -> new ArrayList<>()).add(verb.name());
    }

    HelpPage page = new HelpPage(help.ansi());
    page.heading("Faults (see docs/reference/faults.md for their options)");
    groups.forEach(
        (group, names) ->
            page.entry(
                (help.commandSpec().name() + " " + group).strip(),
                GROUP_WIDTH,
                String.join(", ", names)));
    return page.text();
  }
}
