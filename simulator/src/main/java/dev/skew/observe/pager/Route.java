package dev.skew.observe.pager;

import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Where alerts go, and how they are put together on the way.
 *
 * @param id the position in the tree, which distinguishes routes with equal settings
 * @param matchers that an alert must match to come here, or to any route below
 * @param isContinued whether the routes after this one get a matching alert as well
 * @param muteIntervals when it sends nothing; not inherited
 * @param activeIntervals when it sends, or empty for always; not inherited
 * @param routes below it, of which the first that matches takes the alert
 */
public record Route(
    int id,
    String receiver,
    List<LabelMatcher> matchers,
    boolean isContinued,
    Grouping grouping,
    List<TimeInterval> muteIntervals,
    List<TimeInterval> activeIntervals,
    List<Route> routes) {

  public Route {
    matchers = List.copyOf(matchers);
    muteIntervals = List.copyOf(muteIntervals);
    activeIntervals = List.copyOf(activeIntervals);
    routes = List.copyOf(routes);
  }

  /**
   * Which alerts share a notification, and how often there is one.
   *
   * @param labels by which alerts are told apart
   * @param isByAll whether all labels tell them apart, so that each is alone
   * @param waitMillis from the first alert of a group to its first notification
   * @param intervalMillis from there to the next look at the group
   * @param repeatMillis after which the same is said once more
   */
  public record Grouping(
      Set<String> labels,
      boolean isByAll,
      long waitMillis,
      long intervalMillis,
      long repeatMillis) {

    /** Those of an Alertmanager that is told nothing. */
    static final Grouping DEFAULT =
        new Grouping(Set.of(), false, 30_000, 5 * 60_000, 4 * 3_600_000);

    Labels of(Labels alert) {
      return isByAll ? alert : alert.keeping(labels);
    }
  }

  /** The routes that an alert takes, in the order of the file ({@code dispatch/route.go}). */
  List<Route> routesOf(Labels alert) {
    if (!Matchers.match(matchers, alert)) {
      return List.of();
    }
    List<Route> found = new ArrayList<>();
    for (Route each : routes) {
      List<Route> below = each.routesOf(alert);
      found.addAll(below);
      if (!below.isEmpty() && !each.isContinued) {
        break;
      }
    }
    return found.isEmpty() ? List.of(this) : found;
  }
}
