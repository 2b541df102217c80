package dev.skew.audit.live;

import dev.skew.audit.finding.Level;
import dev.skew.audit.trace.Presence;
import dev.skew.audit.trace.Reliance;
import dev.skew.audit.trace.SeriesLookup;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Combines the series of a running server with what the files say about them. */
public final class LiveSeries implements SeriesLookup {

  private static final Fact WILL_NOT_APPEAR =
      Origin.ASSUMED.says("the missing series do not appear just when something fails");

  private final ServerQueries queries;
  private final Origin origin;
  private final StoredSeries stored;
  private final ScrapeVersions scrapes;
  private final Set<String> routedLabels;
  private final Map<VectorSelector, Absence> awaited = new HashMap<>(); // never iterated

  LiveSeries(
      ServerQueries queries,
      RunningPrometheus state,
      ScrapeVersions scrapes,
      Set<String> routedLabels) {
    this.queries = queries;
    this.origin = state.server().origin();
    this.stored = new StoredSeries(queries, state);
    this.scrapes = scrapes;
    this.routedLabels = routedLabels;
  }

  /** Why a selector that was looked up has no series, if they may well appear later. */
  public Optional<Absence> awaited(VectorSelector selector) {
    return Optional.ofNullable(awaited.get(selector));
  }

  @Override
  public Presence find(VectorSelector selector) {
    return combine(selector, scrapes.find(selector), scrapes.changeOf(selector));
  }

  @Override
  public Presence findUnrecorded(VectorSelector selector, Presence fromRules) {
    return combine(selector, fromRules, ScrapeVersions.Change.NONE);
  }

  /** Stored series refute a suspicion. They can be older than an error in the rules. */
  @Override
  public Presence findRecorded(VectorSelector selector, Presence fromRules) {
    boolean isProven =
        fromRules.answer() == Answer.NO && fromRules.conclusion().assumptions().isEmpty();
    if (isProven || !canAskFor(selector)) {
      return fromRules;
    }
    String text = ServerQueries.selector(selector.metric(), selector.matchers());
    boolean blamesRules =
        fromRules.gap().filter(gap -> gap.cause() == Presence.Cause.NOT_RECORDED).isPresent();
    return switch (stored.has(selector.metric(), selector.matchers())) {
      case YES ->
          Presence.of(Conclusion.yes(origin.says("has " + text))).relyingOn(fromRules.reliance());
      case NO -> blamesRules ? confirmed(fromRules, text) : fromRules;
      case UNKNOWN -> fromRules;
    };
  }

  private Presence combine(VectorSelector selector, Presence stated, ScrapeVersions.Change change) {
    if (!canAskFor(selector)) {
      return stated;
    }
    String text = ServerQueries.selector(selector.metric(), selector.matchers());
    Answer isStored = stored.has(selector.metric(), selector.matchers());
    if (isStored == Answer.YES && change != ScrapeVersions.Change.REMOVED) {
      return Presence.of(Conclusion.yes(origin.says("has " + text))).relyingOn(stated.reliance());
    }
    if (change == ScrapeVersions.Change.REMOVED || stated.answer() == Answer.NO) {
      return stated;
    }
    Optional<Absence> absence = isStored == Answer.NO ? stored.explain(selector) : Optional.empty();
    if (absence.isEmpty()) {
      return stated.answer() == Answer.YES || stated.gap().isPresent()
          ? stated
          : Presence.of(
                  Conclusion.unknown(
                      Doubt.UNANSWERED_QUERY, origin.says("gave no answer for " + text)))
              .relyingOn(stated.reliance());
    }
    if (stated.gap().isPresent()
        && change != ScrapeVersions.Change.ADDED
        && (absence.get().isDefect()
            || stated.gap().get().cause() == Presence.Cause.DROPPED_METRIC)) {
      return confirmed(stated, text);
    }
    Absence weighed =
        change == ScrapeVersions.Change.ADDED
            ? absence.get().excusedBy(origin.says("does not run the scrape job of the files yet"))
            : absence.get();
    if (!weighed.isDefect()) {
      awaited.put(selector, weighed);
    }
    return presence(weighed, stated).relyingOn(stated.reliance());
  }

  /**
   * The configuration gives the cause, and the server shows that no other source makes up for it.
   */
  private Presence confirmed(Presence suspected, String selector) {
    Presence.Gap gap = suspected.gap().orElseThrow();
    Conclusion conclusion =
        Conclusion.no(origin.says("has no " + selector)).because(suspected.conclusion().evidence());
    return new Presence(
        conclusion,
        suspected.reliance(),
        Optional.of(new Presence.Gap(gap.cause(), Level.WARNING, gap.reason(), gap.fix())));
  }

  private static Presence presence(Absence absence, Presence stated) {
    Presence.Gap gap = absence.gap();
    Presence expected = Presence.of(Conclusion.yes(WILL_APPEAR).because(absence.evidence()));
    return switch (absence.outlook()) {
      case EXPECTED -> expected;
      case OPEN ->
          stated.answer() == Answer.YES
              ? expected
              : Presence.of(Conclusion.unknown(Doubt.NO_SERIES_YET).because(absence.evidence()));
      case DOUBTFUL -> Presence.missing(gap, absence.evidence());
      case NEVER ->
          new Presence(
              Conclusion.no().because(absence.evidence()).because(List.of(WILL_NOT_APPEAR)),
              Reliance.NONE,
              Optional.of(gap));
    };
  }

  /** Series that do not exist yet will have the labels of their siblings from the same targets. */
  @Override
  public List<PartialLabels> labelsOf(VectorSelector selector) {
    List<PartialLabels> stated = scrapes.labelsOf(selector);
    if (routedLabels.isEmpty() || !canAskFor(selector)) {
      return stated;
    }
    List<LabelMatcher> matchers =
        stored.has(selector.metric(), selector.matchers()) == Answer.YES
            ? selector.matchers()
            : StoredSeries.onTarget(selector);
    List<Labels> real =
        queries
            .combinations(routedLabels, ServerQueries.selector(selector.metric(), matchers))
            .orElse(List.of());
    if (real.isEmpty()) {
      return stated;
    }
    List<String> unmatched =
        selector.matchers().stream()
            .filter(each -> !matchers.contains(each))
            .map(LabelMatcher::name)
            .toList();
    List<String> edited = scrapes.editedLabels(selector, routedLabels);
    PartialLabels common = stated.stream().reduce(PartialLabels::or).orElseThrow();
    return real.stream()
        .map(
            each ->
                common
                    .overriddenBy(routed(each))
                    .copying(edited, common.closed())
                    .withUnknown(unmatched))
        .toList();
  }

  private PartialLabels routed(Labels series) {
    Map<String, String> values = new TreeMap<>();
    routedLabels.forEach(name -> values.put(name, series.get(name)));
    return new PartialLabels(values, Set.of(), /* isOpen= */ false);
  }

  private static boolean canAskFor(VectorSelector selector) {
    return !selector.metric().isEmpty()
        && !Placeholders.areIn(ServerQueries.selector(selector.metric(), selector.matchers()));
  }
}
