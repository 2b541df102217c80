package dev.skew.incidents.report;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.incident.fit.ComparedSeries;
import dev.skew.rehearse.incident.fit.Fit;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.ClusterDescription;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.incident.metrics.Ranking;
import dev.skew.rehearse.meter.Units;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Reports what an incident's metrics show, and how well the simulation reproduces them. */
record MetricsText(TextOutput out) {
  private static final int MAX_SERIES = 15;
  private static final int MAX_CANDIDATES = 8;

  /** The report of a written draft lists the assumptions, so this one then omits them. */
  void write(Analysis analysis, Fit fit, boolean isWritten) {

    cluster(analysis);
    ranking(analysis.ranking());
    findings(fit.findings());
    series(fit);
    list("Not explained by the simulation", fit.unexplained());
    list("Limits of the data", analysis.notes());
    list("Assumed for the services", isWritten ? List.of() : analysis.assumptions());
    line("");
  }

  private void cluster(Analysis analysis) {
    line(
        "Metrics of %s, %s to %s, sampled every %s",
        analysis.metrics().source(),
        Units.time(analysis.metrics().fromMillis()),
        Units.time(analysis.metrics().toMillis()),
        Units.duration(analysis.scrapeInterval().toMillis() / 1000.0));
    for (ClusterDescription.Node each : analysis.cluster().nodes()) {
      line("  %-9s %s  %s", each.name(), each.instance(), each.version());
    }
    if (!analysis.cluster().services().isEmpty()) {
      line("  Services: %s", String.join(", ", analysis.cluster().services().keySet()));
    }
  }

  private void ranking(Ranking ranking) {
    if (!ranking.candidates().isEmpty()) {
      line("");
      line("Services that changed");
    }
    List<Ranking.Candidate> all = ranking.candidates();
    for (int i = 0; i < Math.min(MAX_CANDIDATES, all.size()); i++) {
      Ranking.Candidate each = all.get(i);
      String remark =
          each.tied() ? " (not separable from the first)" : each.origin() ? "" : " (affected)";
      line("  %d. %s%s", i + 1, each.service(), remark);
      each.evidence().forEach(sentence -> line("     %s", sentence));
    }
    if (all.size() > MAX_CANDIDATES) {
      line("  %d more services changed; --format json lists all", all.size() - MAX_CANDIDATES);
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
    int steady = fit.series().size() - varying.size();
    line("  %d series %s steady in both", steady, steady == 1 ? "is" : "are");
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
    out.quote(String.format(Locale.ROOT, format, arguments).stripTrailing());
  }

  private static String time(Instant time) {
    return Units.time(time.toEpochMilli());
  }

  private static String percent(double fraction) {
    return String.format(Locale.ROOT, "%.1f%%", 100 * fraction);
  }

  /** Writes the fields of the report into the current JSON object. */
  static void json(JsonObject json, Analysis analysis, Fit fit) {
    json.putObjects(
        "nodes",
        analysis.cluster().nodes(),
        (out, node) ->
            out.put("name", node.name())
                .put("instance", node.instance())
                .put("version", node.version()));
    json.put("services", List.copyOf(analysis.cluster().services().keySet()))
        .put("origin", analysis.ranking().summary());
    json.putObjects(
        "candidates",
        analysis.ranking().candidates(),
        (out, each) ->
            out.put("service", each.service())
                .put("origin", each.origin())
                .put("tied", each.tied())
                .put("evidence", each.evidence()));
    json.putObjects("findings", fit.findings(), MetricsText::finding);
    json.putObjects(
        "series",
        fit.series(),
        (out, series) ->
            out.put("name", series.name())
                .put("node", series.node())
                .put("error", series.error())
                .put("explained", series.explained()));
    json.put("runs", fit.runs())
        .put("initialError", fit.initialError())
        .put("error", fit.error())
        .put("unexplained", fit.unexplained())
        .put("notes", analysis.notes())
        .put("assumptions", analysis.assumptions());
  }

  private static void finding(JsonObject json, Finding finding) {
    json.put("kind", finding.kind().label())
        .put("alternatives", finding.alternatives().stream().map(Finding.Kind::label).toList())
        .put("nodes", finding.nodes())
        .put("start", finding.start().toString())
        .put("end", finding.end() == null ? null : finding.end().toString())
        .put("sizeSeconds", finding.hasTimeAsSize() ? finding.size() : 0)
        .put("size", finding.size())
        .put("command", finding.command())
        .put("evidence", finding.evidence());
  }
}
