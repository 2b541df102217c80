package dev.skew.alerts.report;

import dev.skew.history.report.HistorySections;
import dev.skew.history.threshold.HistoryStudy;
import dev.skew.judge.verdict.Verdict;
import dev.skew.runs.document.Limit;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table.Row;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The results of a history, to be read while the runs take place.
 *
 * @param names the names of the alerts, in the order of the study
 */
public record HistoryPreview(HistoryStudy study, List<String> names) {
  private static final Limit ROWS = new Limit(30);

  /** The summary, and the verdict on each rule, the worst first. */
  public Section section() {
    List<Row> rows =
        IntStream.range(0, names.size())
            .boxed()
            .sorted(Comparator.comparing(index -> verdict(index).kind()))
            .map(this::row)
            .toList();
    return Section.of(
            "On the history alone, before the simulation",
            Paragraph.all(HistorySections.summary(study).stream()))
        .then(ROWS.table(List.of("verdict", "alert", "reason"), rows));
  }

  private Row row(int index) {
    return Row.of(verdict(index).kind().text(), names.get(index), verdict(index).reason());
  }

  private Verdict verdict(int index) {
    return study.rules().get(index).verdict();
  }
}
