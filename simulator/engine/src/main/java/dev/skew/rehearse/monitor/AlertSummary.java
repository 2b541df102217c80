package dev.skew.rehearse.monitor;

import dev.skew.observe.pager.Page;
import dev.skew.rehearse.simulation.AlertHistory;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Active alerts and sent notifications as plain text. */
public final class AlertSummary {
  private AlertSummary() {}

  /** One line per alert that is pending or firing, then one per notification. */
  public static String of(AlertHistory history) {
    List<String> active =
        history.episodes().stream()
            .filter(each -> each.endedAtMillis().isEmpty())
            .map(
                each ->
                    line(
                        each.activeAtMillis(),
                        each.state().name().toLowerCase(Locale.ROOT)
                            + "  "
                            + each.alertName()
                            + each.labels().without(List.of("alertname"))))
            .toList();
    List<String> sent =
        history.pages().stream().map(page -> line(page.atMillis(), of(page))).toList();
    return section("Active alerts", active) + section("Notifications", sent);
  }

  /** The receiver and the names of the alerts. */
  public static String of(Page page) {
    return page.alerts().stream()
        .map(alert -> alert.labels().get("alertname") + (alert.isFiring() ? "" : " (resolved)"))
        .distinct()
        .collect(Collectors.joining(", ", page.receiver() + ": ", ""));
  }

  private static String line(long atMillis, String text) {
    return "  "
        + Instant.ofEpochSecond(Math.floorDiv(atMillis, 1_000))
        + "  "
        + text.replaceAll("\\p{Cntrl}", " ")
        + "\n";
  }

  private static String section(String title, List<String> lines) {
    return title + (lines.isEmpty() ? ": none\n" : "\n" + String.join("", lines));
  }
}
