package dev.skew.observe.dashboard;

import java.util.List;
import java.util.function.Predicate;

/**
 * A built-in dashboard, before its queries are evaluated.
 *
 * @param scope decides whether it is listed, not which panels it has
 */
record DashboardDefinition(String name, String title, Scope scope, List<PanelDefinition> panels) {

  /**
   * The built-in dashboards, in the order in which to check them on call. They are read when this
   * class is first used.
   */
  static final List<DashboardDefinition> BUILT_IN =
      List.of(
          DashboardFile.read("truth-health"),
          DashboardFile.read("truth-audit"),
          DashboardFile.read("standup"),
          DashboardFile.read("pillars"),
          DashboardFile.read("clock-skew"),
          DashboardFile.read("message-flow"),
          DashboardFile.read("timeouts"),
          DashboardFile.read("logical-clocks"),
          DashboardFile.read("retry-storm"),
          ServicesDashboard.definition(),
          SloDashboard.definition(),
          DashboardFile.read("workloads"));

  /** The panels of the systems that a scenario has. */
  List<PanelDefinition> panelsWithin(Predicate<String> hasSystem) {
    return panels.stream().flatMap(panel -> panel.within(hasSystem).stream()).toList();
  }
}
