package dev.skew.rehearse.simulation;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.SkippedRule;
import dev.skew.observe.pager.DefaultRouting;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The rules and routing by which a run's expectations are evaluated. As a listener it has no state,
 * so the runs of a sweep can share it.
 *
 * @param skipped rules in the user's files that cannot be evaluated
 * @param routing the user's configuration; without one, every firing alert counts as delivered
 * @param ignored alerts that do not count as pages
 */
public record AlertingConfig(
    List<RuleGroup> rules,
    List<SkippedRule> skipped,
    Optional<Routing> routing,
    Set<String> ignored)
    implements RunListener {

  public AlertingConfig {
    rules = List.copyOf(rules);
    skipped = List.copyOf(skipped);
    ignored = Set.copyOf(ignored);
  }

  public AlertingConfig(
      List<RuleGroup> rules, List<SkippedRule> skipped, Optional<Routing> routing) {
    this(rules, skipped, routing, Set.of());
  }

  public static AlertingConfig of(List<RuleGroup> rules) {
    return new AlertingConfig(rules, List.of(), Optional.empty());
  }

  /**
   * A copy with the rules as a monitoring system evaluates them, which adapts the built-in ones.
   */
  public AlertingConfig evaluatedBy(RunListener monitoring) {
    return withRules(monitoring.ruleGroups());
  }

  public AlertingConfig withRules(List<RuleGroup> other) {
    return new AlertingConfig(other, skipped, routing, ignored);
  }

  public AlertingConfig withRouting(Routing other) {
    return new AlertingConfig(rules, skipped, Optional.of(other), ignored);
  }

  /** The user's routing, or else the scenario's default, which honors the pages of its drill. */
  public Routing routingFor(Scenario scenario) {
    return ownRoutingFor(scenario).orElseGet(() -> adapted(scenario.routing(), scenario));
  }

  /** The user's routing, or else the default of the scenario's model. */
  public Routing routingOutsideDrill(Scenario scenario) {
    return ownRoutingFor(scenario).orElseGet(() -> adapted(scenario.model().routing(), scenario));
  }

  private Routing adapted(Routing builtIn, Scenario scenario) {
    return ModelFeature.SHARED_DEFAULT_ROUTING.isIn(scenario.model())
        ? DefaultRouting.adapt(builtIn, alerts())
        : builtIn;
  }

  /** The user's routing, with the external labels of the scenario's Prometheus. */
  public Optional<Routing> ownRoutingFor(Scenario scenario) {
    return routing.map(own -> own.withExternalLabels(scenario.monitoring().externalLabels()));
  }

  /** The alerting rules, in file order. */
  public List<Rule.Alerting> alerts() {
    return RuleGroup.alertsOf(rules);
  }

  @Override
  public Optional<AlertingConfig> alerting() {
    return Optional.of(this);
  }
}
