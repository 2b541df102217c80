package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.promql.Expr;
import dev.skew.rehearse.catalog.CatalogSource;
import dev.skew.rehearse.catalog.EntryKind;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.scenario.WorkloadTarget;
import dev.skew.world.plugin.Plugins;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Selects the built-in alerts, runbooks and dashboards of the systems that a scenario has. Those of
 * no system always apply.
 */
public final class PresentSystems {

  private final Scenario scenario;

  // Whether one of the systems that name a file or an alert is present. Never iterated.
  private final Map<String, Boolean> files = new HashMap<>();
  private final Map<String, Boolean> alerts = new HashMap<>();

  public PresentSystems(Scenario scenario) {
    this.scenario = scenario;
    for (CatalogSource system : Plugins.of(CatalogSource.class)) {
      boolean isPresent = !(system instanceof SystemSchema) || has(system.name());
      system.catalogFiles().forEach(file -> files.put(file, isPresent));
      system.sharedAlerts().forEach(alert -> alerts.merge(alert, isPresent, Boolean::logicalOr));
    }
  }

  public boolean has(String system) {
    return Placed.hasServers(system, Names.of(scenario));
  }

  /** Whether a built-in Grafana dashboard applies. */
  public boolean hasDashboard(String name) {
    return files.getOrDefault(dashboardFile(name), true);
  }

  /** Whether a built-in Grafana dashboard is that of the system that the scenario is about. */
  public boolean isMainDashboard(String name) {
    return mainSystem()
        .flatMap(system -> Plugins.named(CatalogSource.class, system))
        .filter(system -> system.catalogFiles().contains(dashboardFile(name)))
        .isPresent();
  }

  /** The only system that workloads address or, without workloads, the only one with machines. */
  private Optional<String> mainSystem() {
    List<String> addressed =
        scenario.workloads().stream()
            .map(workload -> WorkloadTarget.named(workload.targetName()).role())
            .distinct()
            .toList();
    List<String> systems = addressed.isEmpty() ? systemsWithMachines() : addressed;
    return systems.size() == 1 ? Optional.of(systems.get(0)) : Optional.empty();
  }

  private List<String> systemsWithMachines() {
    return SystemSchema.all().stream()
        .map(SystemSchema::name)
        .filter(system -> !scenario.topology().withRole(system).isEmpty())
        .toList();
  }

  private static String dashboardFile(String name) {
    return EntryKind.DASHBOARD.directory() + name + ".json";
  }

  public boolean hasRunbook(String name) {
    return files.getOrDefault(EntryKind.RUNBOOK.directory() + name + ".yml", true);
  }

  /** The built-in rules without the alerts of absent systems. */
  public List<RuleGroup> rules() {
    return scenario.builtInRules().stream()
        .map(group -> group.only(rule -> has(group, rule)))
        .filter(group -> !group.rules().isEmpty())
        .toList();
  }

  /**
   * The built-in alerts of absent systems, which lists leave out. A user's own rules are always
   * listed, so that the user learns which of them cannot fire.
   */
  Set<String> absentAlerts(List<RuleGroup> requested) {
    if (!areBuiltIn(requested)) {
      return Set.of();
    }
    Set<String> names = new TreeSet<>(RulePack.alertNames(requested));
    names.removeAll(RulePack.alertNames(rules()));
    return names;
  }

  /**
   * Whether rules are the built-in ones, as written or adapted to the profile. Their expressions
   * are compared, because a sandbox parses its own copy.
   */
  private boolean areBuiltIn(List<RuleGroup> groups) {
    List<Expr> given = expressions(groups);
    return given.equals(expressions(scenario.model().rules()))
        || given.equals(expressions(scenario.builtInRules()));
  }

  private static List<Expr> expressions(List<RuleGroup> groups) {
    return groups.stream().flatMap(group -> group.rules().stream()).map(Rule::expression).toList();
  }

  private boolean has(RuleGroup group, Rule rule) {
    boolean hasFile = files.getOrDefault(EntryKind.RULES.directory() + group.file(), true);
    return !(rule instanceof Rule.Alerting) || alerts.getOrDefault(rule.name(), hasFile);
  }
}
