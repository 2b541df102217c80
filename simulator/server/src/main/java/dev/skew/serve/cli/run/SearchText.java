package dev.skew.serve.cli.run;

import dev.skew.alerts.search.Finding;
import dev.skew.alerts.search.SearchRequest;
import dev.skew.alerts.search.SearchResult;
import dev.skew.alerts.search.SilentAlert;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.runs.result.DisplayText;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Console.Paint;
import dev.skew.serve.cli.console.TextResults;
import dev.skew.serve.cli.input.AlertAndExportOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Prints each finding of a search with its faults, timeline and scenario.
 *
 * @param directory the directory of the scenario files, or null to print the scenarios
 * @param alertOptions the options that select the same alert rules, or an empty string
 */
record SearchText(
    Console console,
    SearchRequest request,
    @Nullable Path directory,
    String program,
    String alertOptions) {

  private static final int MAX_LINES = 24;

  /** Prints coverage first, so that the findings stay on the screen. */
  void write(SearchResult result) {
    new SearchCoverageText(console).write(result);
    console.println();
    if (!result.noise().isEmpty()) {
      console.println("Alerts that fire with no fault (not counted as pages):");
      console.println("     " + String.join(", ", result.noise()));
      console.println();
    }
    if (!result.blind().isEmpty()) {
      console.println("Alerts not tested in this scenario:");
      printSilentAlerts(result.blind());
      console.println();
    }
    for (int i = 0; i < result.findings().size(); i++) {
      finding(i + 1, result.findings().get(i), result);
    }
    result.warnings().forEach(warning -> console.println("warning: " + warning));
    summary(result);
    if (!result.failure().isEmpty()) {
      console.println(console.paint(Paint.WORST, "FAILED") + ": " + result.failure());
    }
  }

  private void summary(SearchResult result) {
    List<Finding> findings = result.findings();
    console.printf(
        "%s of %s: %s%n",
        result.runs() < request.runs()
            ? String.format(Locale.ROOT, "%,d of %,d runs", result.runs(), request.runs())
            : Sentences.count(result.runs(), "run"),
        result.scenario(),
        findings.isEmpty()
            ? console.paint(
                result.passed() ? Paint.GOOD : Paint.FAINT,
                "no violations found" + (result.runs() < request.runs() ? " so far" : ""))
            : console.paint(Paint.BAD, Sentences.count(findings.size(), "finding"))
                + " from "
                + Sentences.count(result.failedRuns(), "failing run"));
  }

  private void finding(int number, Finding finding, SearchResult result) {
    console.printf(
        "%s  (%s%s)%n",
        console.paint(Paint.STRONG, number + ". " + String.join(" and ", finding.kinds())),
        Sentences.count(finding.runs(), "run"),
        finding.isMinimal() ? "" : ", not fully shrunk");
    console.println("   " + finding.violation().description());
    console.println();
    finding.timeline().stream().limit(MAX_LINES).forEach(this::line);
    if (finding.timeline().size() > MAX_LINES) {
      console.printf("   ... and %d more%n", finding.timeline().size() - MAX_LINES);
    }
    console.println();
    if (!finding.silent().isEmpty()) {
      Set<String> untested =
          result.blind().stream().map(SilentAlert::name).collect(Collectors.toUnmodifiableSet());
      List<SilentAlert> tested =
          finding.silent().stream().filter(each -> !untested.contains(each.name())).toList();
      boolean anyFired =
          tested.stream().anyMatch(each -> each.cause() == SilentAlert.Cause.UNDELIVERED);
      console.println("   Paging alerts that did not " + (anyFired ? "reach anyone:" : "fire:"));
      printSilentAlerts(tested.isEmpty() ? finding.silent() : tested);
      console.println();
    }
    scenario(finding, result);
  }

  /** Prints commands that can be pasted into a shell. */
  private void scenario(Finding finding, SearchResult result) {
    Path file = Path.of(finding.name() + ".yaml");
    if (directory == null) {
      console.println("cat > " + file + " <<'END'");
      finding.scenario().lines().forEach(line -> console.println(console.paint(Paint.FAINT, line)));
      console.println("END");
      console.println(replay(file, finding, result));
    } else {
      console.println("   " + replay(directory.resolve(file), finding, result));
    }
    console.println();
  }

  /** Alerts that fire with no fault do not count as pages in the replay either. */
  private String replay(Path file, Finding finding, SearchResult result) {
    String options = alertOptions + AlertAndExportOptions.ignoreArguments(result.noise());
    return "%s run %s --seed %d%s"
        .formatted(program, DisplayText.quoted(file.toString()), finding.seed(), options);
  }

  private void line(TimelineEntry entry) {
    console.printf(
        "   %9s  %s%n", DisplayText.clock(entry.atNanos()), TextResults.marked(console, entry));
  }

  private void printSilentAlerts(List<SilentAlert> alerts) {
    alerts.forEach(each -> console.printf("     %s: %s%n", each.name(), each.reason()));
  }
}
