package dev.skew.serve.cli.run;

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
  static final int MAX_LINES = 30;

  private static final int MAX_FIXES = 1;

  /**
   * Shortens the lists of the story until it fits.
   *
   * @param isLast false if the full report follows, which has the assumptions and the trace hash
   */
  void print(boolean isLast) {
    List<String> footer =
        List.of(
            faint(console.fit(identity())),
            faint(console.fit("For more, add --verbose or --report report.html.")));
    List<String> lines = List.of();
    for (RunStory.Room room : RunStory.Room.CHOICES) {
      lines = screen(room);
      if (lines.size() + footer.size() <= MAX_LINES) {
        break;
      }
    }
    lines.forEach(console::println);
    if (!isLast) {
      return;
    }
    footer.forEach(console::println);
    if (lines.size() + footer.size() < MAX_LINES) {
      inspection
          .map(command -> "Look inside: " + command)
          .filter(line -> line.length() <= console.columns())
          .ifPresent(line -> console.println(faint(line)));
    }
    linesOf(RunSections.assumptions(run.report().assumptions())).forEach(console::println);
  }

  private List<String> screen(RunStory.Room room) {
    Report report = run.report();
    List<Block> blocks = new ArrayList<>(List.of(RunSections.warnings(report.warnings())));
    blocks.addAll(story.onScreen(room));
    blocks.add(whatToDo(report));
    List<String> lines = new ArrayList<>(List.of(title()));
    blocks.forEach(each -> lines.addAll(linesOf(each)));
    return lines;
  }

  /** The rows of the verdict already say what to look into after a failure. */
  private static Section whatToDo(Report report) {
    boolean isTold =
        report.verdict() == Report.Verdict.FAILED && report.invalidCommands().isEmpty();
    return Section.of(
        Opening.HEADING,
        Paragraph.all(ReportText.fixes(report).stream().limit(isTold ? 0 : MAX_FIXES)));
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

  private String identity() {
    return String.format(
        Locale.ROOT,
        "%s of virtual time in %.1f s, trace hash %s",
        DisplayText.shortClock(run.report().virtualNanos()),
        run.wallNanos() / 1e9,
        run.report().traceHash());
  }

  private List<String> linesOf(Block block) {
    Printer printer = new Printer(console.out(), console.columns(), console::paint);
    return TerminalWriter.lines(block, printer).stream().map(printer::paint).toList();
  }
}
