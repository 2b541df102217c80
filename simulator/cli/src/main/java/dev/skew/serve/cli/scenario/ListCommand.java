package dev.skew.serve.cli.scenario;

import dev.skew.kernel.text.Paint;
import dev.skew.rehearse.catalog.Catalog;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.scenario.DrillPart;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.BuiltIns;
import dev.skew.runs.input.InputFiles;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.console.TextOrJson;
import dev.skew.serve.cli.help.Example;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Lists the built-in files. */
@Command(
    name = "list",
    description = {
      "List built-in scenarios, drills, rules and other files.",
      "",
      "Commands accept these names in place of a file. The part after the last slash is enough if"
          + " it is unique. A file in the working directory takes precedence."
    })
@Example(purpose = "List scenarios, drills and rules", line = "skew list")
@Example(purpose = "List the built-in incidents", line = "skew list incidents")
public final class ListCommand extends CliCommand {
  private static final String DRILLS = "drills";
  private static final String INCIDENTS = "incidents";
  private static final Pattern TITLE = Pattern.compile("(?m)^(?:symptom|decision): *\"?(.*?)\"?$");

  @Parameters(
      paramLabel = "KIND",
      arity = "0..*",
      description =
          "scenarios, drills, incidents, rules, rule-tests, profiles, runbooks, decisions, scripts,"
              + " timelines or all (default: scenarios, drills and rules).")
  private List<String> kinds = List.of("scenarios", DRILLS, "rules");

  @Mixin private TextOrJson format = new TextOrJson();

  @Override
  public Integer call() {
    Map<String, List<Catalog.Entry>> sections = new LinkedHashMap<>();
    for (String kind : kinds.contains("all") ? allKinds() : kinds) {
      sections.put(kind, entries(kind));
    }
    for (Map.Entry<String, List<Catalog.Entry>> section : sections.entrySet()) {
      if (format.isJson()) {
        writeJson(section.getKey(), section.getValue());
      } else {
        writeText(section.getKey(), section.getValue());
      }
    }
    return ExitCode.MET;
  }

  private static List<String> allKinds() {
    List<String> all = new ArrayList<>(BuiltIns.labels());
    all.addAll(1, List.of(DRILLS, INCIDENTS));
    return all;
  }

  private static List<Catalog.Entry> entries(String kind) {
    if (kind.equals(DRILLS)) {
      return drills();
    }
    if (kind.equals(INCIDENTS)) {
      return BuiltIns.CATALOG.list(EntryKind.SCENARIO).stream()
          .filter(entry -> entry.name().startsWith(INCIDENTS + "/"))
          .toList();
    }
    return BuiltIns.CATALOG.list(BuiltIns.parseKind(kind, "", allKinds()));
  }

  /** The scenarios that have a reference script. A variant in {@code drills/} takes precedence. */
  private static List<Catalog.Entry> drills() {
    Map<String, Catalog.Entry> scenarios = new HashMap<>();
    BuiltIns.CATALOG.list(EntryKind.SCENARIO).forEach(entry -> scenarios.put(entry.name(), entry));
    return BuiltIns.CATALOG.list(EntryKind.SCRIPT).stream()
        .flatMap(
            script ->
                Stream.of(DRILLS + "/" + script.name(), script.name())
                    .map(scenarios::get)
                    .filter(Objects::nonNull)
                    .limit(1))
        .toList();
  }

  private void writeText(String kind, List<Catalog.Entry> entries) {
    console.println(console.paint(Paint.STRONG, kind + " (" + entries.size() + ")"));
    int width = entries.stream().mapToInt(entry -> entry.name().length()).max().orElse(1);
    for (Catalog.Entry entry : entries) {
      String row =
          String.format(
              "  %-" + width + "s  %s", entry.name(), summary(entry, kind.equals(DRILLS)));
      console.println(console.fit(row.stripTrailing()));
    }
    if (kind.equals(DRILLS)) {
      console.println(
          "  For the course of recovery drills, run: " + services.program() + " train --list");
    }
    console.println();
  }

  private void writeJson(String kind, List<Catalog.Entry> entries) {
    for (Catalog.Entry entry : entries) {
      String summary = summary(entry, kind.equals(DRILLS));
      console.printJson(
          json ->
              json.put("kind", kind)
                  .put("name", entry.name())
                  .put("summary", summary)
                  .put("file", entry.location()));
    }
  }

  /** The first sentence of the description, title or leading comment. */
  private String summary(Catalog.Entry entry, boolean isDrill) {
    String text = InputFiles.text(BuiltIns.path(entry), "a built-in file");
    Matcher title = TITLE.matcher(text);
    String description;
    if (entry.kind() == EntryKind.SCENARIO) {
      Scenario scenario = ScenarioFile.parse(entry.location(), entry.text(), null);
      boolean isDetection = scenario.drill().filter(DrillPart::detection).isPresent();
      description =
          (isDrill && isDetection ? "[detection exercise] " : "") + scenario.description().strip();
    } else if (title.find()) {
      description = title.group(1);
    } else {
      description =
          text.lines()
              .takeWhile(line -> line.startsWith("#"))
              .map(line -> line.substring(1))
              .collect(Collectors.joining());
    }
    return BuiltIns.summary(description);
  }
}
