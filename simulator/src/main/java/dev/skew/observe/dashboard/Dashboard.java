package dev.skew.observe.dashboard;

import java.util.List;

/** A set of panels on one subject. */
interface Dashboard {

  /** The name by which it is requested, such as {@code truth-health}. */
  String name();

  String title();

  List<Panel> panels(DashboardQuerier querier);
}
