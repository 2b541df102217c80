package dev.skew.map.plan;

import dev.skew.map.trial.RuleRuns;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.DeliveryCheck;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.pager.DefaultRouting;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.UnsentRules;
import dev.skew.rehearse.adopt.AdoptedAlert;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.rehearse.tune.rule.Severity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A team's current rules and any earlier version of them, sorted into testable and untestable
 * alerts.
 */
public final class TeamRules {

  private final Map<Integer, RuleSet> versions = new TreeMap<>();
  private final List<AdoptedAlert> testable = new ArrayList<>();
  private final IdentityHashMap<Rule.Alerting, UntestedRule> untested = new IdentityHashMap<>();

  TeamRules(Adoption adoption, RuleSet current, Optional<RuleSet> earlier) {
    versions.put(RuleRuns.TUNED, current);
    earlier.ifPresent(rules -> versions.put(RuleRuns.OLD, rules));
    versions.values().forEach(rules -> classify(rules, adoption));
  }

  /** A heartbeat fires by design, so it is neither testable nor reported as untested. */
  private void classify(RuleSet rules, Adoption adoption) {
    List<String> names = rules.names();
    for (int i = 0; i < names.size(); i++) {
      Rule.Alerting rule = rules.alerts().get(i);
      if (!rule.isHeartbeat()) {
        AdoptedAlert alert = adoption.of(rule);
        UntestedRule.of(names.get(i), alert)
            .ifPresentOrElse(reason -> untested.put(rule, reason), () -> testable.add(alert));
      }
    }
  }

  public RuleSet current() {
    return Objects.requireNonNull(versions.get(RuleRuns.TUNED));
  }

  /** The versions of the rules, by the index of their results in the outcome of a run. */
  public Map<Integer, RuleSet> versions() {
    return Collections.unmodifiableMap(versions);
  }

  /** The testable alerts of all versions, starting with the current one. */
  public List<AdoptedAlert> testable() {
    return Collections.unmodifiableList(testable);
  }

  Optional<UntestedRule> untested(Rule.Alerting rule) {
    return Optional.ofNullable(untested.get(rule));
  }

  /**
   * Returns false if an alert is never sent, or if the routing has no pager or drops it whatever
   * its series are.
   */
  public boolean mayReachPager(Rule.Alerting rule) {
    DeliveryCheck delivery =
        new DeliveryCheck(current().routing(), new SelectorCoverage(List.of(), List.of()));
    boolean isDropped =
        delivery.timeLimits(rule).isEmpty()
            && delivery.whyUndeliveredDuring(rule, 0, 0).isPresent();
    return PagingPolicy.hasPager(current().routing()) && !isDropped && current().isSent(rule);
  }

  /** Whether the team gave no routing, so that its severities are all that is known. */
  public boolean hasDefaultRouting() {
    return current().routing().withUnsent(UnsentRules.NONE).equals(DefaultRouting.of(allAlerts()));
  }

  /** Whether alerts of one version page only because no version has an urgent severity. */
  public boolean presumesPagesOf(RuleSet version) {
    return hasDefaultRouting()
        && !Collections.disjoint(DefaultRouting.presumedAmong(allAlerts()), version.alerts());
  }

  private List<Rule.Alerting> allAlerts() {
    return versions.values().stream().flatMap(each -> each.alerts().stream()).toList();
  }

  /**
   * Whether an alert could page. The labels of its series are unknown before a run and can decide
   * its route, so an alert with a critical or templated severity always counts.
   */
  public boolean mayPage(Rule.Alerting rule) {
    return mayPage(rule, current().routing());
  }

  /** Whether an alert could page under the given routing. */
  public static boolean mayPage(Rule.Alerting rule, Routing routing) {
    boolean hasTemplatedSeverity =
        rule.labels().entrySet().stream()
            .anyMatch(
                each ->
                    PagingPolicy.isSeverityLabel(each.getKey()) && !each.getValue().isConstant());
    return hasTemplatedSeverity
        || Severity.of(rule) == Severity.CRITICAL
        || PagingPolicy.whyNotPaging(routing, rule.staticLabels()).isEmpty();
  }
}
