package dev.skew.serve.cli.alert;

import dev.skew.serve.cli.console.Console;
import dev.skew.serve.result.JunitResults;
import dev.skew.serve.result.TuneReport;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/** The output formats of {@code tune}. */
enum TuneFormat {
  TEXT,
  JSON,
  HTML,
  JUNIT;

  void write(TuneReport report, boolean isDetailed, Console console) {
    switch (this) {
      case TEXT -> new TuneText(console).write(report, isDetailed);
      case JSON -> console.printJson(report::writeTo);
      case HTML -> console.out().print(report.html());
      case JUNIT -> junit(report, isDetailed, console);
    }
  }

  /** Checks are test cases, untested rules are skipped cases, and the text report is the output. */
  private static void junit(TuneReport report, boolean isDetailed, Console console) {
    Map<String, String> failures = new LinkedHashMap<>();
    report.gateResults().forEach(each -> failures.put(each.subject(), each.failure()));
    Map<String, String> skipped = new LinkedHashMap<>();
    for (var each : report.untested()) {
      skipped.merge("rule " + each.rule(), "not tested: " + each.reason(), (a, b) -> a + "; " + b);
    }
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
    TEXT.write(
        report, isDetailed, new Console(console.in(), out, console.err(), false, false, false, 0));
    new JunitResults(console.out())
        .checks(report.file(), failures, skipped, text.toString(StandardCharsets.UTF_8));
  }
}
