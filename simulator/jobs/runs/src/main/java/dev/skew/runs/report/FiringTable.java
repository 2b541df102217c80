package dev.skew.runs.report;

import dev.skew.runs.document.Table;
import dev.skew.runs.result.DisplayText;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table with a row for each firing of each alert.
 *
 * @param maxFirings the most rows for one alert; if that fired more often, the table shows the
 *     first firings and the last
 */
record FiringTable(RoutedAlerts routed, int maxFirings) {

  /** So that one flapping alert does not fill a screen. */
  static final int FIRINGS_IN_TERMINAL = 3;

  private record Named(String name, Detection firing) {}

  Table withoutPages() {
    Table table =
        Table.of(
            List.of("alert", "severity", "fired", "resolved", "time to detect"),
            shown(),
            each ->
                Table.Row.of(
                    each.name,
                    each.firing.severity(),
                    DisplayText.shortClock(each.firing.firedNanos()),
                    each.firing.resolved(),
                    each.firing.timeToDetect()));
    return table.unwrapped().alignedRight(2, 3);
  }

  Table withPages() {
    Table table =
        Table.of(
            List.of("alert", "severity", "fired", "paged", "resolved", "time to detect"),
            shown(),
            each ->
                Table.Row.of(
                    each.name,
                    each.firing.severity(),
                    DisplayText.shortClock(each.firing.firedNanos()),
                    routed.paged(each.firing),
                    each.firing.resolved(),
                    each.firing.timeToDetect()));
    return table.unwrapped().alignedRight(2, 3, 4);
  }

  private List<Named> shown() {
    return routed.alerts().stream().flatMap(this::shown).toList();
  }

  private Stream<Named> shown(FiredAlert alert) {
    int count = alert.firings().size();
    return IntStream.rangeClosed(1, count)
        .filter(number -> number < maxFirings || number == count)
        .mapToObj(
            number ->
                new Named(
                    number == 1 ? alert.first().alert() : "  firing " + number + " of " + count,
                    alert.firings().get(number - 1)));
  }
}
