package dev.skew.alerts.coverage;

import dev.skew.alerts.trial.RaisedAlert;
import dev.skew.alerts.trial.RuleRuns;
import dev.skew.alerts.trial.TrialOutcome;
import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.tune.ApplicableFault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the failures of a map from the outcomes of a tuning. They count the notifications that
 * would really be sent, whatever the verdict on a rule.
 *
 * @param ruleSet the index of the rules in each outcome
 * @param assumed the names of the rules that rest on assumed bindings
 * @param symptoms the rules of the set {@link RuleRuns#BUILT_IN}, in order
 */
public record FailureReader(
    Components components,
    List<TrialOutcome> outcomes,
    int ruleSet,
    List<String> names,
    Set<String> assumed,
    List<SymptomRule> symptoms,
    PresumedPages presumed) {
  /** The requests of a run without a fault. */
  public RequestCounts.Count healthy() {
    TrialOutcome idle = outcomes.stream().filter(TrialOutcome::isIdle).findFirst().orElseThrow();
    return Harm.before(idle.requests(), idle.durationMillis());
  }

  /**
   * The result of a fault that ran.
   *
   * @param runs one for each seed
   * @param alike the faults that it stands for
   */
  public FaultResult read(ApplicableFault fault, List<FaultRun> runs, List<ApplicableFault> alike) {
    if (runs.stream().allMatch(FaultRun::isRefused)) {
      return FaultResult.unmeasured(fault, FaultResult.Reason.REFUSED);
    }
    if (!runs.stream().allMatch(FaultRun::isValid)) {
      return FaultResult.unmeasured(fault, FaultResult.Reason.ABORTED);
    }
    Failure failure = failure(fault, runs, alike);
    if (!failure.hurts()
        && runs.stream().anyMatch(run -> !run.outcome().unresolvedInFault().isEmpty())) {
      return FaultResult.unmeasured(fault, FaultResult.Reason.SAMPLED);
    }
    return healthy().total() > 0
        ? FaultResult.measured(failure)
        : new FaultResult(
            fault, FaultResult.Reason.NO_REQUESTS, Optional.of(failure), Optional.empty());
  }

  private Failure failure(ApplicableFault fault, List<FaultRun> runs, List<ApplicableFault> alike) {
    List<List<RaisedAlert>> caused = caused(runs, ruleSet);
    List<Failure.Alert> alerts =
        caused.stream()
            .flatMap(List::stream)
            .map(RaisedAlert::rule)
            .distinct()
            .map(rule -> alert(rule, fault, runs, caused))
            .sorted(
                Comparator.comparingLong(Failure.Alert::millis).thenComparing(Failure.Alert::rule))
            .toList();
    Harm harm = Harm.ofRuns(runs.stream().map(FaultRun::harm).toList());
    Function<Optional<SymptomRule>, Failure> failure =
        catcher ->
            new Failure(
                fault,
                harm,
                runs.stream().mapToLong(FaultRun::millis).max().orElseThrow(),
                runs.size(),
                (int)
                    caused.stream()
                        .filter(each -> each.stream().anyMatch(RaisedAlert::isPaging))
                        .count(),
                alerts,
                caused.stream().mapToInt(FaultRun::burst).max().orElse(0),
                alike,
                catcher);
    Failure plain = failure.apply(Optional.empty());
    return plain.isGap() || plain.isUnnoticedRisk() ? failure.apply(catcher(runs)) : plain;
  }

  private List<List<RaisedAlert>> caused(List<FaultRun> runs, int set) {
    Map<TrialOutcome.Key, TrialOutcome> idle = TrialOutcome.idleRuns(outcomes);
    return runs.stream().map(run -> run.caused(set, run.idleAmong(idle))).toList();
  }

  private Failure.Alert alert(
      int rule, ApplicableFault fault, List<FaultRun> runs, List<List<RaisedAlert>> caused) {
    List<Long> paged = new ArrayList<>();
    List<Long> notified = new ArrayList<>();
    List<Long> fired = new ArrayList<>();
    List<Long> quiet = new ArrayList<>();
    boolean isNamed = false;
    for (int i = 0; i < runs.size(); i++) {
      List<RaisedAlert> own = caused.get(i).stream().filter(each -> each.rule() == rule).toList();
      long start = runs.get(i).startMillis();
      addFirst(own.stream().map(RaisedAlert::pagedMillis), start, paged);
      addFirst(own.stream().map(RaisedAlert::notifiedMillis), start, notified);
      addFirst(own.stream().map(RaisedAlert::firedMillis), start, fired);
      runs.get(i).quietAfterMillis(own).ifPresent(quiet::add);
      isNamed |= own.stream().anyMatch(each -> names(each, fault.component()));
    }
    Failure.Response level =
        paged.isEmpty()
            ? notified.isEmpty() ? Failure.Response.SILENT : Failure.Response.WARNS
            : paged.size() == runs.size() ? Failure.Response.PAGES : Failure.Response.SOMETIMES;
    return new Failure.Alert(
        names.get(rule),
        level,
        median(!paged.isEmpty() ? paged : !notified.isEmpty() ? notified : fired),
        isNamed,
        2 * quiet.size() > runs.size() ? OptionalLong.of(median(quiet)) : OptionalLong.empty(),
        assumed.contains(names.get(rule)));
  }

  private static void addFirst(Stream<Long> times, long startMillis, List<Long> delays) {
    times
        .filter(at -> at != RaisedAlert.NEVER)
        .min(Comparator.naturalOrder())
        .ifPresent(at -> delays.add(at - startMillis));
  }

  private static long median(List<Long> values) {
    return values.stream().sorted().toList().get((values.size() - 1) / 2);
  }

  private boolean names(RaisedAlert alert, String component) {
    return Stream.concat(
            alert.labels().toMap().values().stream(), alert.annotations().values().stream())
        .anyMatch(text -> components.namedIn(text).contains(component));
  }

  /** The indexes of the symptom rules that fire in no run without a fault. */
  private List<Integer> quietSymptoms() {
    Set<Integer> noisy =
        outcomes.stream()
            .filter(each -> each.fault().isEmpty())
            .flatMap(each -> each.results().get(RuleRuns.BUILT_IN).alerts().stream())
            .map(RaisedAlert::rule)
            .collect(Collectors.toSet());
    return IntStream.range(0, symptoms.size()).filter(i -> !noisy.contains(i)).boxed().toList();
  }

  /** The first quiet rule that fires in every run, and until the fault ends. */
  private Optional<SymptomRule> catcher(List<FaultRun> runs) {
    return quietSymptoms().stream()
        .filter(rule -> runs.stream().allMatch(run -> run.holds(RuleRuns.BUILT_IN, rule)))
        .findFirst()
        .map(symptoms::get);
  }
}
