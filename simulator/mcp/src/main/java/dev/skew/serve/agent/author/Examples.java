package dev.skew.serve.agent.author;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.BuiltIns;
import dev.skew.runs.input.ScenarioFile;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The built-in scenarios that an author may read. Those of drills would give away their causes. */
final class Examples {
  private static final List<String> DRILL_DIRECTORIES =
      List.of(EntryKind.RESPONDER.directory(), EntryKind.SCRIPT.directory());
  private static final Catalog CATALOG = Examples::withoutDrills;

  /** A longer list has only the names. */
  private static final int MAX_SUMMARIES = 25;

  private Examples() {}

  private static List<Catalog.Entry> withoutDrills(EntryKind kind) {
    return BuiltIns.CATALOG.list(kind).stream()
        .filter(entry -> DRILL_DIRECTORIES.stream().noneMatch(entry.name()::startsWith))
        .toList();
  }

  static String read(String name) {
    List<Catalog.Entry> matches = CATALOG.matching(EntryKind.SCENARIO, name);
    if (matches.size() == 1) {
      return matches.get(0).text();
    }
    if (matches.isEmpty()) {
      String hint =
          Suggestions.closest(name, CATALOG.names(EntryKind.SCENARIO))
              .map(nearest -> "did you mean " + nearest + "?")
              .orElse("leave out name to list them");
      throw new BadInputException(name + ": no such example; " + hint);
    }
    throw new BadInputException(name + ": ambiguous name; use one of " + names(matches));
  }

  /** Lists the examples whose name or text has a string at the start of a word, in any case. */
  static String list(String containing) {
    Pattern wanted = Pattern.compile("(?i)(?<![a-z])" + Pattern.quote(containing));
    List<Catalog.Entry> entries =
        CATALOG.list(EntryKind.SCENARIO).stream()
            .filter(each -> wanted.matcher(each.name() + "\n" + each.text()).find())
            .toList();
    if (entries.isEmpty()) {
      return "No example contains that text.";
    }
    return entries.size() > MAX_SUMMARIES
        ? names(entries)
            + "\nSelect fewer with containing, such as incidents/, to see their summaries."
        : entries.stream().map(Examples::summary).collect(Collectors.joining("\n"));
  }

  private static String names(List<Catalog.Entry> entries) {
    return entries.stream().map(Catalog.Entry::name).collect(Collectors.joining(", "));
  }

  private static String summary(Catalog.Entry entry) {
    Scenario scenario = ScenarioFile.parse(entry.name(), entry.text(), null);
    return entry.name() + ": " + BuiltIns.summary(scenario.description());
  }
}
