package dev.skew.runs.result;

import dev.skew.kernel.text.JsonNumbers;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.scenario.Assumptions;
import dev.skew.rehearse.simulation.RefusedCommand;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.Scope;
import dev.skew.rehearse.simulation.SampleWarnings;
import java.io.PrintStream;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Writes JUnit XML with a suite per seed, and a case per expectation plus one for the invariants.
 * Output is buffered, because the totals come first.
 */
public final class JunitResults implements ResultWriter {

  private static final String INVARIANTS = "no invariant is violated";

  private final PrintStream out;
  private final List<Suite> suites = new ArrayList<>();

  public JunitResults(PrintStream out) {
    this.out = out;
  }

  @Override
  public void writeSingle(FinishedRun run) {
    suites.add(Suite.of(run));
    write();
  }

  @Override
  public void writeSweepRun(FinishedRun run) {
    suites.add(Suite.of(run));
  }

  @Override
  public void writeSummary(SweepSummary summary) {
    if (!summary.someSeedHits().isEmpty()) {
      suites.add(Suite.ofSomeSeeds(summary));
    }
    write();
  }

  /**
   * Writes checks that do not belong to a single run.
   *
   * @param failures the failure message by check name; empty if it passed
   * @param skipped the reason by name of each skipped check
   * @param systemOut the suite's output; omitted if empty
   */
  public void checks(
      String name, Map<String, String> failures, Map<String, String> skipped, String systemOut) {
    List<Case> cases = new ArrayList<>();
    failures.forEach((check, failure) -> cases.add(new Case(check, failure)));
    skipped.forEach((check, reason) -> cases.add(new Case(check, "", reason)));
    suites.add(new Suite(name, name, 0, "", cases, systemOut));
    write();
  }

  private void write() {
    StringWriter text = new StringWriter();
    try {
      XMLStreamWriter xml = XMLOutputFactory.newInstance().createXMLStreamWriter(text);
      xml.writeStartDocument("UTF-8", "1.0");
      xml.writeCharacters("\n");
      xml.writeStartElement("testsuites");
      xml.writeAttribute("name", "skew");
      attributes(
          xml,
          suites.stream().mapToInt(suite -> suite.cases.size()).sum(),
          suites.stream().mapToLong(Suite::failures).sum(),
          suites.stream().mapToLong(suite -> suite.wallNanos).sum());
      for (Suite suite : suites) {
        write(xml, suite);
      }
      xml.writeCharacters("\n");
      xml.writeEndElement();
      xml.writeEndDocument();
    } catch (XMLStreamException e) {
      throw new IllegalStateException("the results cannot be written as XML", e);
    }
    out.println(text);
    out.flush();
  }

  private static void write(XMLStreamWriter xml, Suite suite) throws XMLStreamException {
    xml.writeCharacters("\n  ");
    xml.writeStartElement("testsuite");
    xml.writeAttribute("name", sanitize(suite.name));
    attributes(xml, suite.cases.size(), suite.failures(), suite.wallNanos);
    long skipped = suite.cases.stream().filter(each -> !each.skipped.isEmpty()).count();
    if (skipped > 0) {
      xml.writeAttribute("skipped", Long.toString(skipped));
    }
    for (Case each : suite.cases) {
      xml.writeCharacters("\n    ");
      xml.writeStartElement("testcase");
      xml.writeAttribute("classname", sanitize(suite.scenario));
      xml.writeAttribute("name", sanitize(each.name));
      if (!each.failure.isEmpty()) {
        xml.writeStartElement("failure");
        xml.writeAttribute("message", sanitize(each.failure));
        xml.writeCharacters(sanitize(suite.note));
        xml.writeEndElement();
      } else if (!each.skipped.isEmpty()) {
        xml.writeEmptyElement("skipped");
        xml.writeAttribute("message", sanitize(each.skipped));
      }
      xml.writeEndElement();
    }
    if (!suite.output.isEmpty()) {
      xml.writeCharacters("\n    ");
      xml.writeStartElement("system-out");
      xml.writeCharacters(sanitize(suite.output));
      xml.writeEndElement();
    }
    xml.writeCharacters("\n  ");
    xml.writeEndElement();
  }

  private static void attributes(XMLStreamWriter xml, int tests, long failures, long wallNanos)
      throws XMLStreamException {
    xml.writeAttribute("tests", Integer.toString(tests));
    xml.writeAttribute("failures", Long.toString(failures));
    xml.writeAttribute("errors", "0");
    xml.writeAttribute("time", JsonNumbers.roundedSeconds(wallNanos).toPlainString());
  }

  /** Replaces the characters that XML cannot represent. */
  private static String sanitize(String text) {
    StringBuilder cleaned = new StringBuilder(text.length());
    text.codePoints()
        .map(point -> isAllowed(point) ? point : '?')
        .forEach(cleaned::appendCodePoint);
    return cleaned.toString();
  }

  private static boolean isAllowed(int point) {
    return point == '\n'
        || point == '\t'
        || (point >= 0x20 && point < 0xd800)
        || (point >= 0xe000 && point < 0xfffe)
        || point >= 0x10000;
  }

  /**
   * @param note the body of every failure element
   */
  private record Suite(
      String name, String scenario, long wallNanos, String note, List<Case> cases, String output) {

    static Suite of(FinishedRun run) {
      Report report = run.report();
      List<Case> cases = new ArrayList<>();
      for (ExpectationResult expectation : report.expectations()) {
        if (expectation.inconclusive()) {
          cases.add(undecided(report, expectation.what(), expectation.result().describe()));
        } else if (expectation.undecided()) {
          cases.add(
              undecided(
                  report,
                  expectation.what(),
                  "the run stopped at "
                      + DisplayText.clock(report.virtualNanos())
                      + "; "
                      + expectation.detail()));
        } else if (expectation.met() && !expectation.result().holds()) {
          cases.add(new Case(expectation.what(), "", "left open: " + expectation.detail()));
        } else if (expectation.scope() == Scope.EVERY_SEED || expectation.failsTheRun()) {
          cases.add(new Case(expectation.what(), failure(expectation)));
        }
      }
      for (RefusedCommand each : report.invalidCommands()) {
        cases.add(undecided(report, each.command(), "the command had no effect: " + each.reason()));
      }
      cases.add(invariants(report, cases));
      return new Suite(
          report.scenario() + ", seed " + report.seed(),
          report.scenario(),
          run.wallNanos(),
          "seed " + report.seed() + ", trace hash " + report.traceHash(),
          cases,
          caveats(report));
    }

    /** CI systems show a skipped case as a success, so it is skipped only if the run has passed. */
    private static Case undecided(Report report, String name, String reason) {
      String message = "undecided: " + reason;
      return report.verdict() == Report.Verdict.PASSED
          ? new Case(name, "", message)
          : new Case(name, message);
    }

    private static String caveats(Report report) {
      List<String> lines = new ArrayList<>(Assumptions.lines(report.assumptions()));
      lines.addAll(SampleWarnings.lines(report.warnings()));
      for (RefusedCommand each : report.refusals()) {
        lines.add("Refused at " + DisplayText.clock(each.atNanos()) + ": " + each.describe());
      }
      return String.join("\n", lines).strip();
    }

    static Suite ofSomeSeeds(SweepSummary summary) {
      List<Case> cases = new ArrayList<>();
      String never = "met in none of " + Sentences.count(summary.runs(), "run");
      summary
          .someSeedHits()
          .forEach((description, met) -> cases.add(new Case(description, met > 0 ? "" : never)));
      return new Suite("at least one seed", "sweep", 0, "", cases, "");
    }

    long failures() {
      return cases.stream().filter(each -> !each.failure.isEmpty()).count();
    }

    private static String failure(ExpectationResult expectation) {
      if (expectation.met()) {
        return "";
      }
      return expectation.detail().isEmpty() ? "not met" : expectation.detail();
    }

    private static Case invariants(Report report, List<Case> others) {
      if (report.hasCheckedNothing()) {
        return new Case(INVARIANTS, "", "nothing checked: the scenario expects nothing");
      }
      boolean isOpen =
          report.verdict() == Report.Verdict.UNDECIDED
              && report.undecidedExpectations().stream().anyMatch(each -> !each.inconclusive());
      return isOpen
          ? new Case(INVARIANTS, "", "undecided: the run stopped early")
          : new Case(INVARIANTS, invariantFailure(report, others));
    }

    /** A violation that the scenario expects fails neither the run nor a case. */
    private static String invariantFailure(Report report, List<Case> others) {
      boolean othersExplainIt = others.stream().anyMatch(each -> !each.failure.isEmpty());
      if (report.verdict() != Report.Verdict.FAILED) {
        return "";
      }
      if (report.fatalViolations().isEmpty()) {
        return othersExplainIt ? "" : "the run failed";
      }
      return report.fatalViolations().stream()
          .map(
              each ->
                  each.invariant()
                      + " at "
                      + DisplayText.clock(each.atNanos())
                      + ": "
                      + each.detail())
          .collect(Collectors.joining("; "));
    }
  }

  /**
   * @param failure empty unless it failed
   * @param skipped empty unless it was skipped
   */
  private record Case(String name, String failure, String skipped) {
    Case(String name, String failure) {
      this(name, failure, "");
    }
  }
}
