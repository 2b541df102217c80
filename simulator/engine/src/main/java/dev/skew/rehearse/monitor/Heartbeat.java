package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Downtime;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.pager.IntegrationType;
import dev.skew.observe.pager.Page;
import dev.skew.observe.pager.Route;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.simulation.AlertingConfig;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An alert that always fires, and that has a webhook or an SNS topic to itself. The service behind
 * that receiver is taken to page when two notifications in a row have not arrived.
 *
 * @param rule its index among the alerts
 * @param periodMillis the time between its notifications
 */
public record Heartbeat(int rule, String name, String receiver, long periodMillis) {

  private static final Set<IntegrationType> SERVICES =
      EnumSet.of(IntegrationType.WEBHOOK, IntegrationType.SNS);
  private static final int MISSED_BEATS = 2;

  /** The heartbeats among some alerts. */
  public static List<Heartbeat> among(List<Rule.Alerting> alerts, Routing routing) {
    List<Heartbeat> found = new ArrayList<>();
    for (int i = 0; i < alerts.size(); i++) {
      Rule.Alerting alert = alerts.get(i);
      if (alert.isHeartbeat()) {
        for (Route route : routing.routesOf(alert.staticLabels())) {
          if (isDedicated(route.receiver(), alerts, routing)) {
            found.add(
                new Heartbeat(
                    i, alert.name(), route.receiver(), route.grouping().repeatPeriodMillis()));
          }
        }
      }
    }
    return found;
  }

  /** Nobody misses a heartbeat in a channel that other alerts also go to. */
  private static boolean isDedicated(String receiver, List<Rule.Alerting> alerts, Routing routing) {
    boolean isService =
        Objects.requireNonNull(routing.receivers().get(receiver)).integrations().stream()
            .anyMatch(each -> SERVICES.contains(each.type()));
    Stream<Labels> usual = Stream.of(Labels.EMPTY, Labels.of("severity", "critical"));
    Stream<Labels> others =
        alerts.stream().filter(each -> !each.isHeartbeat()).map(Rule::staticLabels);
    return isService
        && Stream.concat(usual, others)
            .noneMatch(each -> routing.receiversOf(each).contains(receiver));
  }

  /** The longest time from a failure to the page. The notice of the expiry is a last beat. */
  public long longestDelayMillis() {
    return Downtime.EXPIRY_MILLIS + (1 + MISSED_BEATS) * periodMillis;
  }

  /**
   * The pages of the outside service, as alerts that are active from the failure of the monitoring,
   * fire with the page, and end with the next beat.
   */
  public List<AlertEpisode> missed(List<Page> sent, Downtime downtime, long endMillis) {
    NavigableMap<Long, Page.Alert> beats = beatsIn(sent);
    List<AlertEpisode> missed = new ArrayList<>();
    beats.forEach(
        (lastMillis, alert) -> {
          long dueMillis = lastMillis + MISSED_BEATS * periodMillis;
          Long next = beats.higherKey(lastMillis);
          if (dueMillis < (next == null ? endMillis : next)) {
            downtime.periods().stream()
                .mapToLong(Downtime.Period::fromMillis)
                .filter(from -> from <= dueMillis)
                .max()
                .ifPresent(from -> missed.add(episode(alert, from, dueMillis, next)));
          }
        });
    return missed;
  }

  private NavigableMap<Long, Page.Alert> beatsIn(List<Page> sent) {
    NavigableMap<Long, Page.Alert> beats = new TreeMap<>();
    for (Page page : sent) {
      for (Page.Alert alert : page.alerts()) {
        if (page.receiver().equals(receiver)
            && name.equals(alert.labels().get(AlertTransition.ALERT_NAME))) {
          beats.put(page.atMillis(), alert);
        }
      }
    }
    return beats;
  }

  private static AlertEpisode episode(
      Page.Alert beat, long failedMillis, long pagedMillis, @Nullable Long nextMillis) {
    return new AlertEpisode(
        beat.labels(),
        nextMillis == null ? AlertState.FIRING : AlertState.INACTIVE,
        failedMillis,
        OptionalLong.of(pagedMillis),
        nextMillis == null ? OptionalLong.empty() : OptionalLong.of(nextMillis),
        0,
        beat.annotations());
  }

  /** The episodes of all missed heartbeats of a run so far. */
  public static List<AlertEpisode> missedIn(Monitoring monitoring, Routing routing, long nowNanos) {
    Downtime downtime = monitoring.downtime();
    if (downtime.equals(Downtime.NONE)) {
      return List.of();
    }
    List<Page> sent = monitoring.alerts(routing, nowNanos).pages();
    return among(AlertingConfig.of(monitoring.ruleGroups()).alerts(), routing).stream()
        .flatMap(each -> each.missed(sent, downtime, monitoring.millisAt(nowNanos)).stream())
        .toList();
  }
}
