package dev.skew.observe.dashboard;

import java.util.List;

/**
 * The contents of a dashboard at one time, ready to render.
 *
 * @param atMillis the time since the epoch
 */
public record DashboardView(String name, String title, long atMillis, List<Panel> panels) {

  public DashboardView {
    panels = List.copyOf(panels);
  }

  public Severity severity() {
    return panels.stream().map(Panel::severity).reduce(Severity.NONE, Severity::worse);
  }
}
