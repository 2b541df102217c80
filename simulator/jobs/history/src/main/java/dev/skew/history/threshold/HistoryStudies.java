package dev.skew.history.threshold;

import dev.skew.history.backtest.Backtest;
import dev.skew.history.backtest.History;
import dev.skew.history.backtest.RecordedFirings;
import dev.skew.history.backtest.RoutedBacktest;
import dev.skew.history.backtest.RuleResult;
import dev.skew.history.episode.Marking;
import dev.skew.history.episode.Question;
import dev.skew.history.episode.Questions;
import dev.skew.history.episode.RuleMarks;
import dev.skew.history.overlay.Overlay;
import dev.skew.history.overlay.Overlays;
import dev.skew.history.overlay.RuleResponse;
import dev.skew.judge.evidence.Episode;
import dev.skew.judge.score.Scorecard;
import dev.skew.judge.score.Tally;
import dev.skew.judge.verdict.Behavior;
import dev.skew.judge.verdict.Judge;
import dev.skew.judge.verdict.Observation;
import dev.skew.judge.verdict.Verdict;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.pager.Reach;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.runs.job.JobObserver;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Studies versions of a rule set on one history. */
public record HistoryStudies(Adoption adoption, SearchPolicy policy, JobObserver observer) {
  /** Silence for less of the history says nothing about a rule. */
  private static final double MIN_TESTED_SHARE = 0.05;

  /** A version of the rules, and whether other settings are to be recommended for it. */
  private record Version(Marking marking, Peers peers, Overlays overlays, boolean advises) {}

  /** What the history alone says about a rule, by the episodes that were marked for it. */
  private record Finding(
      Verdict verdict, RuleMarks marks, Scorecard card, Optional<RuleHistory.SearchResult> search) {
    static Finding of(Verdict verdict, RuleContext context) {
      return new Finding(verdict, context.marks(), context.writtenCard(), Optional.empty());
    }
  }

  public HistoryStudy withAdvice(RoutedBacktest routed) {
    return studyAll(routed, /* advises= */ true);
  }

  /** Only the scores and verdicts. */
  public HistoryStudy withoutAdvice(RoutedBacktest routed) {
    return studyAll(routed, /* advises= */ false);
  }

  private HistoryStudy studyAll(RoutedBacktest listed, boolean advises) {
    Backtest backtest = listed.backtest();
    History history = backtest.history();
    Marking marking = new Marking(backtest, policy.answers(), policy.statedBudget().isPresent());
    IdentityHashMap<RuleResult, RuleMarks> marks = new IdentityHashMap<>(); // never iterated
    for (RuleResult each : backtest.results()) {
      observer.stopIfCanceled();
      marks.put(each, agreed(marking.of(each)));
    }
    RoutedBacktest routed =
        listed.judgedBy(each -> Objects.requireNonNull(marks.get(each)).scoredWith(List.of()));
    Periods periods = Periods.of(history.range(), policy.holdout());
    List<RuleContext> contexts =
        routed.ruleSet().alerts().stream()
            .map(rule -> backtest.of(rule).orElseThrow())
            .map(
                result ->
                    new RuleContext(
                        routed,
                        result,
                        Objects.requireNonNull(marks.get(result)),
                        periods,
                        policy,
                        observer))
            .toList();
    observer.onActivity("laying faults over the recorded traffic");
    Overlays overlays = Overlays.of(backtest, routed.ruleSet(), adoption, observer::stopIfCanceled);
    List<Overlay> tables = advises ? overlays.list() : List.of();
    Version version = new Version(marking, new Peers(contexts), overlays, advises);
    List<RuleHistory> rules = contexts.stream().map(each -> study(each, version)).toList();
    // An incident is missed, too, if the rules failed or had lost their data at the time.
    List<Episode> incidents =
        history.with(marking.incidents()).evidence().catchable(history.recordedTimes());
    return new HistoryStudy(
        routed,
        policy,
        periods,
        incidents,
        rules,
        tables,
        routed.together(incidents, Reach.FIRED).whole(),
        routed.together(incidents, Reach.NOTIFIED).whole(),
        routed.together(incidents, Reach.PAGED).whole());
  }

  private RuleMarks agreed(RuleMarks marks) {
    return policy.acceptsGuesses() ? marks.withGuessesAccepted() : marks;
  }

  private List<Question> questions(RuleContext context, Finding finding) {
    boolean mayNeedEdit =
        WrittenRule.ofNoise(finding.marks, finding.card.whole(), policy).isPresent();
    return new Questions(context.backtest(), context.result())
        .about(finding.marks, finding.card.falsePages(), mayNeedEdit);
  }

  private RuleHistory study(RuleContext context, Version version) {
    Optional<Finding> recorded = ofRecordedFirings(context, version.marking);
    Finding finding = withoutSearch(context, recorded).orElseGet(() -> search(context, version));
    Optional<RuleResponse> response = version.overlays.responseOf(context.rule());
    Verdict verdict =
        response
            .map(each -> Judge.withOverlay(finding.verdict, each.observation()))
            .orElse(finding.verdict);
    List<Question> questions = version.advises ? questions(context, finding) : List.of();
    Tally whole =
        (recorded.filter(finding::equals).isPresent() ? context.writtenCard() : finding.card)
            .whole();
    return new RuleHistory(
        context.result(),
        finding.marks,
        questions,
        verdict,
        whole,
        recorded.map(each -> each.card.whole()),
        response,
        finding.search);
  }

  /** The finding from what really fired, for a rule whose own series may be missing. */
  private Optional<Finding> ofRecordedFirings(RuleContext context, Marking marking) {
    List<Firing> firings = context.backtest().recorded(context.rule());
    if (firings.isEmpty()) {
      return Optional.empty();
    }
    RuleMarks marks = agreed(marking.ofRecorded(context.result(), firings));
    Scorecard card =
        Scoring.of(
                context.routed(),
                context.result(),
                marks,
                List.of(),
                context.history().recordedTimes())
            .score(firings);
    String reason =
        "ALERTS shows %s: %s; %s"
            .formatted(
                RecordedFirings.summary(firings),
                WrittenRule.summary(marks, card.whole()),
                String.join("; ", context.result().reasons()));
    return Optional.of(
        new Finding(
            byNoise(marks, card.whole(), context.policy(), reason), marks, card, Optional.empty()));
  }

  private Finding search(RuleContext context, Version version) {
    try {
      RuleValues values = RuleValues.of(context);
      if (values.hasOnlyNaN() && context.result().firings().isEmpty()) {
        return Finding.of(
            Judge.of(Behavior.LACKS_DATA.seen("its value is never a number")), context);
      }
      observer.onActivity("trying settings on the history: " + context.rule().name());
      RuleStudy study = new RuleStudy(context, values, version.peers);
      RuleHistory.SearchResult result =
          version.advises
              ? study.search(version.overlays)
              : RuleHistory.SearchResult.withoutAdvice(values.usual());
      return new Finding(study.verdict(), context.marks(), study.card(), Optional.of(result));
    } catch (TooManyValuesException e) {
      Tally tally = context.writtenCard().whole();
      String reason = WrittenRule.summary(context.marks(), tally) + "; " + e.getMessage();
      return Finding.of(byNoise(context.marks(), tally, policy, reason), context);
    }
  }

  /** Noise is certain even if nothing else about a rule could be tested. */
  private static Verdict byNoise(RuleMarks marks, Tally tally, SearchPolicy policy, String reason) {
    return Judge.of(
        WrittenRule.ofNoise(marks, tally, policy).orElse(Behavior.LACKS_DATA).seen(reason));
  }

  /** The finding on a rule for which no other setting needs to be tried. */
  private static Optional<Finding> withoutSearch(RuleContext context, Optional<Finding> recorded) {
    Optional<Observation> evident =
        Observation.ofHeartbeat(context.rule()).or(new DataDefects(context)::observation);
    if (evident.isPresent() || hasEnoughData(context)) {
      return evident.map(each -> Finding.of(Judge.of(each), context));
    }
    Observation lack = Behavior.LACKS_DATA.seen(String.join("; ", context.result().reasons()));
    return recorded.or(() -> Optional.of(Finding.of(Judge.of(lack), context)));
  }

  private static boolean hasEnoughData(RuleContext context) {
    RuleResult result = context.result();
    return !result.tested().isEmpty()
        && (!result.firings().isEmpty()
            || (double) result.tested().millis()
                >= MIN_TESTED_SHARE * (double) context.history().recordedTimes().millis());
  }
}
