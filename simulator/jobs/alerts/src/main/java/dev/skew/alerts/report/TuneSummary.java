package dev.skew.alerts.report;

import dev.skew.alerts.report.FaultResponse.Level;
import dev.skew.alerts.tuning.Tuning;
import dev.skew.history.report.HistorySections;
import dev.skew.judge.gate.Requirement.RequirementResult;
import dev.skew.judge.verdict.Verdict.Kind;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.report.MapText;
import dev.skew.project.WiringReport;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.scenario.Assumptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** The few sentences with which every form of a tuning report begins. */
public final class TuneSummary {
  private TuneSummary() {}

  /**
   * Any findings about the wiring come first, and then the coverage map or the verdict on the
   * rules, unless a requirement is not met.
   */
  public static List<String> of(TuneReport report) {
    Tuning tuning = report.tuning();
    List<String> lines = new ArrayList<>(tuning.map().map(MapText::summary).orElse(List.of()));
    if (tuning.isPartial()) {
      if (!lacksOnlyReruns(tuning.map().orElseThrow())) {
        lines.add(0, "This map is partial: %s.".formatted(extent(tuning.map().orElseThrow())));
      }
      lines.add(
          "Repeat the tuning for the rest of the map and the verdicts; it reuses the runs in its cache.");
    } else {
      lines.add(alerts(tuning, report.wiring().filter(WiringReport::hasErrors).isPresent()));
      tuning.history().map(HistorySections::summary).ifPresent(lines::addAll);
    }
    report.wiring().flatMap(WiringReport::headline).ifPresent(line -> lines.add(0, line));
    if (tuning.map().isPresent()) {
      report.wiring().flatMap(WiringReport::assumption).ifPresent(lines::add);
    }
    if (!report.gateResults().isEmpty()) {
      lines.add(report.isMet() ? 1 : 0, requirements(report.gateResults()));
    }
    if (tuning.mapChanges().isPresent() && tuning.isPartial()) {
      lines.add("The comparison with the baseline is incomplete.");
    } else if (tuning.mapChanges().isPresent()) {
      lines.add(MapText.changes(tuning.mapChanges().get()));
    } else if (tuning.against().isPresent()) {
      lines.add(differences(Difference.in(tuning)));
    }
    List<FaultResponse> rows = report.matrix();
    if (tuning.map().isEmpty() && rows.stream().anyMatch(row -> row.level() != Level.NOT_TESTED)) {
      int groups = tuning.groups().size();
      lines.add(
          "%s: %s."
              .formatted(
                  groups == 1
                      ? "Faults"
                      : "Faults, counted for each of %,d independent groups".formatted(groups),
                  faults(rows)));
    }
    long assumed = tuning.rules().stream().filter(Tuning.RuleTuning::isAssumed).count();
    if (assumed > 0 && !tuning.isPartial()) {
      lines.add(
          "%s on assumed bindings, which need your review."
              .formatted(
                  Sentences.count(assumed, "verdict") + (assumed == 1 ? " rests" : " rest")));
    }
    List<String> unconfirmed = report.scrapes().assumed();
    if (!unconfirmed.isEmpty()) {
      lines.add(
          "The results assume that Prometheus scrapes %s, under the jobs in the profile."
              .formatted(MapText.listing(unconfirmed)));
    }
    lines.addAll(tuning.runtimes());
    Assumptions.paragraph(tuning.assumptions()).ifPresent(lines::add);
    return lines;
  }

  private static String extent(CoverageMap map) {
    boolean hasAllLosses =
        map.totalLosses().stream().noneMatch(each -> each.reason() == FaultResult.Reason.NOT_RUN);
    boolean hasOnlyLosses =
        !map.failures().isEmpty()
            && map.failures().stream().allMatch(each -> map.components().isTotalLoss(each.fault()));
    return hasAllLosses && hasOnlyLosses
        ? "it has only the total loss of each component"
        : "the tuning stopped before its last run";
  }

  private static boolean lacksOnlyReruns(CoverageMap map) {
    return map.isProvisional()
        && map.results().stream().noneMatch(each -> each.reason() == FaultResult.Reason.NOT_RUN);
  }

  /** A verdict judges only an expression, which the text says if the audit has found errors. */
  private static String alerts(Tuning tuning, boolean hasWiringErrors) {
    List<Kind> kinds = tuning.rules().stream().map(each -> each.verdict().kind()).toList();
    long problems =
        tuning.rules().stream()
            .filter(
                each ->
                    each.verdict().kind().isProblem() || !each.delivery().duplicated().isEmpty())
            .count();
    String all = Sentences.count(kinds.size(), "alert");
    if (kinds.stream().allMatch(Kind.NOT_TESTED::equals)) {
      return "No rule could be tested, so this report says nothing about their quality.";
    }
    String answer =
        problems > 0
            ? "%,d of %s %s a change".formatted(problems, all, problems == 1 ? "needs" : "need")
            : (kinds.contains(Kind.DETECTS) && !kinds.contains(Kind.UNDECIDED)
                    ? "No defect found in " + (hasWiringErrors ? "the expressions of " : "")
                    : "Inconclusive for ")
                + all;
    long twins =
        tuning.rules().stream().filter(each -> !each.delivery().duplicated().isEmpty()).count();
    return "%s: %s%s."
        .formatted(
            answer,
            verdicts(tuning.rules()),
            twins == 0 ? "" : "; " + twins + (twins == 1 ? " is a duplicate" : " are duplicates"));
  }

  /** For example, {@code 1 noisy, 3 detect a fault}. */
  static String verdicts(List<Tuning.RuleTuning> rules) {
    return counts(rules.stream().map(each -> each.verdict().kind()).toList(), TuneSummary::phrase);
  }

  private static String phrase(Kind kind, long count) {
    return switch (kind) {
      case DETECTS -> count == 1 ? "detects a fault" : "detect a fault";
      case ALWAYS_FIRES -> count == 1 ? "always fires" : "always fire";
      case MISSED -> "missed a fault";
      default -> kind.text();
    };
  }

  /** For example, {@code 3 paged, 1 only warned}. */
  static String faults(List<FaultResponse> rows) {
    return counts(
        rows.stream().map(FaultResponse::level).toList(),
        (level, count) ->
            switch (level) {
              case PAGES -> "paged";
              case WARNS -> "only warned";
              case UNDELIVERED -> "reached nobody";
              case MISSED -> "not detected";
              case NOT_TESTED -> "not tested";
            });
  }

  private static String requirements(List<RequirementResult> results) {
    long unmet = results.stream().filter(each -> !each.isMet()).count();
    return unmet == 0
        ? "The requirements are met."
        : "The requirements are not met: %,d of %s did not pass."
            .formatted(unmet, Sentences.count(results.size(), "check"));
  }

  private static String differences(List<Difference> all) {
    return "Compared with the baseline rules: %s."
        .formatted(
            all.isEmpty()
                ? "no rule or fault has another result"
                : counts(
                    all.stream().map(Difference::direction).toList(),
                    (each, count) -> each.label()));
  }

  private static <T extends Comparable<T>> String counts(
      List<T> items, BiFunction<T, Long, String> phrase) {
    Map<T, Long> counts = new TreeMap<>();
    items.forEach(each -> counts.merge(each, 1L, Long::sum));
    return counts.entrySet().stream()
        .map(
            each ->
                String.format(
                    Locale.ROOT,
                    "%,d %s",
                    each.getValue(),
                    phrase.apply(each.getKey(), each.getValue())))
        .collect(Collectors.joining(", "));
  }
}
