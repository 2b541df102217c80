package dev.skew.alerts.search;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.promql.Durations;
import dev.skew.rehearse.monitor.AlertAudit;
import dev.skew.rehearse.monitor.AlertDelivery;
import dev.skew.rehearse.simulation.Alarm;
import java.util.List;

/**
 * The pages of a trial.
 *
 * @param pages the paging alerts that fired, delivered or not
 * @param alarms the pages that were delivered
 * @param silent the alerts that could have paged and did not
 * @param warnings about routing
 * @param failure why no alert could have paged anyone; empty if one could
 */
record Paging(
    List<AlertDelivery> pages,
    List<Alarm> alarms,
    List<SilentAlert> silent,
    List<String> warnings,
    String failure) {

  static final Paging NONE = new Paging(List.of(), List.of(), List.of(), List.of(), "");

  static Paging of(AlertAudit audit, List<SilentAlert> silent) {
    String failure =
        audit
            .pagingUntested()
            .map(reason -> "not tested: " + reason)
            .or(audit::pagingUnreachable)
            .orElse("");
    return new Paging(audit.pages(), audit.alarms(), silent, audit.routingWarnings(), failure);
  }

  boolean includes(String alert) {
    return pages.stream().anyMatch(page -> page.episode().alertName().equals(alert));
  }

  /** Describes for the timeline whether a firing alert paged. */
  String outcome(AlertEpisode episode) {
    return pages.stream()
        .filter(page -> page.episode().equals(episode))
        .findFirst()
        .map(Paging::describe)
        .orElse("does not page");
  }

  private static String describe(AlertDelivery page) {
    if (page.notifiedMillis().isEmpty()) {
      return "does not page: " + problem(page);
    }
    long delayMillis =
        page.notifiedMillis().getAsLong() - page.episode().firedAtMillis().orElseThrow();
    return delayMillis == 0 ? "pages" : "pages " + Durations.format(delayMillis) + " later";
  }

  static String problem(AlertDelivery page) {
    return page.problem().isEmpty()
        ? "group_wait or group_interval had not elapsed"
        : page.problem();
  }
}
