package dev.skew.serve.result;

import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.ledger.Estimate;
import dev.skew.rehearse.tune.FaultResponse;
import dev.skew.rehearse.tune.Figures;
import dev.skew.rehearse.tune.Score;
import dev.skew.rehearse.tune.Score.Found;
import dev.skew.rehearse.tune.Tuning;
import dev.skew.rehearse.tune.Tuning.OfRule;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The tables of a tuning report that give recall, percentiles and confidence intervals. */
final class TuneStatistics {

  private TuneStatistics() {}

  static TuneSection faults(TuneReport report) {
    TuneSection section =
        TuneSection.of(
            "Recall and time to detect",
            "fault",
            "detected",
            "recall",
            "p50",
            "p95",
            "p99",
            "medal",
            "first alert");
    Tuning tuning = report.tuning();
    if (FaultResponse.evaluated(tuning, report.untested()).isEmpty()) {
      return section;
    }
    tuning
        .whole()
        .found()
        .forEach(
            (fault, found) ->
                section.row(
                    fault.label(),
                    found.times() + " of " + found.of(),
                    Figures.share(found.recall()),
                    Figures.delay(found.delay(50)),
                    Figures.delay(found.delay(95)),
                    Figures.delay(found.delay(99)),
                    medal(found, report),
                    tuning.firstBy().getOrDefault(fault, "-")));
    return section;
  }

  /** An untested rule might have detected the fault in time. */
  private static String medal(Found found, TuneReport report) {
    Medal medal = Medal.forDetection(found.delay(50));
    if (found.of() > 0 && (medal != Medal.FAIL || report.untested().isEmpty())) {
      return medal.label();
    }
    return found.times() == 0 ? "not tested" : "-";
  }

  static TuneSection rules(List<OfRule> rules) {
    TuneSection section =
        TuneSection.of(
            "Rules that fired",
            "rule",
            "fault",
            "recall",
            "p50",
            "p95",
            "precision",
            "flaps",
            "reset");
    for (OfRule rule : rules) {
      Score score = rule.score();
      String reset =
          Double.isInfinite(score.reset(50)) ? "after the run" : Figures.delay(score.reset(50));
      score
          .found()
          .forEach(
              (fault, found) -> {
                if (found.times() > 0) {
                  section.row(
                      rule.name(),
                      fault.label(),
                      Figures.share(found.recall()),
                      Figures.delay(found.delay(50)),
                      Figures.delay(found.delay(95)),
                      Figures.share(score.precision()),
                      Figures.number(found.flaps()),
                      reset);
                }
              });
    }
    return section;
  }

  static TuneSection receivers(Tuning tuning) {
    TuneSection section =
        TuneSection.of(
            "Notifications", "receiver", "fault", "recall", "p50", "p95", "false positives/week");
    tuning
        .receivers()
        .forEach(
            (name, score) -> {
              String noise = Figures.inVain(score);
              if (!score.findsAnything()) {
                section.row(name, "none", "", "", "", noise);
              }
              score
                  .found()
                  .forEach(
                      (fault, found) -> {
                        if (found.times() > 0) {
                          section.row(
                              name,
                              fault.label(),
                              Figures.share(found.recall()),
                              Figures.delay(found.delay(50)),
                              Figures.delay(found.delay(95)),
                              noise);
                        }
                      });
            });
    return section;
  }

  static TuneSection comparison(Score present, Tuning.Comparison comparison) {
    TuneSection section =
        TuneSection.of(
            "Comparison with the baseline rules", "fault", "detected", "p50", "time undetected");
    present
        .found()
        .forEach(
            (fault, found) -> {
              Found before = comparison.old().found().get(fault);
              if (before != null) {
                section.row(
                    fault.label(),
                    "%d of %d, was %d".formatted(found.times(), found.of(), before.times()),
                    Figures.delay(found.delay(50)) + ", was " + Figures.delay(before.delay(50)),
                    Optional.ofNullable(comparison.blindSeconds().get(fault))
                        .map(TuneStatistics::change)
                        .orElse("-"));
              }
            });
    if (section.hasContent()) {
      section.say(
          "false positives/week: "
              + Figures.inVain(present)
              + ", was "
              + Figures.inVain(comparison.old()));
    }
    return section;
  }

  private static String change(Estimate seconds) {
    return seconds.mean() == 0
        ? "unchanged"
        : String.format(
            Locale.ROOT, "%+.0f s [%.0f, %.0f]", seconds.mean(), seconds.low(), seconds.high());
  }
}
