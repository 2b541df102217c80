package dev.skew.serve.cli.run;

import dev.skew.rehearse.search.Finding;
import dev.skew.rehearse.search.SearchRequest;
import dev.skew.rehearse.search.SearchResult;
import dev.skew.rehearse.search.SilentAlert;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Console.Paint;
import dev.skew.serve.cli.console.TextResults;
import dev.skew.serve.cli.input.AlertAndExportOptions;
import dev.skew.serve.result.DisplayText;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints each finding of a search with its faults, timeline and scenario. */
final class SearchText {

  private static final int MAX_LINES = 24;

  private final Console console;
  private final PrintStream out;
  private final SearchRequest request;
  private final @Nullable Path directory;
  private final ReproduceCommand replay;

  /**
   * @param directory the directory of the scenario files, or null to print the scenarios
   * @param replay builds the command that reproduces a finding
   */
  SearchText(
      Console console, SearchRequest request, @Nullable Path directory, ReproduceCommand replay) {
    this.console = console;
    this.out = console.out();
    this.request = request;
    this.directory = directory;
    this.replay = replay;
  }

  /**
   * Builds the command that reproduces a finding.
   *
   * @param program the program name as invoked
   * @param alertOptions the options that select the same alert rules, or an empty string
   */
  record ReproduceCommand(String program, String alertOptions) {

    /** Alerts that fire with no fault do not count as pages in the replay either. */
    String of(Path file, Finding finding, SearchResult result) {
      return "%s run %s --seed %d%s"
          .formatted(
              program,
              DisplayText.quoted(file.toString()),
              finding.seed(),
              alertOptions + AlertAndExportOptions.ignoreArguments(result.noise()));
    }
  }

  /** Prints coverage first, so that the findings stay on the screen. */
  void write(SearchResult result) {
    new SearchCoverageText(out).write(result);
    out.println();
    if (!result.noise().isEmpty()) {
      out.println("Alerts that fire with no fault (not counted as pages):");
      out.println("     " + String.join(", ", result.noise()));
      out.println();
    }
    if (!result.blind().isEmpty()) {
      out.println("Alerts not tested in this scenario:");
      printSilentAlerts(result.blind());
      out.println();
    }
    for (int i = 0; i < result.findings().size(); i++) {
      finding(i + 1, result.findings().get(i), result);
    }
    result.warnings().forEach(warning -> out.println("warning: " + warning));
    summary(result);
    if (!result.failure().isEmpty()) {
      out.println(console.paint(Paint.WORST, "FAILED") + ": " + result.failure());
    }
  }

  private void summary(SearchResult result) {
    List<Finding> findings = result.findings();
    out.printf(
        "%s of %s: %s%n",
        result.runs() < request.runs()
            ? String.format(Locale.ROOT, "%,d of %,d runs", result.runs(), request.runs())
            : DisplayText.count(result.runs(), "run"),
        result.scenario(),
        findings.isEmpty()
            ? console.paint(
                result.passed() ? Paint.GOOD : Paint.FAINT,
                "no violations found" + (result.runs() < request.runs() ? " so far" : ""))
            : console.paint(Paint.BAD, DisplayText.count(findings.size(), "finding"))
                + " from "
                + DisplayText.count(result.failedRuns(), "failing run"));
  }

  private void finding(int number, Finding finding, SearchResult result) {
    out.printf(
        "%s  (%s%s)%n",
        console.paint(Paint.STRONG, number + ". " + String.join(" and ", finding.kinds())),
        DisplayText.count(finding.runs(), "run"),
        finding.isMinimal() ? "" : ", not fully shrunk");
    out.println("   " + finding.violation().description());
    out.println();
    finding.timeline().stream().limit(MAX_LINES).forEach(this::line);
    if (finding.timeline().size() > MAX_LINES) {
      out.printf("   ... and %d more%n", finding.timeline().size() - MAX_LINES);
    }
    out.println();
    if (!finding.silent().isEmpty()) {
      Set<String> untested =
          result.blind().stream().map(SilentAlert::name).collect(Collectors.toUnmodifiableSet());
      List<SilentAlert> tested =
          finding.silent().stream().filter(each -> !untested.contains(each.name())).toList();
      boolean anyFired =
          tested.stream().anyMatch(each -> each.cause() == SilentAlert.Cause.UNDELIVERED);
      out.println("   Paging alerts that did not " + (anyFired ? "reach anyone:" : "fire:"));
      printSilentAlerts(tested.isEmpty() ? finding.silent() : tested);
      out.println();
    }
    scenario(finding, result);
  }

  /** Prints commands that can be pasted into a shell. */
  private void scenario(Finding finding, SearchResult result) {
    Path file = Path.of(finding.name() + ".yaml");
    if (directory == null) {
      out.println("cat > " + file + " <<'END'");
      finding.scenario().lines().forEach(line -> out.println(console.paint(Paint.FAINT, line)));
      out.println("END");
      out.println(replay.of(file, finding, result));
    } else {
      out.println("   " + replay.of(directory.resolve(file), finding, result));
    }
    out.println();
  }

  private void line(TimelineEntry entry) {
    out.printf(
        "   %9s  %s%n", DisplayText.clock(entry.atNanos()), TextResults.marked(console, entry));
  }

  private void printSilentAlerts(List<SilentAlert> alerts) {
    alerts.forEach(each -> out.printf("     %s: %s%n", each.name(), each.reason()));
  }
}
