package dev.skew.alerts.threshold;

import dev.skew.alerts.backtest.Firing;
import dev.skew.alerts.backtest.ListedIncident;
import dev.skew.alerts.backtest.RuleResult;
import dev.skew.alerts.backtest.TimeRange;
import dev.skew.alerts.backtest.TimeRanges;
import dev.skew.alerts.overlay.Overlays;
import dev.skew.alerts.overlay.RuleResponse;
import dev.skew.alerts.trial.RuleRuns;
import dev.skew.alerts.verdict.Verdict;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Series;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.Threshold;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges one rule that has data in the history, and looks for a better setting. */
final class RuleStudy {

  /** A rule that fires for more of the time cannot tell anyone of an incident. */
  private static final double ALWAYS_SHARE = 0.9;

  private final RuleContext context;
  private final Peers peers;
  private final Overlays overlays;
  private final Ladders ladders;
  private final Trial current;
  private final Tally tally;
  private final List<String> patterns = new ArrayList<>();
  private final List<Sweep> sweeps = new ArrayList<>();
  private final SettingSearch search;
  private final RuleOptions options;

  /** The best setting that catches incidents, if it is better than the current one. */
  private final Optional<SettingSearch.Choice> better;

  RuleStudy(RuleContext context, Ladders ladders, Peers peers, Overlays overlays) {
    this.context = context;
    this.peers = peers;
    this.overlays = overlays;
    this.ladders = ladders;
    RuleResult result = context.result();
    Scoring scoring =
        context.scoring(
            context.exposure(),
            Stream.concat(watchedSeries().stream(), result.firings().stream().map(Firing::labels)));
    sweeps.add(new Sweep(context, ladders.asWritten(), scoring));
    this.current =
        new Trial(sweeps.get(0).current(), result, scoring.score(result.rule(), result.firings()));
    this.tally = current.card().whole();
    sweepOtherForms(scoring);
    this.search = new SettingSearch(context, sweeps, current);
    this.options = new RuleOptions(context, ladders.threshold(), current);
    this.better = search.byIncidents();
  }

  private void sweepOtherForms(Scoring scoring) {
    NoisePatterns noise = new NoisePatterns(context.result(), scoring);
    Optional<NoisePatterns.NoisyValue> noisyValue = noise.label(watchedSeries());
    noisyValue.map(NoisePatterns.NoisyValue::text).ifPresent(patterns::add);
    noise.timeOfDay().ifPresent(patterns::add);
    if (RuleDocument.isGrafanaRule(context.rule())) {
      return; // only its threshold can be written
    }
    noisyValue
        .filter(noise::persists)
        .ifPresent(
            each ->
                sweeps.add(
                    new Sweep(context, ladders.of(Form.excluding(each.matcher())), scoring)));
    boolean isSolved =
        new Preference(context.rule(), context.periods().whole())
            .flawlessIn(sweeps.get(0))
            .findAny()
            .isPresent();
    // Two tiers that compared with one baseline would fire together.
    if (tally.incidents() > 0 && !isSolved && !peers.haveTierOf(context.rule())) {
      ladders
          .baselines()
          .forEach(
              each ->
                  sweeps.add(new Sweep(context, ladders.of(Form.comparingWith(each)), scoring)));
    }
  }

  /** A test for a state returns only the series that are in that state, so its input is read. */
  private Set<Labels> watchedSeries() {
    if (ladders.threshold().isPresent()) {
      return ladders.series();
    }
    TimeRange range = context.history().range();
    return ExpressionTraits.selectors(context.rule().expression())
        .limit(1)
        .flatMap(
            each ->
                context
                    .history()
                    .series()
                    .select(each.allMatchers(), range.fromMillis(), range.toMillis())
                    .stream())
        .map(Series::labels)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  Tally tally() {
    return tally;
  }

  Verdict verdict() {
    RuleResult result = context.result();
    double firingShare =
        (double)
                new TimeRanges(result.falsePositives().stream().map(Firing::range).toList())
                    .intersect(context.exposure())
                    .millis()
            / Math.max(1, context.exposure().millis());
    String summary =
        Stream.concat(Stream.of(tally.text()), patterns.stream()).collect(Collectors.joining("; "));
    if (result.failure().isPresent()) {
      return verdict(
          Verdict.Kind.FAILS_TO_EVALUATE,
          "at times: " + result.failure().get() + "; otherwise " + summary);
    }
    if (firingShare > ALWAYS_SHARE) {
      return verdict(
          Verdict.Kind.ALWAYS_FIRES,
          "it fires for %.0f %% of the history; %s".formatted(100 * firingShare, summary));
    }
    if (search.isNoisy()) {
      return verdict(Verdict.Kind.NOISY, summary);
    }
    if (!unnoticed().isEmpty()) {
      return verdict(Verdict.Kind.MISSED, summary + "; " + movementIn(unnoticed()));
    }
    if (tally.caught() > 0) {
      return verdict(Verdict.Kind.DETECTS, summary);
    }
    String why =
        tally.incidents() == 0
            ? "no listed incident concerns it while it has data"
            : "its value does not stand out in them";
    return verdict(
        Verdict.Kind.NOT_REACHED,
        summary
            + "; "
            + (gained().isEmpty() ? why : movementIn(gained()) + ", which other rules catch"));
  }

  private Verdict verdict(Verdict.Kind kind, String reason) {
    List<Verdict.Detected> detected =
        tally.catches().stream()
            .map(each -> new Verdict.Detected(each.incident().description(), each.seconds()))
            .toList();
    return new Verdict(
        kind,
        reason,
        detected,
        unnoticed().stream().map(ListedIncident::description).toList(),
        RuleRuns.Credit.NOISE_ONLY,
        false);
  }

  /** The incidents that only a better setting catches. */
  private List<ListedIncident> gained() {
    return better.map(each -> each.trial().card().whole().caughtBeyond(tally)).orElse(List.of());
  }

  /** A rule is not stretched to cover incidents that other rules catch. */
  private List<ListedIncident> unnoticed() {
    return gained().stream().filter(each -> !peers.cover(each, context.rule())).toList();
  }

  private String movementIn(List<ListedIncident> missed) {
    String where =
        missed.size() == 1 ? missed.get(0).description() : missed.size() + " missed incidents";
    Optional<Baseline> baseline = better.orElseThrow().trial().setting().form().baseline();
    if (baseline.isPresent()) {
      return "the value stood out from %s in %s".formatted(baseline.get().description(), where);
    }
    if (ladders.threshold().isEmpty()) {
      return "its condition was true for less than its 'for' in " + where;
    }
    Threshold threshold = ladders.threshold().get();
    ValueProfile profile = better.get().trial().setting().sweep().ladder().profile();
    double reached =
        missed.stream()
            .mapToDouble(each -> profile.extremeIn(each.range(), threshold.isUpper()))
            .reduce(Double.NaN, threshold::better);
    return "the value %s from about %s to %s in %s"
        .formatted(
            threshold.isUpper() ? "rose" : "fell",
            RoundNumbers.text(profile.usual(), 3),
            RoundNumbers.text(reached, 3),
            where);
  }

  RuleHistory.SearchResult result() {
    Optional<SettingSearch.Choice> choice =
        better.filter(each -> search.isNoisy() || !unnoticed().isEmpty()).or(this::withoutIncident);
    List<Proposal> proposals = choice.map(this::proposals).orElse(List.of());
    return new RuleHistory.SearchResult(
        ladders.threshold().isPresent() ? ladders.asWritten().profile().usual() : Double.NaN,
        tradeOff(choice, proposals),
        proposals,
        notes(),
        ProbableIncident.like(better.map(SettingSearch.Choice::trial).orElse(current).setting()),
        new Charts(
                context,
                ladders.threshold(),
                current.setting(),
                choice.map(each -> each.trial().setting()))
            .all(),
        new Moments(context, current, overlays).all());
  }

  /**
   * Silence alone is no evidence for a setting. It takes the user's word, or a fault that fires it.
   */
  private Optional<SettingSearch.Choice> withoutIncident() {
    boolean isStated = context.policy().statedBudget().isPresent();
    if (!search.isNoisy() || (!isStated && overlays.responseOf(context.rule()).isEmpty())) {
      return Optional.empty();
    }
    return search
        .byBudget()
        .filter(
            choice ->
                isStated
                    || responseOf(choice.trial())
                        .filter(each -> each.reach() == RuleResponse.Reach.ALWAYS)
                        .isPresent());
  }

  private Optional<RuleResponse> responseOf(Trial trial) {
    return overlays.responseOf(context.rule(), trial.rule());
  }

  private List<Proposal> proposals(SettingSearch.Choice choice) {
    List<Trial> trials = new ArrayList<>(List.of(choice.trial()));
    if (peers.haveTierOf(context.rule())) {
      trials.addAll(search.neighborsOf(choice));
    }
    return trials.stream().map(each -> proposal(each, choice)).toList();
  }

  private Proposal proposal(Trial trial, SettingSearch.Choice choice) {
    List<String> caveats = new Caveats(context, current).of(trial);
    if (better.isEmpty()) {
      caveats.add("it keeps the budget, but no incident shows that it still fires when it should");
    }
    responseOf(trial).map(RuleResponse::reason).ifPresent(caveats::add);
    choice
        .rejected()
        .map(options::of)
        .ifPresent(
            each ->
                caveats.add(
                    "the choice of the earlier period, %s for %s, fell short in the later one: %s"
                        .formatted(
                            each.label(),
                            Durations.format(each.rule().forMillis()),
                            each.later().orElseThrow().text())));
    return new Proposal(
        options.of(trial),
        choice.isHeldOut(),
        List.copyOf(caveats),
        new Moments(context, trial, overlays).all());
  }

  private List<RuleOption> tradeOff(
      Optional<SettingSearch.Choice> choice, List<Proposal> proposals) {
    List<RuleOption> shown = new ArrayList<>(List.of(options.of(current)));
    proposals.forEach(each -> shown.add(each.option()));
    List<Sweep.Setting> others = new ArrayList<>();
    choice.flatMap(SettingSearch.Choice::rejected).ifPresent(others::add);
    if (better.isPresent() || (search.isNoisy() && tally.caught() > 0)) {
      others.addAll(options.front());
    }
    // An alternative is worth a row if none of the others is as good.
    others.stream()
        .map(options::of)
        .forEach(
            each -> {
              if (shown.stream()
                  .noneMatch(
                      other ->
                          other.whole().caught() >= each.whole().caught()
                              && other.whole().falsePages() <= each.whole().falsePages())) {
                shown.add(each);
              }
            });
    if (better.isEmpty() && search.isNoisy()) {
      options.quieter().stream()
          .filter(each -> shown.stream().noneMatch(other -> other.isSettingOf(each.rule())))
          .map(options::of)
          .toList()
          .forEach(shown::add);
    }
    return shown;
  }

  private List<String> notes() {
    List<String> notes = new ArrayList<>();
    new Caveats(context, current).levelShift().ifPresent(notes::add);
    long step = ladders.asWritten().values().stepMillis();
    if (step > RecordedValues.finestStepMillis(context.result().group())) {
      notes.add(
          "to fit in memory, other settings were compared at steps of " + Durations.format(step));
    }
    return notes;
  }
}
