package dev.skew.serve.cli.run;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.incident.fit.ComparedSeries;
import dev.skew.rehearse.incident.fit.Fit;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.ClusterDescription;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.incident.metrics.Units;
import dev.skew.serve.cli.console.Console;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Reports what an incident's metrics show, and how well the simulation reproduces them. */
final class MetricsText {
  private static final int MAX_SERIES = 15;

  private final StringBuilder out = new StringBuilder();

  private MetricsText() {}

  static String of(Analysis analysis, Fit fit) {
    MetricsText text = new MetricsText();
    text.cluster(analysis);
    text.findings(fit.findings());
    text.series(fit);
    text.list("Not explained by the simulation", fit.unexplained());
    text.list("Limits of the data", analysis.notes());
    return text.out.toString();
  }

  private void cluster(Analysis analysis) {
    line(
        "Metrics of %s, %s to %s, scraped every %s",
        analysis.metrics().source(),
        Units.time(analysis.metrics().fromMillis()),
        Units.time(analysis.metrics().toMillis()),
        Units.duration(analysis.scrapeInterval().toMillis() / 1000.0));
    for (ClusterDescription.Node each : analysis.cluster().nodes()) {
      line("  %-9s %s  %s", each.name(), each.instance(), each.version());
    }
  }

  private void findings(List<Finding> findings) {
    line("");
    line(findings.isEmpty() ? "No faults found" : "Findings");
    for (Finding each : findings) {
      String duration =
          each.duration()
              .map(length -> ", for " + Units.duration(length.toMillis() / 1000.0))
              .orElse(each.kind().isAction() ? "" : ", to the end of the data");
      line("  %s  %s%s", time(each.start()), each.summary(), duration);
      line("    %s", each.evidence());
      if (!each.alternatives().isEmpty()) {
        line("    The data cannot tell these apart; the scenario uses the first.");
      }
      line("    %s", each.command());
    }
  }

  private void series(Fit fit) {
    line("");
    line(
        "Error %s after %d %s (%s before fitting)",
        percent(fit.error()),
        fit.runs(),
        fit.runs() == 1 ? "run" : "runs",
        percent(fit.initialError()));
    List<ComparedSeries> varying = fit.series().stream().filter(ComparedSeries::varies).toList();
    for (ComparedSeries each : varying.subList(0, Math.min(MAX_SERIES, varying.size()))) {
      line(
          "  %6s  %-9s %s%s",
          percent(each.error()),
          each.node(),
          each.name(),
          each.explained() ? "" : " (not explained)");
    }
    if (varying.size() > MAX_SERIES) {
      line("  %d more series vary; --format json lists all", varying.size() - MAX_SERIES);
    }
    line("  %d series are steady in both", fit.series().size() - varying.size());
  }

  private void list(String heading, List<String> items) {
    if (!items.isEmpty()) {
      line("");
      line(heading);
      items.forEach(each -> line("  - %s", each));
    }
  }

  /** Labels come from the input, so they may contain control characters. */
  private void line(String format, Object... arguments) {
    out.append(Console.printable(String.format(Locale.ROOT, format, arguments)).stripTrailing());
    out.append('\n');
  }

  private static String time(Instant time) {
    return Units.time(time.toEpochMilli());
  }

  private static String percent(double fraction) {
    return String.format(Locale.ROOT, "%.1f%%", 100 * fraction);
  }

  /** Writes the fields of the report into the current JSON object. */
  static void json(JsonGenerator json, Analysis analysis, Fit fit) throws IOException {
    JsonText.objects(
        json,
        "nodes",
        analysis.cluster().nodes(),
        (out, node) -> {
          out.writeStringField("name", node.name());
          out.writeStringField("instance", node.instance());
          out.writeStringField("version", node.version());
        });
    JsonText.objects(json, "findings", fit.findings(), MetricsText::finding);
    JsonText.objects(
        json,
        "series",
        fit.series(),
        (out, series) -> {
          out.writeStringField("name", series.name());
          out.writeStringField("node", series.node());
          out.writeNumberField("error", series.error());
          out.writeBooleanField("explained", series.explained());
        });
    json.writeNumberField("runs", fit.runs());
    json.writeNumberField("initialError", fit.initialError());
    json.writeNumberField("error", fit.error());
    JsonText.strings(json, "unexplained", fit.unexplained());
    JsonText.strings(json, "notes", analysis.notes());
  }

  private static void finding(JsonGenerator json, Finding finding) throws IOException {
    json.writeStringField("kind", finding.kind().label());
    JsonText.strings(
        json, "alternatives", finding.alternatives().stream().map(Finding.Kind::label).toList());
    JsonText.strings(json, "nodes", finding.nodes());
    json.writeStringField("start", finding.start().toString());
    json.writeStringField("end", finding.end() == null ? null : finding.end().toString());
    json.writeNumberField("sizeSeconds", finding.size());
    json.writeStringField("command", finding.command());
    json.writeStringField("evidence", finding.evidence());
  }
}
