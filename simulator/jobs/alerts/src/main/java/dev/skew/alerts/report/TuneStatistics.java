package dev.skew.alerts.report;

import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.judge.score.Detection;
import dev.skew.judge.statistics.Interval;
import dev.skew.judge.statistics.ScoreText;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.Score;
import dev.skew.rehearse.drill.Medal;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Table.Row;
import dev.skew.runs.document.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The tables of a tuning report that give recall, percentiles and confidence intervals. */
final class TuneStatistics {

  private TuneStatistics() {}

  static Section faults(TuneReport report) {
    Tuning tuning = report.tuning();
    List<Row> rows = new ArrayList<>();
    if (!report.evaluated().isEmpty()) {
      for (Tuning.GroupResult group : tuning.groups()) {
        Score fired = group.scores().fired();
        fired.detections().forEach((fault, found) -> rows.add(recall(report, group, fault, found)));
      }
    }
    List<String> columns =
        List.of("fault", "detected", "recall", "p50", "p95", "p99", "medal", "first alert");
    return Section.of("Recall and time to detect", new Table(columns, rows))
        .counting(rows, "fault");
  }

  private static Row recall(
      TuneReport report, Tuning.GroupResult group, NamedFault fault, Detection found) {
    String name = report.tuning().groups().size() == 1 ? "" : group.name();
    return Row.of(
        TuneVerdicts.inGroup(fault.label(), name),
        found.detectedCount() + " of " + found.total(),
        ScoreText.percentage(found.recall()),
        ScoreText.delay(found.delay(50)),
        ScoreText.delay(found.delay(95)),
        ScoreText.delay(found.delay(99)),
        medal(found, report),
        Tuning.fastest(fault, group.rules()).orElse("-"));
  }

  /** An untested rule might have detected the fault in time. */
  private static String medal(Detection found, TuneReport report) {
    Medal medal = Medal.forDetection(found.delay(50));
    if (found.total() > 0 && (medal != Medal.FAIL || report.untested().isEmpty())) {
      return medal.label();
    }
    return found.detectedCount() == 0 ? "not tested" : "-";
  }

  static Section rules(List<RuleTuning> rules) {
    List<RuleTuning> fired = rules.stream().filter(each -> each.score().detectsAnything()).toList();
    List<Row> rows = fired.stream().flatMap(TuneStatistics::rule).toList();
    List<String> columns =
        List.of("rule", "fault", "recall", "p50", "p95", "precision", "flaps", "reset");
    return Section.of("Rules that fired", new Table(columns, rows)).counting(fired, "rule");
  }

  private static Stream<Row> rule(RuleTuning rule) {
    Score score = rule.score();
    String precision = ScoreText.percentage(score.precision());
    String reset =
        Double.isInfinite(score.reset(50)) ? "after the run" : ScoreText.delay(score.reset(50));
    return detections(
        rule.name(), score, found -> List.of(precision, ScoreText.number(found.flaps()), reset));
  }

  static Section receivers(Tuning tuning) {
    List<Row> rows =
        tuning.receivers().entrySet().stream()
            .flatMap(each -> receiver(each.getKey(), each.getValue()))
            .toList();
    List<String> columns =
        List.of("receiver", "fault", "recall", "p50", "p95", "false positives/week");
    return Section.of("Notifications", new Table(columns, rows))
        .counting(tuning.receivers().keySet(), "receiver");
  }

  private static Stream<Row> receiver(String name, Score score) {
    String noise = TuningFormat.falsePositives(score);
    return score.detectsAnything()
        ? detections(name, score, found -> List.of(noise))
        : Stream.of(Row.of(name, "none", "", "", "", noise));
  }

  /** A row for each detected fault, with its recall and delays. */
  private static Stream<Row> detections(
      String name, Score score, Function<Detection, List<String>> lastCells) {
    List<Row> rows = new ArrayList<>();
    for (var each : score.detections().entrySet()) {
      Detection found = each.getValue();
      if (found.detectedCount() > 0) {
        List<String> cells = new ArrayList<>(List.of(name, each.getKey().label()));
        cells.add(ScoreText.percentage(found.recall()));
        cells.add(ScoreText.delay(found.delay(50)));
        cells.add(ScoreText.delay(found.delay(95)));
        cells.addAll(lastCells.apply(found));
        rows.add(new Row(Text.all(cells)));
      }
    }
    return rows.stream();
  }

  static Section comparison(Score current, Tuning.Comparison comparison) {
    List<Row> rows = new ArrayList<>();
    for (var each : current.detections().entrySet()) {
      NamedFault fault = each.getKey();
      Detection found = each.getValue();
      Detection before = comparison.old().detections().get(fault);
      if (before != null) {
        rows.add(
            Row.of(
                fault.label(),
                "%d of %d, was %d"
                    .formatted(found.detectedCount(), found.total(), before.detectedCount()),
                ScoreText.delay(found.delay(50)) + ", was " + ScoreText.delay(before.delay(50)),
                Optional.ofNullable(comparison.undetectedSeconds().get(fault))
                    .map(TuneStatistics::change)
                    .orElse("-")));
      }
    }
    String noise =
        "false positives/week: %s, was %s"
            .formatted(
                TuningFormat.falsePositives(current),
                TuningFormat.falsePositives(comparison.old()));
    return Section.of("Comparison with the baseline rules")
        .counting(rows, "fault")
        .then(
            new Table(List.of("fault", "detected", "p50", "time undetected"), rows),
            Paragraph.onlyIf(!rows.isEmpty(), noise));
  }

  private static String change(Interval seconds) {
    return seconds.value() == 0
        ? "unchanged"
        : String.format(
            Locale.ROOT, "%+.0f s [%.0f, %.0f]", seconds.value(), seconds.low(), seconds.high());
  }
}
