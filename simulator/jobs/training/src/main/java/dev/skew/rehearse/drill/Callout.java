package dev.skew.rehearse.drill;

import dev.skew.observe.pager.Page;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.simulation.AlertHistory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * What first calls the responders to an incident.
 *
 * @param alerts the alerts of the page; empty if nothing paged in time and support called instead
 */
public record Callout(long atNanos, List<Page.Alert> alerts) {

  /** How long an incident lasts without a page before support calls. */
  public static final Duration SUPPORT_DELAY = Duration.ofMinutes(15);

  /** Takes the place of the alert name when support calls. */
  public static final String USER_REPORT = "UserReport";

  public Callout {
    alerts = List.copyOf(alerts);
  }

  /** The pages so far, each with its alerts that began to fire at or after the given time. */
  public static List<Callout> pages(AlertHistory history, Routing routing, long sinceNanos) {
    List<Callout> all = new ArrayList<>();
    for (Page page : history.pages()) {
      List<Page.Alert> alerts =
          page.alerts().stream()
              .filter(
                  each -> each.isFiring() && history.nanosAt(each.startedAtMillis()) >= sinceNanos)
              .filter(each -> PagingPolicy.isPaging(routing, page.receiver(), each.labels()))
              .toList();
      if (!alerts.isEmpty()) {
        all.add(new Callout(history.nanosAt(page.atMillis()), alerts));
      }
    }
    return all;
  }

  public boolean isPage() {
    return !alerts.isEmpty();
  }

  public String alertName() {
    return isPage() ? alerts.get(0).labels().get("alertname") : USER_REPORT;
  }
}
