package dev.skew.alerts.report;

import dev.skew.judge.gate.Gate;
import dev.skew.judge.verdict.Verdict;
import dev.skew.kernel.text.JsonText;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.FaultResult.Outcome;
import dev.skew.map.report.MapText;
import dev.skew.runs.document.HtmlWriter;
import dev.skew.runs.document.MarkdownWriter;
import dev.skew.runs.document.Printer;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.job.OptionStyle;
import dev.skew.runs.result.JunitResults;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The output formats of {@code tune}. */
public enum TuneFormat {
  TEXT,
  JSON,
  HTML,
  JUNIT,
  MARKDOWN;

  /** Rejects a format that would be empty for this gate. */
  public void requireContent(Gate gate, OptionStyle style) {
    if (this == JUNIT && gate.requirements().isEmpty()) {
      throw new BadInputException(
          "%s junit reports only requirements; add %s"
              .formatted(style.name("format"), style.name("require")));
    }
  }

  public void write(TuneDocument content, Printer printer) {
    switch (this) {
      case TEXT -> TerminalWriter.write(content.forTerminal(), printer);
      case JSON -> printer.println(JsonText.object(content.report()::writeTo));
      case HTML -> printer.out().print(HtmlWriter.page(content.forPage()));
      case MARKDOWN -> printer.out().print(MarkdownWriter.comment(content.forComment()));
      case JUNIT -> junit(content, printer);
    }
  }

  /**
   * Checks are test cases, rules and faults without a result are skipped cases, and the text report
   * is the output.
   */
  private static void junit(TuneDocument content, Printer printer) {
    TuneReport report = content.report();
    Map<String, String> failures = new LinkedHashMap<>();
    report.gateResults().forEach(each -> failures.put(each.subject(), each.failure()));
    Map<String, String> skipped = new LinkedHashMap<>();
    for (var each : report.untested()) {
      skipped.merge("rule " + each.rule(), "not tested: " + each.reason(), (a, b) -> a + "; " + b);
    }
    for (var each : report.tuning().rules()) {
      Verdict.Kind kind = each.verdict().kind();
      if (kind == Verdict.Kind.NOT_REACHED || kind == Verdict.Kind.UNDECIDED) {
        skipped.putIfAbsent("rule " + each.name(), kind.text() + ": " + each.verdict().reason());
      }
    }
    for (FaultResult each : report.tuning().map().map(CoverageMap::results).orElse(List.of())) {
      if (each.outcome() == Outcome.NOT_TESTED || each.outcome() == Outcome.SKIPPED) {
        skipped.put("fault " + each.name(), MapText.outcome(each) + ": " + MapText.reason(each));
      }
    }
    new JunitResults(printer.out())
        .checks(
            report.file().isEmpty() ? report.title() : report.file(),
            failures,
            skipped,
            TerminalWriter.text(content.forLog()));
  }
}
