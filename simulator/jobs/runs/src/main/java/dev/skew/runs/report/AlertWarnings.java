package dev.skew.runs.report;

import dev.skew.observe.alert.Rule;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.monitor.AlertAudit;
import dev.skew.rehearse.monitor.AlertDelivery;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.monitor.RuleErrors;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunListener;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Warns of untested rules and undelivered pages, whether or not an expectation names them. */
public record AlertWarnings(
    Monitoring monitoring, AlertingConfig config, RuleErrors errors, boolean hasUserRules)
    implements RunListener {

  private static final int MAX_RULES_SHOWN = 10;

  @Override
  public List<Onlooker> onlookers(Cluster cluster) {
    return List.of(errors);
  }

  public List<String> messages(long endNanos) {
    AlertAudit audit = new AlertAudit(monitoring, config, errors, endNanos);
    Set<String> warnings =
        new LinkedHashSet<>(hasUserRules ? untested(config, audit::untested) : List.of());
    audit.deliveries().stream()
        .filter(AlertDelivery::isBlocked)
        .forEach(each -> warnings.add(each.message()));
    warnings.addAll(audit.routingWarnings());
    return List.copyOf(warnings);
  }

  /** One warning for each of the first alerts that have a reason why they were not tested. */
  public static List<String> untested(
      AlertingConfig config, Function<Rule, Optional<String>> reasons) {
    if (config.alerts().isEmpty()) {
      return List.of("--rules has no alerting rules");
    }
    Set<String> all = new LinkedHashSet<>();
    for (Rule.Alerting rule : config.alerts()) {
      reasons.apply(rule).ifPresent(reason -> all.add(rule.name() + " was not tested: " + reason));
    }
    List<String> shown = new ArrayList<>(all.stream().limit(MAX_RULES_SHOWN).toList());
    if (all.size() > shown.size()) {
      shown.add(
          Sentences.count(all.size() - shown.size(), "more alert") + " not tested; see skew check");
    }
    return shown;
  }
}
