package dev.skew.serve.cli.alert;

import dev.skew.alerts.coverage.CoverageMap;
import dev.skew.alerts.coverage.FaultResult;
import dev.skew.alerts.coverage.FaultResult.Outcome;
import dev.skew.alerts.report.MapText;
import dev.skew.alerts.report.TuneReport;
import dev.skew.alerts.report.TuneSections;
import dev.skew.alerts.verdict.Verdict;
import dev.skew.runs.result.JunitResults;
import dev.skew.serve.cli.console.Console;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The output formats of {@code tune}. */
enum TuneFormat {
  TEXT,
  JSON,
  HTML,
  JUNIT,
  MARKDOWN;

  void write(TuneReport report, TuneSections content, Console console) {
    switch (this) {
      case TEXT -> new TuneText(console).write(report, content);
      case JSON -> console.printJson(report::writeTo);
      case HTML -> console.out().print(report.html());
      case MARKDOWN -> console.out().print(report.markdown(content));
      case JUNIT -> junit(report, content, console);
    }
  }

  /**
   * Checks are test cases, rules and faults without a result are skipped cases, and the text report
   * is the output.
   */
  private static void junit(TuneReport report, TuneSections content, Console console) {
    Map<String, String> failures = new LinkedHashMap<>();
    report.gateResults().forEach(each -> failures.put(each.subject(), each.failure()));
    Map<String, String> skipped = new LinkedHashMap<>();
    for (var each : report.untested()) {
      skipped.merge("rule " + each.rule(), "not tested: " + each.reason(), (a, b) -> a + "; " + b);
    }
    for (var each : report.tuning().rules()) {
      if (each.verdict().kind() == Verdict.Kind.NOT_REACHED) {
        skipped.putIfAbsent("rule " + each.name(), "not reached: " + each.verdict().reason());
      }
    }
    for (FaultResult each : report.tuning().map().map(CoverageMap::results).orElse(List.of())) {
      if (each.outcome() == Outcome.NOT_TESTED || each.outcome() == Outcome.SKIPPED) {
        skipped.put(
            "fault " + each.name(), MapText.outcome(each.outcome()) + ": " + MapText.reason(each));
      }
    }
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
    TEXT.write(
        report, content, new Console(console.in(), out, console.err(), false, false, false, 0));
    new JunitResults(console.out())
        .checks(
            report.file().isEmpty() ? report.title() : report.file(),
            failures,
            skipped,
            text.toString(StandardCharsets.UTF_8));
  }
}
