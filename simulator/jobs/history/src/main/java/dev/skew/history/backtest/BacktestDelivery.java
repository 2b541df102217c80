package dev.skew.history.backtest;

import dev.skew.observe.alert.Firing;
import dev.skew.observe.pager.Deliveries;
import dev.skew.observe.pager.Delivery;
import dev.skew.observe.pager.Notification;
import dev.skew.observe.pager.Page;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.Undelivered;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The notifications of a backtest, and the firings that reached nobody.
 *
 * @param notifications the notifications, with the labels that Alertmanager has for each alert
 * @param pages how many pages they amount to
 */
public record BacktestDelivery(List<Page> notifications, int pages, List<Blocked> undelivered) {

  /** The firings of one alert name that were undelivered for one reason. */
  public record Blocked(String alert, String reason, int count) {}

  private record Cause(String alert, String reason) {}

  public static BacktestDelivery of(Backtest backtest, Routing routing) {
    Deliveries deliveries = backtest.deliveries(routing, rule -> true);
    long fromMillis = backtest.history().range().fromMillis();
    List<Notification> sent =
        deliveries.notifications().stream().filter(each -> each.atMillis() >= fromMillis).toList();
    return new BacktestDelivery(
        sent.stream().map(each -> asSent(each.message(), deliveries.routing())).toList(),
        Notification.indexesOfPages(sent).size(),
        undeliveredOf(deliveries));
  }

  private static Page asSent(Page page, Routing routing) {
    List<Page.Alert> alerts =
        page.alerts().stream()
            .map(
                each ->
                    new Page.Alert(
                        routing.asSent(each.labels()),
                        each.annotations(),
                        each.isFiring(),
                        each.startedAtMillis()))
            .toList();
    return new Page(page.atMillis(), page.receiver(), page.group(), alerts);
  }

  private static List<Blocked> undeliveredOf(Deliveries deliveries) {
    List<Firing> lost =
        deliveries.list().stream()
            .filter(each -> each.receipts().isEmpty())
            .map(Delivery::firing)
            .sorted(Comparator.comparingLong(Firing::fromMillis))
            .toList();
    Map<Cause, Integer> counts = new LinkedHashMap<>();
    for (Firing firing : lost) {
      for (String reason : reasons(firing, deliveries.obstaclesTo(firing))) {
        counts.merge(new Cause(firing.alertName(), reason), 1, Integer::sum);
      }
    }
    List<Blocked> blocked = new ArrayList<>();
    counts.forEach((cause, count) -> blocked.add(new Blocked(cause.alert, cause.reason, count)));
    return blocked;
  }

  private static List<String> reasons(Firing firing, List<Undelivered> obstacles) {
    if (obstacles.isEmpty() && firing.end() == Firing.End.RESOLVED && !firing.wasAlreadyFiring()) {
      return List.of("it resolved before a notification was due");
    }
    return obstacles.stream().map(Undelivered::message).toList();
  }
}
