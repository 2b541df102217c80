package dev.skew.observe.dashboard;

import java.util.List;

/** A built-in dashboard, before its queries are evaluated. */
record DashboardDefinition(String name, String title, List<PanelDefinition> panels) {

  /** In the order in which to check them on call. They are read when this class is first used. */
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
}
