package dev.skew.incidents.report;

import dev.skew.rehearse.incident.fit.ComparedSeries;
import dev.skew.rehearse.incident.fit.Fit;
import dev.skew.rehearse.incident.metrics.Analysis;
import dev.skew.rehearse.incident.metrics.Finding;
import dev.skew.rehearse.incident.metrics.Ranking;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.meter.Units;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Limit;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What an incident's metrics show, and how well the simulation reproduces them. */
record MetricsSections(Analysis analysis, Fit fit) {
  private static final Limit MAX_SERIES = new Limit(15);
  private static final Limit MAX_CANDIDATES = new Limit(8);

  /** The report of a written draft lists the assumptions, so these sections then omit them. */
  List<Block> all(boolean isWritten) {
    return List.of(
        cluster(),
        ranking(),
        findings(),
        series(),
        Section.of("Not explained by the simulation", Items.of(fit.unexplained())),
        Section.of("Limits of the data", Items.of(analysis.notes())),
        Section.of(
            "Assumed for the services", Items.of(isWritten ? List.of() : analysis.assumptions())));
  }

  private Block cluster() {
    String title =
        "Metrics of %s, %s to %s, sampled every %s"
            .formatted(
                analysis.metrics().source(),
                Units.time(analysis.metrics().fromMillis()),
                Units.time(analysis.metrics().toMillis()),
                Units.duration(analysis.scrapeInterval().toMillis() / 1000.0));
    Table nodes =
        Table.of(
            List.of(),
            analysis.cluster().nodes(),
            each -> Table.Row.of(each.name(), each.instance(), each.version()));
    String services = String.join(", ", analysis.cluster().services().keySet());
    Section section =
        Section.of(title, nodes, Paragraph.onlyIf(!services.isEmpty(), "Services: " + services));
    return section.isEmpty() ? Paragraph.of(title) : section;
  }

  private Section ranking() {
    List<Ranking.Candidate> all = analysis.ranking().candidates();
    List<Items.Item> items = new ArrayList<>();
    for (Ranking.Candidate each : MAX_CANDIDATES.shown(all)) {
      String remark = remarkOn(each);
      items.add(
          new Items.Item(
              Text.of((items.size() + 1) + ". " + each.service() + remark),
              Text.all(each.evidence())));
    }
    return Section.of(
        "Services that changed",
        new Items(Items.Style.LINES, items),
        more(MAX_CANDIDATES.hidden(all), "services changed"));
  }

  private static String remarkOn(Ranking.Candidate candidate) {
    if (candidate.tied()) {
      return " (not separable from the first)";
    }
    return candidate.origin() ? "" : " (affected)";
  }

  private Block findings() {
    List<Items.Item> items = fit.findings().stream().map(MetricsSections::finding).toList();
    return items.isEmpty()
        ? Paragraph.of("No faults found")
        : Section.of("Findings", new Items(Items.Style.LINES, items));
  }

  private static Items.Item finding(Finding finding) {
    String duration =
        finding
            .duration()
            .map(length -> ", for " + Units.duration(length.toMillis() / 1000.0))
            .orElse(finding.kind().isAction() ? "" : ", to the end of the data");
    List<Text> details = new ArrayList<>(List.of(Text.of(finding.evidence())));
    if (!finding.alternatives().isEmpty()) {
      details.add(Text.of("The data cannot tell these apart; the scenario uses the first."));
    }
    details.add(Text.code(finding.command()));
    String start = Units.time(finding.start().toEpochMilli());
    return new Items.Item(Text.of(start + "  " + finding.summary() + duration), details);
  }

  private Section series() {
    String title =
        "Error %s after %s (%s before fitting)"
            .formatted(
                percent(fit.error()),
                Sentences.count(fit.runs(), "run"),
                percent(fit.initialError()));
    List<ComparedSeries> varying = fit.series().stream().filter(ComparedSeries::varies).toList();
    Table table =
        Table.of(
            List.of(),
            MAX_SERIES.shown(varying),
            each ->
                Table.Row.of(
                    percent(each.error()),
                    each.node(),
                    each.name() + (each.explained() ? "" : " (not explained)")));
    int steady = fit.series().size() - varying.size();
    return Section.of(
        title,
        table.unwrapped().alignedRight(0),
        more(MAX_SERIES.hidden(varying), "series vary"),
        Paragraph.of(steady + " series " + (steady == 1 ? "is" : "are") + " steady in both"));
  }

  private static Paragraph more(int hidden, String what) {
    return Paragraph.onlyIf(hidden > 0, hidden + " more " + what + "; --format json lists all");
  }

  private static String percent(double fraction) {
    return String.format(Locale.ROOT, "%.1f%%", 100 * fraction);
  }
}
