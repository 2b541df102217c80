package dev.skew.alerts.report;

import dev.skew.kernel.text.Listing;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Groups the alerts that cannot be tested, so that a report states each cause once. */
final class UntestedCauses {
  private static final int MAX_NAMES = 4;

  /** Alerts that share a cause. */
  record Group(String names, String reason) {}

  private final Map<String, List<Group>> byCause = new LinkedHashMap<>();

  /**
   * The metrics of one exporter or library share the first word of their names, and count as one
   * cause.
   */
  void add(String alert, String reason, Optional<String> unknownMetric) {
    String cause =
        unknownMetric
            .map(
                metric ->
                    "they read "
                        + metric.replaceFirst("([_:]).*", "$1*")
                        + " metrics that no simulated target exports")
            .orElse(reason);
    byCause.computeIfAbsent(cause, key -> new ArrayList<>()).add(new Group(alert, reason));
  }

  /** The largest first. Alerts that all have the same reason keep it. */
  List<Group> groups() {
    return byCause.entrySet().stream()
        .sorted(Comparator.comparingInt(each -> -each.getValue().size()))
        .map(each -> merge(each.getKey(), each.getValue()))
        .toList();
  }

  private static Group merge(String cause, List<Group> alerts) {
    boolean hasOneReason = alerts.stream().map(Group::reason).distinct().count() == 1;
    return new Group(
        Listing.of(alerts.stream().map(Group::names).toList(), MAX_NAMES),
        hasOneReason ? alerts.get(0).reason : cause);
  }
}
