package dev.skew.serve.cli.run;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.Opening;
import dev.skew.kernel.text.Paint;
import dev.skew.rehearse.simulation.Report;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Printer;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.runs.report.ReportText;
import dev.skew.runs.report.RunSections;
import dev.skew.runs.report.RunStory;
import dev.skew.runs.result.DisplayText;
import dev.skew.runs.result.FinishedRun;
import dev.skew.serve.cli.console.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The result of a run on one screen.
 *
 * @param inspection the command that opens the system at an interesting time, if there is one
 */
record RunSummary(Console console, FinishedRun run, RunStory story, Optional<String> inspection) {
  /** The height of a screen. Only the assumptions may follow beyond it. */
  static final int MAX_LINES = 30;

  private static final int MAX_FIXES = 1;

  /**
   * Prints the summary.
   *
   * @param isWholeReport false if the full report follows, which repeats what the ending would say
   */
  void print(boolean isWholeReport) {
    List<String> footer = footer();
    List<String> body = longestBodyWithin(MAX_LINES - footer.size());
    body.forEach(console::println);
    if (isWholeReport) {
      footer.forEach(console::println);
      if (body.size() + footer.size() < MAX_LINES) {
        inspectionHint().ifPresent(console::println);
      }
      linesOf(RunSections.assumptions(run.report().assumptions())).forEach(console::println);
    }
  }

  /** Shortens the lists of the story until the body fits, or cannot get any shorter. */
  private List<String> longestBodyWithin(int maxLines) {
    List<String> lines = List.of();
    for (RunStory.Room room : RunStory.Room.CHOICES) {
      lines = body(room);
      if (lines.size() <= maxLines) {
        break;
      }
    }
    return lines;
  }

  private List<String> body(RunStory.Room room) {
    Report report = run.report();
    List<Block> blocks = new ArrayList<>(List.of(RunSections.warnings(report.warnings())));
    blocks.addAll(story.onScreen(room));
    blocks.add(whatToDo(report));
    List<String> lines = new ArrayList<>(List.of(title()));
    blocks.forEach(each -> lines.addAll(linesOf(each)));
    return lines;
  }

  /** Suggests a fix, unless the story already explains why the run has failed. */
  private static Section whatToDo(Report report) {
    boolean isExplained =
        report.verdict() == Report.Verdict.FAILED && report.invalidCommands().isEmpty();
    int fixes = isExplained ? 0 : MAX_FIXES;
    return Section.of(
        Opening.HEADING, Paragraph.all(ReportText.fixes(report).stream().limit(fixes)));
  }

  private List<String> footer() {
    return List.of(
        faint(console.fit(timesAndHash())),
        faint(console.fit("For more, add --verbose or --report report.html.")));
  }

  /** A shortened command would not run, so the hint is omitted if it is wider than the screen. */
  private Optional<String> inspectionHint() {
    return inspection
        .map(command -> "Look inside: " + command)
        .filter(line -> line.length() <= console.columns())
        .map(this::faint);
  }

  private String faint(String text) {
    return console.paint(Paint.FAINT, text);
  }

  private String title() {
    Report report = run.report();
    String title =
        report.scenario() + ", seed " + report.seed() + ": " + ReportText.verdict(report);
    return console.paint(ReportText.paint(report), console.fit(title));
  }

  private String timesAndHash() {
    return String.format(
        Locale.ROOT,
        "%s of virtual time in %.1f s, trace hash %s",
        DisplayText.shortClock(run.report().virtualNanos()),
        (double) run.wallNanos() / SimTime.SECOND,
        run.report().traceHash());
  }

  private List<String> linesOf(Block block) {
    Printer printer = console.printer();
    return TerminalWriter.lines(block, printer).stream().map(printer::paint).toList();
  }
}
