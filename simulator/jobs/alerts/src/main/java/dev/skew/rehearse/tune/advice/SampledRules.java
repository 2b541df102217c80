package dev.skew.rehearse.tune.advice;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.rehearse.scenario.StoreUse;
import dev.skew.rehearse.tune.TuningSupport;
import dev.skew.rehearse.tune.rule.RuleInputs;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.rehearse.tune.trial.Experiment;
import dev.skew.world.plugin.Plugins;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Finds the rules that read the load of a data store that receives only a sample. */
final class SampledRules {

  private SampledRules() {}

  /** Gives the reason why the experiments cannot test a rule of the set, if there is one. */
  static Function<Rule.Alerting, Optional<String>> in(RuleSet rules, List<Experiment> experiments) {
    List<TuningSupport> stores =
        experiments.stream()
            .flatMap(each -> StoreUse.sampledStores(each.scenario()).stream())
            .distinct()
            .flatMap(role -> Plugins.named(TuningSupport.class, role).stream())
            .toList();
    RuleInputs.Resolver resolver = new RuleInputs.Resolver(rules.groups());
    return rule ->
        stores.stream().flatMap(store -> reason(resolver.of(rule), store).stream()).findFirst();
  }

  /** A selector without a metric name can match any metric. */
  private static Optional<String> reason(RuleInputs inputs, TuningSupport store) {
    return inputs.selectors().stream()
        .map(VectorSelector::metric)
        .filter(metric -> metric.isEmpty() || metric.matches(store.loadMetrics()))
        .findFirst()
        .map(
            metric ->
                "%s depends on the load of %s, which receives only a sample; use a scenario without sample"
                    .formatted(
                        metric.isEmpty() ? "a selector without a name" : metric, store.name()));
  }
}
