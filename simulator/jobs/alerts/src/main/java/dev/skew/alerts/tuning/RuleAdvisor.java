package dev.skew.alerts.tuning;

import dev.skew.alerts.tuning.Tuning.Delivery;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.history.episode.Mark;
import dev.skew.history.episode.MarkedEpisode;
import dev.skew.history.threshold.RuleHistory;
import dev.skew.judge.score.Tally;
import dev.skew.judge.setting.Proposal;
import dev.skew.judge.verdict.Credit;
import dev.skew.judge.verdict.Verdict;
import dev.skew.map.response.SilenceDiagnosis;
import dev.skew.map.setting.JudgedRule;
import dev.skew.map.setting.SimulatedStudy;
import dev.skew.map.trial.Noise;
import dev.skew.map.trial.RuleRuns;
import dev.skew.map.trial.Score;
import dev.skew.map.trial.TrialOutcome;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.observe.lint.Gap;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.tune.rule.Candidates.RuleVariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Combines what the simulated runs and the history propose for one rule. */
final class RuleAdvisor {

  private static final String NOT_SIMULATED =
      "this setting was not simulated; tune the written rules to check it against faults";

  /** Each costs an evaluation of the history. */
  private static final int MAX_CHECKED = 6;

  private final JudgedRule rule;
  private final SimulatedStudy study;
  private final Optional<RuleHistory> history;
  private final Function<Rule.Alerting, List<MarkedEpisode>> lostBy;
  private final List<String> notes = new ArrayList<>();
  private Optional<String> whyNotLoosened = Optional.empty();

  private RuleAdvisor(JudgedRule rule, List<JudgedRule> peers, JudgedRules judged) {
    this.rule = rule;
    this.study = new SimulatedStudy(rule, peers);
    this.history = judged.history(rule.runs().index());
    this.lostBy =
        version ->
            history
                .map(each -> judged.study().orElseThrow().lostBy(each, version))
                .orElse(List.of());
  }

  /** One advisor for each alert. */
  static List<RuleAdvisor> of(JudgedRules judged) {
    List<JudgedRule> rules = judged.runs().stream().map(each -> simulated(judged, each)).toList();
    List<List<Integer>> peers = peersIn(judged);
    return IntStream.range(0, rules.size())
        .mapToObj(
            i ->
                new RuleAdvisor(
                    rules.get(i), peers.get(i).stream().map(rules::get).toList(), judged))
        .toList();
  }

  private static JudgedRule simulated(JudgedRules judged, RuleRuns runs) {
    int index = runs.index();
    Score score = runs.score();
    // Undecided episodes are no reason to loosen a rule.
    boolean hasRecordedNoise =
        score.baselineFalsePositives() > 0
            && judged.history(index).stream()
                .anyMatch(each -> !each.marks().with(Mark.NOISE).isEmpty());
    return new JudgedRule(
        runs,
        judged.facts().get(index),
        judged.shapes().get(index),
        judged.verdicts().get(index),
        score,
        hasRecordedNoise || hasSimulatedNoise(runs));
  }

  private static boolean hasSimulatedNoise(RuleRuns runs) {
    return runs.withoutHistory().score().baselineFalsePositives() > 0;
  }

  /** For each alert, the indexes of the others that count in every group that it counts in. */
  static List<List<Integer>> peersIn(JudgedRules judged) {
    Map<String, AdoptedAlert> examples = judged.examples();
    List<Integer> all = IntStream.range(0, judged.runs().size()).boxed().toList();
    List<Set<String>> groups = all.stream().map(each -> groupsOf(judged, each, examples)).toList();
    List<List<Integer>> peers = new ArrayList<>();
    for (int own : all) {
      peers.add(
          all.stream()
              .filter(other -> other != own)
              .filter(
                  other ->
                      judged.facts().get(other).group().isEmpty()
                          || groups.get(other).containsAll(groups.get(own)))
              .toList());
    }
    return peers;
  }

  private static Set<String> groupsOf(
      JudgedRules judged, int index, Map<String, AdoptedAlert> examples) {
    String own = judged.facts().get(index).group();
    Set<String> groups = new TreeSet<>(List.of(own));
    examples.forEach(
        (name, example) -> {
          if (!own.isEmpty() && judged.countsIn(index, example)) {
            groups.add(name);
          }
        });
    return groups;
  }

  JudgedRule rule() {
    return rule;
  }

  /**
   * Returns the acceptable changes, best first.
   *
   * @param discarded routine runs that gave no usable result
   */
  List<Proposal<Score>> options(List<TrialOutcome> discarded) {
    SimulatedStudy.Result simulated = study.search(discarded);
    if (history.isEmpty() || rule.facts().proof().isPresent()) {
      return take(simulated);
    }
    RuleHistory recorded = history.get();
    notes.addAll(recorded.notes());
    // Only a simulated setting is known to be silent both on the history and in routine events.
    boolean stopsSimulatedNoise =
        !simulated.proposals().isEmpty() && hasSimulatedNoise(rule.runs());
    if (!recorded.proposals().isEmpty() && !stopsSimulatedNoise) {
      return take(recorded, simulated.whyNotLoosened());
    }
    List<Proposal<Score>> proposals = take(simulated);
    if (proposals.isEmpty()) {
      whyNotLoosened = recorded.remedy().or(() -> whyNotLoosened);
    } else if (recorded.verdict().kind() == Verdict.Kind.MISSED && rule.isNoisy()) {
      leaveNoisy("it fires without a fault, but already misses failures on the history");
      return List.of();
    }
    return proposals;
  }

  private List<Proposal<Score>> take(SimulatedStudy.Result simulated) {
    notes.addAll(simulated.notes());
    simulated.whyNotLoosened().ifPresent(this::leaveNoisy);
    return simulated.proposals().stream()
        .limit(history.isEmpty() ? Long.MAX_VALUE : MAX_CHECKED)
        .filter(this::keepsEpisodes)
        .toList();
  }

  /**
   * Whether a change that the history did not suggest loses nothing on it. The firings of a rule
   * with a proven defect mean nothing unless they are known to be real.
   */
  private boolean keepsEpisodes(Proposal<Score> change) {
    boolean isDefective = rule.facts().proof().isPresent();
    List<MarkedEpisode> lost =
        lostBy.apply(change.rule()).stream()
            .filter(each -> each.mark().isWanted() || !isDefective)
            .toList();
    if (!lost.isEmpty() && whyNotLoosened.isEmpty()) {
      leaveNoisy(
          "%s with 'for: %s' would give up %s of the history"
              .formatted(
                  PromqlEngine.format(change.rule().expression()),
                  Durations.format(change.rule().forMillis()),
                  MarkedEpisode.count(lost)));
    }
    return lost.isEmpty();
  }

  /** Takes what the simulation has against a looser rule, which a change must not hide. */
  private List<Proposal<Score>> take(RuleHistory recorded, Optional<String> objection) {
    boolean isSimulated = rule.verdict().credit() == Credit.FULL;
    return recorded.proposals().stream()
        .map(each -> each.map(RuleAdvisor::score))
        .map(each -> isSimulated ? each.withCaveat(NOT_SIMULATED) : each)
        .map(
            each ->
                isSimulated && objection.isPresent()
                    ? each.withCaveat("in the simulation, " + objection.get())
                    : each)
        .toList();
  }

  /** The JSON field {@code advice} states every result as a score. */
  private static Score score(Tally tally) {
    Noise noise = new Noise("", Noise.HISTORY, tally.falsePages(), 1, tally.weeks());
    return new Score(
        Map.of(),
        tally.caught(),
        tally.falsePages(),
        tally.falsePages(),
        List.of(noise),
        /* isAlwaysFiring= */ false,
        List.of());
  }

  private void leaveNoisy(String reason) {
    String note = "not loosened: " + reason;
    notes.add(note);
    whyNotLoosened = Optional.of(note);
  }

  /** A Grafana rule is a graph of queries, in which only thresholds can be written. */
  Optional<Proposal<Score>> writable(Proposal<Score> repair) {
    if (!RuleDocument.isGrafanaRule(rule.runs().rule())) {
      return Optional.of(repair).filter(this::keepsEpisodes);
    }

    whyNotLoosened =
        Optional.of(
            "change it by hand to the equivalent of %s with 'for: %s' (%s)"
                .formatted(
                    PromqlEngine.format(repair.rule().expression()),
                    Durations.format(repair.rule().forMillis()),
                    String.join("; ", repair.caveats())));
    return Optional.empty();
  }

  void note(String text) {
    notes.add(text);
  }

  /** The result for this rule, with the option that was chosen. */
  RuleTuning result(String name, Optional<Proposal<Score>> advice, Delivery delivery) {
    Optional<RuleVariant> simulated =
        advice
            .filter(best -> history.flatMap(each -> each.proposalOf(best.rule())).isEmpty())
            .map(Proposal::variant);
    if (simulated.filter(study::lacksMargin).isPresent()) {
      notes.add("the recommended setting has little margin: a slightly larger event would fire it");
    }
    RuleRuns runs = rule.runs();
    boolean isSilent =
        (rule.score().isSilent() && runs.credit() != Credit.NONE) || !runs.isSimulated();
    return new RuleTuning(
        name,
        runs.rule(),
        rule.facts(),
        rule.verdict(),
        rule.score(),
        isSilent ? Optional.of(SilenceDiagnosis.of(runs)) : Optional.empty(),
        study.sweep(simulated),
        advice,
        study.bounds(),
        List.copyOf(notes),
        whyNotLoosened,
        delivery,
        runs.gaps().stream().map(Gap::message).toList(),
        history);
  }
}
