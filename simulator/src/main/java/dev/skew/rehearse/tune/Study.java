package dev.skew.rehearse.tune;

import dev.skew.observe.pager.Undelivered;
import dev.skew.rehearse.backtest.History;
import dev.skew.rehearse.tune.Outcome.Presence;
import dev.skew.rehearse.tune.Outcome.Woken;
import dev.skew.rehearse.tune.Score.Voice;
import dev.skew.rehearse.tune.Tuning.Addition;
import dev.skew.rehearse.tune.Tuning.Advice;
import dev.skew.rehearse.tune.Tuning.Comparison;
import dev.skew.rehearse.tune.Tuning.Delivery;
import dev.skew.rehearse.tune.Tuning.Mistake;
import dev.skew.rehearse.tune.Tuning.OfRule;
import dev.skew.rehearse.tune.Tuning.Routine;
import dev.skew.rehearse.tune.Tuning.Seeds;
import java.util.ArrayList;
import java.util.Collection;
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
final class Study {

  /** The index of the rules under test in {@link Outcome#heard}. */
  static final int TUNED = 0;

  static final int BUILT_IN = 1;
  private static final int OLD = 2;

  private final List<RuleEvaluator> books;
  private final RuleBook book;
  private final List<String> names;
  private final List<Outcome> simulated;
  private final List<Outcome> outcomes;
  private final List<Outcome> discarded;
  private final List<RuleRuns> rules;

  /** Takes the rules under test, the built-in rules and, optionally, rules to compare with. */
  Study(List<RuleEvaluator> books, List<Outcome> all) {
    this.books = books;
    this.book = books.get(TUNED).book();
    this.names = book.names();
    this.simulated = all.stream().filter(each -> each.trial().isPresent()).toList();
    this.outcomes = all.stream().filter(each -> each.defect().isEmpty()).toList();
    this.discarded = all.stream().filter(each -> each.defect().isPresent()).toList();
    this.rules = rules(TUNED);
  }

  private List<RuleRuns> rules(int index) {
    return RuleRuns.of(books.get(index), index, outcomes);
  }

  Tuning tuning(String scenario, Seeds seeds, Optional<History> history) {
    Score whole = Score.of(outcomes, RuleRuns.voices(rules));
    List<OfRule> results = results();
    Map<NamedFault, Addition> additions =
        new Shipped(books.get(BUILT_IN).book(), rules(BUILT_IN), book)
            .additionsFor(Tuning.undetected(whole, results));
    List<String> notes = new ArrayList<>(notes(whole));
    history.ifPresent(each -> notes.addAll(historyNotes(each, results, additions.values())));
    return new Tuning(
        scenario,
        seeds,
        simulated.size(),
        (int) outcomes.stream().filter(each -> !each.isWhole()).count(),
        simulated.stream().mapToLong(Outcome::lastedMillis).sum(),
        whole,
        firstBy(results),
        results,
        additions,
        told(page -> true),
        receivers(),
        comparison(whole),
        mistakes(),
        told(Woken::isPaging),
        baseline(),
        List.copyOf(notes));
  }

  private Optional<Comparison> comparison(Score whole) {
    if (books.size() <= OLD) {
      return Optional.empty();
    }
    Score old = Score.of(outcomes, RuleRuns.voices(rules(OLD)));
    return Optional.of(new Comparison(old, whole.longerBlindThan(old)));
  }

  private List<OfRule> results() {
    List<RuleAdvisor> advisors = rules.stream().map(RuleAdvisor::new).toList();
    List<List<Advice>> options =
        advisors.stream().map(each -> each.options(advisors, discarded)).toList();
    List<Optional<Advice>> chosen = Tiers.choose(book.alerts(), options);
    List<OfRule> results = new ArrayList<>();
    for (int i = 0; i < rules.size(); i++) {
      RuleAdvisor advisor = advisors.get(i);
      if (chosen.get(i).isEmpty() && !options.get(i).isEmpty()) {
        advisor.note(
            "not changed: a better setting would merge or swap severity tiers with " + tiersOf(i));
      }
      collect(i, Observation::notes).forEach(advisor::note);
      results.add(advisor.result(names.get(i), chosen.get(i), delivery(i, advisor)));
    }
    return results;
  }

  private String tiersOf(int rule) {
    return IntStream.range(0, names.size())
        .filter(i -> i != rule && Tiers.areTiers(book.alerts().get(i), book.alerts().get(rule)))
        .mapToObj(names::get)
        .collect(Collectors.joining(", "));
  }

  private Delivery delivery(int rule, RuleAdvisor advisor) {
    Score told = told(page -> page.rule() == rule);
    Score fired = rules.get(rule).score();
    boolean isLost =
        fired.found().keySet().stream().anyMatch(each -> told.times(each) < fired.times(each));
    List<Undelivered> problems = isLost ? collect(rule, Observation::deliveryProblems) : List.of();
    if (isLost && problems.isEmpty()) {
      advisor.note(
          "in some runs, the alert, the fault or the run ended before a notification was sent");
    }
    return new Delivery(told, told(page -> page.rule() == rule && page.isPaging()), problems);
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
    for (Outcome outcome : outcomes) {
      outcome
          .event()
          .ifPresent(
              event ->
                  routines.merge(
                      List.of(outcome.scenario(), event.label()),
                      new Routine(outcome.scenario(), event.label(), event.perWeek(), 1),
                      (one, other) ->
                          new Routine(one.scenario(), one.event(), one.perWeek(), one.runs() + 1)));
    }
    return List.copyOf(routines.values());
  }

  private List<String> notes(Score whole) {
    Set<String> notes = new LinkedHashSet<>();
    for (Outcome each : discarded) {
      notes.add(
          "%s: discarded a %s run because %s"
              .formatted(
                  each.scenario(), each.sourceAt(Long.MAX_VALUE), each.defect().orElseThrow()));
    }
    if (!simulated.isEmpty()
        && outcomes.stream().allMatch(each -> each.isIdle() || each.fault().isPresent())) {
      notes.add(
          "no routine events were run, so false positives are underestimated and no rule is tightened");
    }
    whole
        .found()
        .forEach(
            (fault, found) -> {
              if (found.of() == 0) {
                notes.add(
                    fault.label()
                        + " was never injected: its command was refused, or the run ended first");
              }
            });
    return List.copyOf(notes);
  }

  private static List<String> historyNotes(
      History history, List<OfRule> results, Collection<Addition> additions) {
    Predicate<Score> isTested =
        score -> score.noise().stream().anyMatch(each -> each.event().equals(Noise.HISTORY));
    long tested = results.stream().map(OfRule::score).filter(isTested).count();
    return Stream.concat(
            Stream.of(
                "history: %s, %s; %d of %d rules tested"
                    .formatted(history.source(), history.range(), tested, results.size())),
            additions.stream()
                .filter(each -> !isTested.test(each.score()))
                .map(
                    each ->
                        "the suggested rule " + each.rule().name() + " was not tested on history"))
        .distinct()
        .toList();
  }

  private List<Mistake> mistakes() {
    List<Mistake> mistakes = new ArrayList<>();
    List<Voice> voices = RuleRuns.voices(rules);
    Map<Outcome.Key, Outcome> idle = Outcome.idleRuns(outcomes);
    for (Outcome outcome : outcomes) {
      Trial trial = outcome.trial().orElse(null);
      if (trial == null) {
        continue;
      }
      if (outcome.fault().isEmpty()) {
        falsePositive(trial, outcome).ifPresent(mistakes::add);
      }
      for (Presence each : Score.missed(outcome, idle.get(outcome.key()), voices)) {
        mistakes.add(
            new Mistake(
                trial, each.beganMillis(), each.seenUntil(outcome.lastedMillis()), List.of()));
      }
    }
    return mistakes;
  }

  private Optional<Mistake> falsePositive(Trial trial, Outcome outcome) {
    List<RuleRuns> fired =
        rules.stream()
            .filter(
                each -> !each.alarms(outcome).isEmpty() && !Expressions.isHeartbeat(each.rule()))
            .toList();
    return fired.stream()
        .flatMap(each -> each.alarms(outcome).stream())
        .min(Comparator.comparingLong(Alarm::fromMillis))
        .map(
            first ->
                new Mistake(
                    trial,
                    first.fromMillis(),
                    Math.min(first.untilMillis(), outcome.lastedMillis()),
                    fired.stream().map(each -> names.get(each.index())).toList()));
  }

  private static Map<NamedFault, String> firstBy(List<OfRule> rules) {
    Map<NamedFault, String> names = new TreeMap<>();
    Map<NamedFault, Double> least = new TreeMap<>();
    for (OfRule rule : rules) {
      rule.score()
          .found()
          .forEach(
              (fault, found) -> {
                double blind = found.meanBlindSeconds();
                if (found.times() > 0 && blind < least.getOrDefault(fault, Double.MAX_VALUE)) {
                  least.put(fault, blind);
                  names.put(fault, rule.name());
                }
              });
    }
    return names;
  }

  private Map<String, Score> receivers() {
    Map<String, Score> scores = new TreeMap<>();
    for (Outcome outcome : outcomes) {
      for (Woken each : outcome.heard().get(TUNED).pages()) {
        scores.computeIfAbsent(each.receiver(), name -> told(page -> page.receiver().equals(name)));
      }
    }
    return scores;
  }

  private Score told(Predicate<Woken> filter) {
    return Score.of(outcomes, List.of(new NotificationVoice(rules, filter)));
  }
}
