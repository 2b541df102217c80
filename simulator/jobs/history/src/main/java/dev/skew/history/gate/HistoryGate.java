package dev.skew.history.gate;

import dev.skew.history.overlay.Overlay;
import dev.skew.history.threshold.HistoryStudy;
import dev.skew.judge.gate.Gate;
import dev.skew.judge.gate.Requirement;
import dev.skew.judge.gate.Requirement.RequirementResult;
import dev.skew.judge.score.Detection;
import dev.skew.judge.score.Tally;
import dev.skew.judge.verdict.Verdict;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.simulation.CheckResult;
import dev.skew.rehearse.tune.rule.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/** Checks requirements on the recorded history. */
public record HistoryGate(HistoryStudy study, Gate gate) {

  /** Returns an empty list if the history says nothing about the requirement. */
  public List<RequirementResult> evaluate(Requirement requirement) {
    List<RequirementResult> results = new ArrayList<>(asRecorded(requirement));
    if (requirement.isPerFault()) {
      study.overlays().stream()
          .filter(each -> gate.allowsAssumed() || !each.isAssumed())
          .map(each -> withFault(requirement, each))
          .filter(each -> !gate.allowsUntested() || each.status() != Requirement.Status.NOT_TESTED)
          .forEach(results::add);
    }
    return results;
  }

  /** Fails if a rule fires nearly all the time, which few pages and a high recall can hide. */
  public Optional<RequirementResult> checkConstantAlerts() {
    List<String> reasons =
        study.rules().stream()
            .filter(each -> each.verdict().kind() == Verdict.Kind.ALWAYS_FIRES)
            .map(each -> each.result().rule())
            .filter(each -> Severity.of(each) != Severity.INFO)
            .map(each -> each.name() + ": it always fires on the history")
            .toList();
    CheckResult result = CheckResult.fails(Sentences.count(reasons.size(), "rule"));
    return Optional.of(new RequirementResult(Gate.NONE_CONSTANT, result, reasons))
        .filter(each -> !reasons.isEmpty());
  }

  private RequirementResult withFault(Requirement requirement, Overlay overlay) {
    List<Double> delays =
        requirement.countsOnlyPages() ? overlay.secondsToPage() : overlay.secondsToNotify();
    RequirementResult result =
        requirement.evaluate(overlay.name(), Detection.of(delays, overlay.trials()));
    if (delays.size() == overlay.trials()) {
      return result;
    }
    return result.isMet() || overlay.isComplete()
        ? result.explainedBy(List.of(overlay.summary()))
        : result.inDoubt(overlay.summary());
  }

  private List<RequirementResult> asRecorded(Requirement requirement) {
    if (!study.hasTestedRule()) {
      return List.of();
    }
    Tally tally = requirement.countsOnlyPages() ? study.paged() : study.notified();
    if (requirement.measure().isRate()) {
      return List.of(falsePages(requirement, tally));
    }
    if (tally.incidents() == 0) {
      return List.of();
    }
    if (requirement.measure() == Requirement.Measure.PRECISION) {
      return List.of(precision(requirement, tally));
    }
    List<Double> delays = tally.catches().stream().map(Tally.Catch::seconds).toList();
    List<String> missed =
        study.incidents().stream()
            .filter(each -> !tally.hasCaught(each))
            .map(each -> "missed " + each.description())
            .toList();
    return List.of(
        requirement
            .evaluate("the recorded incidents", Detection.of(delays, tally.incidents()))
            .explainedBy(missed));
  }

  private RequirementResult falsePages(Requirement requirement, Tally tally) {
    return decided(
        tally,
        pages ->
            requirement.result(
                " on the history", tally.perWeek(pages), tally.rateText(pages) + " per week"));
  }

  private RequirementResult precision(Requirement requirement, Tally tally) {
    return decided(
        tally,
        pages -> {
          int all = tally.caught() + pages;
          return requirement.result(
              " on the history", (double) tally.caught() / all, tally.caught() + " of " + all);
        });
  }

  /**
   * The result for the pages that are known to be noise, unless the undecided ones could change it.
   */
  private RequirementResult decided(Tally tally, IntFunction<RequirementResult> withFalsePages) {
    RequirementResult known = withFalsePages.apply(tally.noisePages());
    if (tally.undecidedPages() == 0) {
      return known;
    }
    String undecided =
        "%s with %s"
            .formatted(
                Sentences.count(study.undecidedEpisodes(), "undecided episode"),
                Sentences.count(tally.undecidedPages(), "notification"));
    RequirementResult worst = withFalsePages.apply(tally.falsePages());
    if (worst.isMet() || known.status() == Requirement.Status.NOT_MET) {
      return new RequirementResult(
          known.subject(),
          known.result().withDetail(known.measured() + ", besides " + undecided),
          known.reasons());
    }
    return RequirementResult.untested(
        known.subject(),
        "%s, counting %s".formatted(worst.measured(), undecided),
        List.of("review the episodes to decide"));
  }
}
