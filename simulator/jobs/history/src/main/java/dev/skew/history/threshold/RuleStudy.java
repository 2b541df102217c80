package dev.skew.history.threshold;

import dev.skew.history.episode.MarkedEpisode;
import dev.skew.history.overlay.Overlays;
import dev.skew.history.overlay.RuleResponse;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.score.Scorecard;
import dev.skew.judge.score.Tally;
import dev.skew.judge.setting.Decision;
import dev.skew.judge.setting.Goal;
import dev.skew.judge.setting.Proposal;
import dev.skew.judge.setting.SettingSearch;
import dev.skew.judge.verdict.Judge;
import dev.skew.judge.verdict.Verdict;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.time.TimeRange;
import dev.skew.rehearse.tune.rule.Candidates.RuleVariant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Judges one rule that has data in the history, and searches for a better setting. */
final class RuleStudy {

  private final RuleContext context;
  private final RuleValues values;
  private final Peers peers;
  private final MissedIncidents misses;
  private final Trials trials;
  private final WrittenRule written;

  RuleStudy(RuleContext context, RuleValues values, Peers peers) {
    this.context = context;
    this.values = values;
    this.peers = peers;
    this.misses = new MissedIncidents(context, values, peers);
    Scoring scoring = misses.scoring();
    this.trials = new Trials(context, scoring);
    this.written = new WrittenRule(context, peers, card().whole(), scoring.expected(), misses);
  }

  Scorecard card() {
    return trials.current().card();
  }

  Verdict verdict() {
    return Judge.of(written.observations());
  }

  RuleHistory.SearchResult search(Overlays overlays) {
    Rule.Alerting rule = context.rule();
    NoiseEdits edits = new NoiseEdits(context, values, values.scale(peers.nextTierOf(rule)));
    RecordedSettings settings =
        new RecordedSettings(
            context, edits, misses.tightening(), trials, overlays, peers.haveTierOf(rule));
    List<Trial> proposed = new ArrayList<>();
    List<Proposal<Tally>> proposals = new ArrayList<>();
    if (settings.isNoisy() || written.needsTightening()) {
      Decision<RecordedSettings.Change> decision = SettingSearch.run(settings);
      decision.accepted().forEach(each -> proposed.add(each.trial()));
      proposed.forEach(
          each -> proposals.add(proposal(each, decision, new Caveats(context, edits), overlays)));
    }
    // The charts come last, so that they show the results that were measured for the table.
    List<RuleOption> table = new RuleOptions(context, edits, trials).table(proposed);
    return new RuleHistory.SearchResult(
        values.usual(),
        table,
        proposals,
        notes(proposed, edits),
        additionalRule(proposed),
        illustrations(proposed, overlays));
  }

  private Proposal<Tally> proposal(
      Trial trial, Decision<?> decision, Caveats costs, Overlays overlays) {
    if (!trial.lost().isEmpty()) {
      throw new IllegalStateException(
          "an edit of %s gives up %s"
              .formatted(context.rule().name(), MarkedEpisode.count(trial.lost())));
    }
    List<String> caveats =
        new ArrayList<>(
            decision.goal() == Goal.TIGHTEN ? costs.ofTighter(trial) : costs.ofLooser(trial));
    overlays.lossesOf(context.rule(), trial.rule()).ifPresent(caveats::add);
    overlays
        .responseOf(context.rule(), trial.rule())
        .map(RuleResponse::reason)
        .ifPresent(caveats::add);
    TimeRange period =
        decision.isHeldOut() ? context.periods().later().orElseThrow() : context.periods().whole();
    return new Proposal<>(
        new RuleVariant(trial.rule(), 1),
        trials.current().card().in(period),
        trial.card().in(period),
        decision.isHeldOut(),
        List.of(),
        List.copyOf(caveats));
  }

  /** A rule that stays noisy tells nobody of the incidents that it fires in. */
  private Optional<AdditionalRule> additionalRule(List<Trial> proposed) {
    if (peers.haveTierOf(context.rule())) {
      return Optional.empty(); // two tiers that compared with one level would fire together
    }
    Tally best = (proposed.isEmpty() ? trials.current() : proposed.get(0)).card().whole();
    // Presumed noise may yet be confirmed, and then removed by an edit.
    boolean isQuiet =
        best.isWithin(context.policy().pagesPerWeek())
            || !context.marks().presumedNoise().isEmpty();
    Predicate<Episode> isCovered =
        each -> (isQuiet && best.hasCaught(each)) || peers.cover(each, context.rule());
    return misses
        .unguardedRuleFor(isCovered.negate())
        .or(() -> new AdditionalRules(context, values).beyond(isCovered));
  }

  private List<RuleHistory.Illustration> illustrations(List<Trial> proposed, Overlays overlays) {
    Charts charts = new Charts(context, values, trials);
    List<RuleHistory.Illustration> all = new ArrayList<>();
    for (Trial each : Stream.concat(Stream.of(trials.current()), proposed.stream()).toList()) {
      Optional<Trial> recommended = Optional.of(each).filter(proposed::contains);
      all.add(
          new RuleHistory.Illustration(
              each.rule(),
              charts.marking(recommended),
              new Moments(context, each, charts.settingOf(each), overlays).all()));
    }
    return all;
  }

  private List<String> notes(List<Trial> proposed, NoiseEdits edits) {
    List<String> notes = new ArrayList<>();
    if (proposed.isEmpty()) {
      edits.withheld().ifPresent(each -> notes.add(new Caveats(context, edits).ofWithheld(each)));
    }
    if (proposed.stream().anyMatch(each -> each.edit().limit().isPresent())) {
      values.profile().levelShift(context::valueText).ifPresent(notes::add);
    }
    long step = values.recorded().stepMillis();
    if (step > RecordedValues.finestStepMillis(context.result().group())) {
      notes.add(
          "to fit in memory, the settings of its chart were compared at steps of "
              + Durations.format(step));
    }
    return notes;
  }
}
