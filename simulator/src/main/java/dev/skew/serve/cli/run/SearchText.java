package dev.skew.serve.cli.run;

import dev.skew.rehearse.search.Finding;
import dev.skew.rehearse.search.SearchRequest;
import dev.skew.rehearse.search.SearchResult;
import dev.skew.rehearse.search.SilentAlert;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Console.Paint;
import dev.skew.serve.cli.console.TextResults;
import dev.skew.serve.cli.input.Watching;
import dev.skew.serve.result.Words;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What a search found, for people: each find with its faults, its history and its scenario. */
final class SearchText {

  private static final int LINES_MAX = 24;

  private final Console console;
  private final PrintStream out;
  private final SearchRequest request;
  private final @Nullable Path folder;
  private final Replay replay;

  /**
   * Writes to {@code console}.
   *
   * @param folder that has the scenarios, or null where they are to be printed
   * @param replay has a find again
   */
  SearchText(Console console, SearchRequest request, @Nullable Path folder, Replay replay) {
    this.console = console;
    this.out = console.out();
    this.request = request;
    this.folder = folder;
    this.replay = replay;
  }

  /**
   * The command that runs a find again.
   *
   * @param program as it was typed
   * @param watched options that let the same rules watch; empty where none did
   */
  record Replay(String program, String watched) {

    /** Alerts that fire with no fault do not count as pages in the replay either. */
    String of(Path file, Finding finding, SearchResult result) {
      return "%s run %s --seed %d%s"
          .formatted(
              program,
              Words.quoted(file.toString()),
              finding.seed(),
              watched + Watching.ignoring(result.noise()));
    }
  }

  /** What was tried comes first: the end of it all is what stays on a screen. */
  void write(SearchResult result) {
    new TriedText(out).write(result);
    out.println();
    if (!result.noise().isEmpty()) {
      out.println("Alerts that fire with no fault (not counted as pages):");
      out.println("     " + String.join(", ", result.noise()));
      out.println();
    }
    if (!result.blind().isEmpty()) {
      out.println("Alerts not tested in this scenario:");
      silent(result.blind());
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
            : Words.count(result.runs(), "run"),
        result.scenario(),
        findings.isEmpty()
            ? console.paint(
                result.passed() ? Paint.GOOD : Paint.FAINT,
                "no violations found" + (result.runs() < request.runs() ? " so far" : ""))
            : console.paint(Paint.BAD, Words.count(findings.size(), "finding"))
                + " from "
                + Words.count(result.broken(), "failing run"));
  }

  private void finding(int number, Finding finding, SearchResult result) {
    out.printf(
        "%s  (%s%s)%n",
        console.paint(Paint.STRONG, number + ". " + String.join(" and ", finding.kinds())),
        Words.count(finding.runs(), "run"),
        finding.isSmallest() ? "" : ", not fully shrunk");
    out.println("   " + finding.breach().what());
    out.println();
    finding.timeline().stream().limit(LINES_MAX).forEach(this::line);
    if (finding.timeline().size() > LINES_MAX) {
      out.printf("   ... and %d more%n", finding.timeline().size() - LINES_MAX);
    }
    out.println();
    if (!finding.silent().isEmpty()) {
      Set<String> blind =
          result.blind().stream().map(SilentAlert::name).collect(Collectors.toUnmodifiableSet());
      List<SilentAlert> sighted =
          finding.silent().stream().filter(each -> !blind.contains(each.name())).toList();
      boolean anyFired =
          sighted.stream().anyMatch(each -> each.cause() == SilentAlert.Cause.UNDELIVERED);
      out.println("   Paging alerts that did not " + (anyFired ? "reach anyone:" : "fire:"));
      silent(sighted.isEmpty() ? finding.silent() : sighted);
      out.println();
    }
    scenario(finding, result);
  }

  /** A shell takes it as it stands. */
  private void scenario(Finding finding, SearchResult result) {
    Path file = Path.of(finding.name() + ".yaml");
    if (folder == null) {
      out.println("cat > " + file + " <<'END'");
      finding.scenario().lines().forEach(line -> out.println(console.paint(Paint.FAINT, line)));
      out.println("END");
      out.println(replay.of(file, finding, result));
    } else {
      out.println("   " + replay.of(folder.resolve(file), finding, result));
    }
    out.println();
  }

  private void line(TimelineEntry entry) {
    out.printf("   %9s  %s%n", Words.clock(entry.atNanos()), TextResults.marked(console, entry));
  }

  private void silent(List<SilentAlert> alerts) {
    alerts.forEach(each -> out.printf("     %s: %s%n", each.name(), each.reason()));
  }
}
