package dev.skew.alerts.tuning;

import dev.skew.alerts.tuning.Tuning.Comparison;
import dev.skew.alerts.tuning.Tuning.Delivery;
import dev.skew.alerts.tuning.Tuning.DetectionError;
import dev.skew.alerts.tuning.Tuning.Routine;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.history.backtest.History;
import dev.skew.history.threshold.HistoryStudy;
import dev.skew.judge.setting.Proposal;
import dev.skew.judge.setting.Tiers;
import dev.skew.map.coverage.Completion;
import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.SymptomRule;
import dev.skew.map.drawing.MapDrawing;
import dev.skew.map.plan.QueueProducts;
import dev.skew.map.plan.TuningPlan;
import dev.skew.map.plan.TuningSetup;
import dev.skew.map.schedule.SampleNotes;
import dev.skew.map.setting.Addition;
import dev.skew.map.setting.BuiltInRuleAdvisor;
import dev.skew.map.setting.Repairs;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.Noise;
import dev.skew.map.trial.Note;
import dev.skew.map.trial.Observation;
import dev.skew.map.trial.RuleEvaluator;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.Score;
import dev.skew.map.trial.Score.AlarmSource;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.map.trial.TrialOutcome.FaultWindow;
import dev.skew.map.trial.TrialOutcome.SentNotification;
import dev.skew.map.trial.TuningTrial;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.pager.Undelivered;
import dev.skew.rehearse.tune.PlannedFault;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.rehearse.tune.rule.Severity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns the outcomes of all runs into a {@link Tuning}. */
final class TuningAnalysis {

  private final List<RuleEvaluator> evaluators;
  private final RuleSet ruleSet;
  private final List<String> names;
  private final List<TrialOutcome> simulated;
  private final List<TrialOutcome> outcomes;
  private final List<TrialOutcome> discarded;
  private final TuningSetup setup;
  private final boolean isPartial;
  private final JudgedRules judged;
  private final Optional<History> history;
  private final Repairs repairs;
  private final List<RuleRuns> rules;
  private final Optional<MapDrawing> maps;
  private final Map<Integer, HistoryStudy> studies;

  /** The outcomes of the simulated runs, and what any history shows. */
  record Evidence(
      List<TrialOutcome> runs, Optional<HistoryEvidence.Findings> history, Completion completion) {}

  /**
   * Takes the rules under test, the built-in rules, the repairs and, optionally, rules to compare
   * with.
   */
  TuningAnalysis(
      List<RuleEvaluator> evaluators,
      Evidence evidence,
      TuningSetup setup,
      List<SymptomRule> symptoms,
      Repairs repairs) {
    List<TrialOutcome> all = new ArrayList<>(evidence.runs());
    evidence.history().ifPresent(each -> all.add(each.outcome()));
    this.studies = evidence.history().map(HistoryEvidence.Findings::studies).orElse(Map.of());
    this.history = evidence.history().map(HistoryEvidence.Findings::history);
    this.repairs = repairs;
    this.evaluators = evaluators;
    this.ruleSet = evaluators.get(RuleRuns.TUNED).ruleSet();
    this.names = ruleSet.names();
    this.simulated = List.copyOf(evidence.runs());
    this.outcomes = all.stream().filter(each -> each.defect().isEmpty()).toList();
    this.discarded = all.stream().filter(each -> each.defect().isPresent()).toList();
    this.setup = setup;
    this.isPartial = evidence.completion().isPartial();
    this.judged = judged(RuleRuns.TUNED);
    this.rules = judged.runs();
    this.maps =
        setup
            .plan()
            .flatMap(
                plan ->
                    plan.systemPlanner()
                        .map(
                            own ->
                                new MapDrawing(
                                    plan, own, symptoms, outcomes, evidence.completion())));
  }

  private Optional<CoverageMap> mapOf(JudgedRules version) {
    return maps.map(
        each ->
            each.of(
                version.ruleSet(),
                version.runs(),
                version.simulated(),
                version::isRefutedByHistory));
  }

  private JudgedRules judged(int index) {
    return JudgedRules.of(
        evaluators.get(index).ruleSet(),
        rules(index),
        setup,
        Optional.ofNullable(studies.get(index)));
  }

  private List<RuleRuns> rules(int index) {
    return RuleRuns.of(evaluators.get(index), index, outcomes);
  }

  Tuning tuning(String scenario, List<Note> setupNotes) {
    Score overall = Score.of(outcomes, RuleRuns.alarmSources(rules));
    List<RuleTuning> results =
        isPartial ? results().stream().map(RuleTuning::unfinished).toList() : results();
    Optional<JudgedRules> old =
        evaluators.size() > RuleRuns.OLD ? Optional.of(judged(RuleRuns.OLD)) : Optional.empty();
    Optional<CoverageMap> map = mapOf(judged);
    List<Tuning.GroupResult> groups =
        new GroupAnalysis(judged, old, results, outcomes, setup.plan(), advisor(map)).groups();
    List<Addition> additions = groups.stream().flatMap(each -> each.additions().stream()).toList();
    List<String> notes = new ArrayList<>(notes(overall));
    if (map.isPresent() || setup.plan().isEmpty()) { // a built-in system reports no harm
      notes.addAll(SampleNotes.of(simulated));
    }
    history.ifPresent(each -> notes.addAll(historyNotes(each, results, additions)));
    return new Tuning(
        scenario,
        setup.seeds(),
        simulated.size(),
        (int) outcomes.stream().filter(each -> !each.isComplete()).count(),
        simulated.stream().mapToLong(TrialOutcome::durationMillis).sum(),
        overall,
        fastestRules(overall, results),
        results,
        groups,
        scoreNotifications(page -> true),
        receivers(),
        old.filter(each -> !isPartial).map(each -> comparison(overall, each)),
        detectionErrors(),
        scoreNotifications(SentNotification::isPaging),
        baseline(),
        Stream.concat(setupNotes.stream(), notes.stream().map(Note::caveat)).toList(),
        setup.experiments().stream()
            .flatMap(each -> each.scenario().assumptions().stream())
            .distinct()
            .toList(),
        Stream.concat(
                judged.runtimes().sentences().stream(),
                QueueProducts.sentences(setup, judged.adoption()).stream())
            .toList(),
        map,
        old.flatMap(this::mapOf),
        judged.study());
  }

  /** Gives the rules to add for the faults that some rules miss. */
  private GroupAnalysis.Advisor advisor(Optional<CoverageMap> map) {
    List<RuleRuns> builtIn = rules(RuleRuns.BUILT_IN);
    if (map.isPresent()) {
      return (missed, team) -> maps.orElseThrow().additions(map.get(), builtIn, ruleSet);
    }
    List<PlannedFault> planned = setup.plan().stream().flatMap(TuningPlan::faults).toList();
    return new BuiltInRuleAdvisor(
            evaluators.get(RuleRuns.BUILT_IN).ruleSet(), builtIn, ruleSet, planned)
        ::additionsFor;
  }

  private Comparison comparison(Score overall, JudgedRules old) {
    Score score = Score.of(outcomes, RuleRuns.alarmSources(old.runs()));
    List<String> oldNames = old.ruleSet().names();
    List<Tuning.OldRule> alerts =
        IntStream.range(0, oldNames.size())
            .mapToObj(
                i ->
                    new Tuning.OldRule(
                        oldNames.get(i),
                        old.runs().get(i).rule(),
                        old.facts().get(i),
                        old.verdicts().get(i)))
            .toList();
    return new Comparison(score, overall.undetectedDifference(score), alerts);
  }

  private List<RuleTuning> results() {

    List<RuleAdvisor> advisors = RuleAdvisor.of(judged);
    List<Optional<Proposal<Score>>> repaired =
        advisors.stream().map(each -> repairs.proposalFor(each.rule())).toList();
    List<List<Proposal<Score>>> options =
        IntStream.range(0, rules.size())
            .mapToObj(
                i ->
                    repaired.get(i).isPresent()
                        ? List.<Proposal<Score>>of()
                        : advisors.get(i).options(discarded))
            .toList();
    List<Optional<Proposal<Score>>> chosen = chosen(options);
    List<RuleTuning> results = new ArrayList<>();
    for (int i = 0; i < rules.size(); i++) {
      RuleAdvisor advisor = advisors.get(i);
      if (chosen.get(i).isEmpty() && !options.get(i).isEmpty()) {
        advisor.note(
            "not changed: a better setting would merge or swap severity tiers with " + tiersOf(i));
      }
      if (judged
          .history(i)
          .filter(each -> !each.isExercised() && each.verdict().kind().isProblem())
          .isEmpty()) {
        collect(i, Observation::notes).forEach(advisor::note);
      }
      Optional<Proposal<Score>> advice =
          repaired.get(i).isPresent() ? advisor.writable(repaired.get(i).get()) : chosen.get(i);
      results.add(advisor.result(names.get(i), advice, delivery(i, advisor)));
    }
    return results;
  }

  /** Rules of different groups are not tiers, however alike they are. */
  private List<Optional<Proposal<Score>>> chosen(List<List<Proposal<Score>>> options) {
    List<Optional<Proposal<Score>>> chosen =
        new ArrayList<>(Collections.nCopies(rules.size(), Optional.empty()));
    for (List<Integer> group :
        IntStream.range(0, rules.size())
            .boxed()
            .collect(Collectors.groupingBy(this::groupOf))
            .values()) {
      List<Optional<Proposal<Score>>> own =
          Tiers.choose(
              group.stream().map(ruleSet.alerts()::get).toList(),
              group.stream().map(options::get).toList());
      IntStream.range(0, group.size()).forEach(i -> chosen.set(group.get(i), own.get(i)));
    }
    return chosen;
  }

  private String groupOf(int rule) {
    return judged.facts().get(rule).group();
  }

  private String tiersOf(int rule) {
    return IntStream.range(0, names.size())
        .filter(i -> groupOf(i).equals(groupOf(rule)))
        .filter(
            i ->
                i != rule && Severity.areTiers(ruleSet.alerts().get(i), ruleSet.alerts().get(rule)))
        .mapToObj(names::get)
        .collect(Collectors.joining(", "));
  }

  private Delivery delivery(int rule, RuleAdvisor advisor) {
    Score notified = scoreNotifications(page -> page.rule() == rule);
    Score fired = rules.get(rule).score();
    boolean isLost =
        fired.detections().keySet().stream()
            .anyMatch(each -> notified.detectedCount(each) < fired.detectedCount(each));
    List<Undelivered> problems = isLost ? collect(rule, Observation::deliveryProblems) : List.of();
    if (isLost && problems.isEmpty()) {
      advisor.note(
          "in some runs, the alert, the fault or the run ended before a notification was sent");
    }
    List<String> duplicated =
        outcomes.stream()
            .flatMap(each -> each.results().get(RuleRuns.TUNED).pages().stream())
            .filter(page -> page.rule() == rule && page.firstRule() != rule)
            .map(page -> names.get(page.firstRule()))
            .distinct()
            .toList();
    return new Delivery(
        notified,
        scoreNotifications(page -> page.rule() == rule && page.isPaging()),
        problems,
        duplicated);
  }

  /** The distinct values of a field in fault runs and history. */
  private <T> List<T> collect(int rule, Function<Observation, List<T>> field) {
    return outcomes.stream()
        .filter(each -> each.fault().isPresent() || each.trial().isEmpty())
        .flatMap(each -> field.apply(rules.get(rule).in(each)).stream())
        .distinct()
        .toList();
  }

  private List<Routine> baseline() {
    Map<List<String>, Routine> routines = new LinkedHashMap<>();
    for (TrialOutcome outcome : outcomes) {
      if (outcome.event().isPresent()) {
        TuningTrial.Event event = outcome.event().get();
        routines.merge(
            List.of(outcome.scenario(), event.label()),
            new Routine(outcome.scenario(), event.label(), event.perWeek(), 1),
            (one, next) -> new Routine(one.scenario(), one.event(), one.perWeek(), one.runs() + 1));
      }
    }
    return List.copyOf(routines.values());
  }

  private List<String> notes(Score overall) {
    Set<String> notes = new LinkedHashSet<>();
    for (TrialOutcome each : discarded) {
      notes.add(
          "%s: discarded a %s run because %s"
              .formatted(
                  each.scenario(), each.sourceAt(Long.MAX_VALUE), each.defect().orElseThrow()));
    }
    if (!isPartial
        && !simulated.isEmpty()
        && outcomes.stream().allMatch(each -> each.isIdle() || each.fault().isPresent())) {
      notes.add(
          "no routine events were run, so false positives are underestimated and no rule is tightened");
    }
    overall.detections().entrySet().stream()
        .filter(each -> each.getValue().total() == 0)
        .map(each -> each.getKey().label())
        .forEach(
            fault ->
                notes.add(
                    fault
                        + " was never injected: its command was refused, its step did not happen, or the run ended first"));
    return List.copyOf(notes);
  }

  private static List<String> historyNotes(
      History history, List<RuleTuning> results, Collection<Addition> additions) {
    Predicate<Score> isTested =
        score -> score.noise().stream().anyMatch(each -> each.event().equals(Noise.HISTORY));
    long tested = results.stream().filter(RuleTuning::isTestedOnHistory).count();
    Set<String> notes = new LinkedHashSet<>();
    notes.add(
        "history: %s, %s; %d of %d rules tested"
            .formatted(history.source(), history.range(), tested, results.size()));
    for (Addition each : additions) {
      if (!isTested.test(each.score())) {
        notes.add("the suggested rule " + each.rule().name() + " was not tested on history");
      }
    }
    return List.copyOf(notes);
  }

  private List<DetectionError> detectionErrors() {
    List<DetectionError> errors = new ArrayList<>();
    List<AlarmSource> sources = RuleRuns.alarmSources(rules);
    Map<TrialOutcome.Key, TrialOutcome> idle = TrialOutcome.idleRuns(outcomes);
    for (TrialOutcome outcome : outcomes) {
      TuningTrial trial = outcome.trial().orElse(null);
      if (trial == null) {
        continue;
      }
      if (outcome.fault().isEmpty()) {
        falsePositive(trial, outcome).ifPresent(errors::add);
      }
      for (FaultWindow each : Score.missed(outcome, idle.get(outcome.key()), sources)) {
        long untilMillis = each.detectableUntil(outcome.durationMillis());
        errors.add(new DetectionError(trial, each.startMillis(), untilMillis, List.of()));
      }
    }
    return errors;
  }

  private Optional<DetectionError> falsePositive(TuningTrial trial, TrialOutcome outcome) {
    List<RuleRuns> fired =
        rules.stream()
            .filter(each -> !each.alarms(outcome).isEmpty() && !each.rule().isHeartbeat())
            .toList();
    List<String> alarms = fired.stream().map(each -> names.get(each.index())).toList();
    long end = outcome.durationMillis();
    return fired.stream()
        .flatMap(each -> each.alarms(outcome).stream())
        .min(Comparator.comparingLong(Firing::fromMillis))
        .map(
            first ->
                new DetectionError(
                    trial, first.fromMillis(), Math.min(first.untilMillis(), end), alarms));
  }

  private static Map<NamedFault, String> fastestRules(Score overall, List<RuleTuning> rules) {
    Map<NamedFault, String> names = new TreeMap<>();
    for (NamedFault fault : overall.detections().keySet()) {
      Tuning.fastest(fault, rules).ifPresent(rule -> names.put(fault, rule));
    }
    return names;
  }

  private Map<String, Score> receivers() {
    Map<String, Score> scores = new TreeMap<>();
    for (TrialOutcome outcome : outcomes) {
      for (SentNotification each : outcome.results().get(RuleRuns.TUNED).pages()) {
        scores.computeIfAbsent(
            each.receiver(), name -> scoreNotifications(page -> page.receiver().equals(name)));
      }
    }
    return scores;
  }

  private Score scoreNotifications(Predicate<SentNotification> filter) {
    return judged.notifications(outcomes, filter);
  }
}
