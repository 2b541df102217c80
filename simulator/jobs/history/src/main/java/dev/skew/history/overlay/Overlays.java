package dev.skew.history.overlay;

import dev.skew.history.backtest.Backtest;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The results of laying faults over the traffic of a history. Not thread-safe. */
public final class Overlays {

  private static final long READ_INTERVAL_MILLIS = 60_000;

  private final Backtest backtest;
  private final RuleSet rules;
  private final List<ServiceTrials> services = new ArrayList<>();

  /** For each rule, the service and effect that it detects best. */
  private final IdentityHashMap<Rule.Alerting, OverlayObserver> best = new IdentityHashMap<>();

  private final IdentityHashMap<Rule.Alerting, Optional<RuleResponse>> responses =
      new IdentityHashMap<>();

  private final Map<Variant, Optional<OverlayObserver>> variants =
      new HashMap<>(); // never iterated

  /** Another version of the rule of some trials. */
  private record Variant(RuleTrials original, Rule.Alerting rule) {}

  private Overlays(Backtest backtest, RuleSet rules) {
    this.backtest = backtest;
    this.rules = rules;
  }

  /**
   * Rules that make a download include the other statuses and buckets of the requests that the
   * rules read. They are not meant to be evaluated.
   */
  public static List<RuleGroup> extraReads(RuleSet rules, Adoption adoption) {
    RequestReads reads = new RequestReads(rules, adoption);
    List<Rule> readers =
        rules.alerts().stream()
            .flatMap(rule -> reads.of(rule.expression()).stream())
            .flatMap(read -> reads.siblingsOf(read).stream())
            .distinct()
            .map(Overlays::readerOf)
            .toList();
    return readers.isEmpty()
        ? List.of()
        : List.of(
            new RuleGroup(
                rules.groups().get(0).file(),
                "recorded traffic",
                READ_INTERVAL_MILLIS,
                0,
                0,
                readers));
  }

  /** A range selector spares the server the queries for staleness. */
  private static Rule readerOf(Expr.VectorSelector selector) {
    Expr range = new Expr.MatrixSelector(selector, CounterMath.LOOKBACK_MILLIS, selector.span());
    Expr rate = new Expr.Call(PromqlEngine.function("rate"), List.of(range), selector.span());
    return new Rule.Alerting("RecordedTraffic", rate, 0, 0, Map.of(), Map.of(), Map.of());
  }

  /** The backtest, the rule set and the adoption must have the same rule objects. */
  public static Overlays of(
      Backtest backtest, RuleSet rules, Adoption adoption, Runnable stopIfCanceled) {
    RecordedRequests requests =
        new RecordedRequests(backtest.history(), new RequestReads(rules, adoption));
    RequestRule.Setting setting = new RequestRule.Setting(requests, rules, stopIfCanceled);
    List<RequestRule> overlayable =
        rules.alerts().stream()
            .filter(rule -> !requests.reads().of(rule.expression()).isEmpty())
            .flatMap(rule -> backtest.of(rule).stream())
            .map(result -> new RequestRule(setting, result.rule(), result))
            .filter(rule -> rule.isOverlayable(backtest))
            .toList();

    OverlayPlan plan = new OverlayPlan(overlayable, backtest.history().range());
    Overlays overlays = new Overlays(backtest, rules);
    plan.targets().forEach(target -> overlays.add(overlays.run(target, plan)));
    return overlays;
  }

  private ServiceTrials run(OverlayPlan.Target target, OverlayPlan plan) {
    List<Long> starts = plan.startsOf(target);
    List<RuleTrials> trials =
        target.watchers().stream().map(each -> RuleTrials.run(each, starts)).toList();
    List<Rule.Alerting> understood =
        plan.targets().stream()
            .filter(each -> each.service().equals(target.service()))
            .flatMap(OverlayPlan.Target::rules)
            .map(RequestRule::rule)
            .toList();
    OverlayRouting delivery = new OverlayRouting(rules, backtest.history());
    boolean isComplete =
        rules.alerts().stream().filter(delivery::mayPage).allMatch(understood::contains);
    return new ServiceTrials(target, trials, delivery, isComplete);
  }

  private void add(ServiceTrials service) {
    for (RuleTrials trials : service.rules()) {
      if (!trials.starts().isEmpty()) {
        best.merge(
            trials.rule().rule(),
            new OverlayObserver(trials, service),
            (first, next) ->
                next.trials().firedShare() > first.trials().firedShare() ? next : first);
      }
    }
    services.add(service);
  }

  /**
   * One overlay for each service and kind of fault that a rule watches for. Each call tries the
   * smaller faults again.
   */
  public List<Overlay> list() {
    return services.stream().map(ServiceTrials::overlay).filter(each -> each.trials() > 0).toList();
  }

  /**
   * The response of a rule, by identity; empty if no fault suits it, or the history cannot tell.
   */
  public Optional<RuleResponse> responseOf(Rule.Alerting rule) {
    return responses.computeIfAbsent(
        rule, key -> Optional.ofNullable(best.get(key)).flatMap(OverlayObserver::confirmed));
  }

  /** The response of a variant to the faults of its rule. */
  public Optional<RuleResponse> responseOf(Rule.Alerting original, Rule.Alerting variant) {
    return observerOf(original, variant).map(OverlayObserver::asTried);
  }

  /** Says which faults fire a rule, but not its variant. Empty if none is known. */
  public Optional<String> lossesOf(Rule.Alerting original, Rule.Alerting variant) {
    return Optional.ofNullable(best.get(original))
        .flatMap(
            before ->
                observerOf(original, variant).flatMap(after -> after.lossesFrom(before.trials())));
  }

  /** The smallest fault that fires a variant, which may be the rule itself, at typical traffic. */
  public Optional<FaultExample> exampleOf(Rule.Alerting original, Rule.Alerting variant) {
    return observerOf(original, variant).flatMap(observer -> observer.trials().example());
  }

  private Optional<OverlayObserver> observerOf(Rule.Alerting original, Rule.Alerting variant) {
    OverlayObserver observer = best.get(original);
    if (observer == null || variant.equals(original)) {
      return Optional.ofNullable(observer);
    }
    return variants.computeIfAbsent(
        new Variant(observer.trials(), variant), key -> repeat(observer, variant));
  }

  private Optional<OverlayObserver> repeat(OverlayObserver observer, Rule.Alerting variant) {
    return Optional.of(observer.trials().rule().variant(variant))
        .filter(rule -> rule.isOverlayable(backtest))
        .map(observer.trials()::repeatWith)
        .filter(trials -> !trials.starts().isEmpty())
        .map(
            trials ->
                new OverlayObserver(
                    trials, observer.service().replacing(observer.trials(), trials)));
  }
}
