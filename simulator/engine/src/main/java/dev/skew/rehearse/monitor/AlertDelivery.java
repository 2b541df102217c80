package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.Downtime;
import dev.skew.observe.pager.Deliveries;
import dev.skew.observe.pager.Delivery;
import dev.skew.observe.pager.PagingPolicy;
import dev.skew.observe.pager.Reach;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.Undelivered;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * The {@link Delivery} of an alert that fired in a run, in the words of its report.
 *
 * @param notifiedMillis when a receiver was first notified of it
 * @param problem why none was; empty if one was, or if the notification is still due
 * @param isBlocked whether a receiver without an integration or a time interval is the cause
 */
public record AlertDelivery(
    AlertEpisode episode, OptionalLong notifiedMillis, String problem, boolean isBlocked) {

  /** Without routing, an alert is delivered when it fires. */
  static AlertDelivery immediate(AlertEpisode episode) {
    return new AlertDelivery(episode, episode.firedAtMillis(), "", false);
  }

  /**
   * One for each episode of a run that has no routing of the user's. Only the pager knows whether
   * and when an alert that meets a silence is sent.
   *
   * @param byDefault what the default routing delivers
   */
  static List<AlertDelivery> unrouted(Monitoring run, Deliveries byDefault) {
    List<AlertDelivery> routed = of(run, byDefault, Reach.NOTIFIED);
    List<Delivery> delivered = byDefault.list();
    List<AlertDelivery> all = new ArrayList<>();
    for (int i = 0; i < routed.size(); i++) {
      AlertDelivery each = routed.get(i);
      all.add(byDefault.wasSilenced(delivered.get(i).firing()) ? each : immediate(each.episode));
    }
    return all;
  }

  static List<AlertEpisode> firedAmong(List<AlertEpisode> episodes) {
    return episodes.stream().filter(each -> each.firedAtMillis().isPresent()).toList();
  }

  /** One for each episode of a run that fired, counting the notifications that get this far. */
  static List<AlertDelivery> of(Monitoring run, Deliveries deliveries, Reach reach) {
    List<AlertEpisode> fired = firedAmong(run.episodes());
    List<Delivery> delivered = deliveries.list();
    List<AlertDelivery> all = new ArrayList<>();
    for (int i = 0; i < fired.size(); i++) {
      OptionalLong notified = delivered.get(i).millisOf(reach);
      all.add(
          notified.isPresent()
              ? new AlertDelivery(fired.get(i), notified, "", false)
              : undelivered(fired.get(i), deliveries.obstaclesTo(delivered.get(i).firing())));
    }
    return all;
  }

  /** The alerts of a run that reached nobody, each with a {@link #problem}. */
  public static List<AlertDelivery> undeliveredIn(Monitoring run, Routing routing, long endNanos) {
    return of(run, run.deliveries(routing, endNanos), Reach.NOTIFIED).stream()
        .filter(each -> each.notifiedMillis.isEmpty())
        .map(each -> each.after(run.downtime(), run.millisAt(endNanos)))
        .map(AlertDelivery::atEndOfRun)
        .toList();
  }

  private AlertDelivery atEndOfRun() {
    return problem.isEmpty()
        ? new AlertDelivery(
            episode, notifiedMillis, "the run ended before a notification was due", false)
        : this;
  }

  private static AlertDelivery undelivered(AlertEpisode episode, List<Undelivered> obstacles) {
    if (obstacles.isEmpty()) {
      String problem =
          episode.endedAtMillis().isPresent()
              ? "it resolved before group_wait or group_interval elapsed"
              : "";
      return new AlertDelivery(episode, OptionalLong.empty(), problem, false);
    }
    return new AlertDelivery(
        episode,
        OptionalLong.empty(),
        obstacles.stream().map(Undelivered::message).collect(Collectors.joining("; ")),
        obstacles.stream().noneMatch(each -> each.cause() == Undelivered.Cause.INHIBITED));
  }

  /** Explains a missing page. A chat route can deliver an alert that no pager gets at that time. */
  AlertDelivery asPage(Routing routing) {
    if (notifiedMillis.isPresent() || isBlocked) {
      return this;
    }
    Labels labels = episode.labels();
    return PagingPolicy.whyNotPaging(routing, labels)
        .or(
            () ->
                routing.mutedAtOtherTimes(labels).stream()
                    .findFirst()
                    .map(limit -> "no page was sent; " + limit))
        .map(reason -> new AlertDelivery(episode, OptionalLong.empty(), reason, true))
        .orElse(this);
  }

  private static long endOf(AlertEpisode episode) {
    return episode.endedAtMillis().orElse(Long.MAX_VALUE);
  }

  /** This outcome, unless Alertmanager was down when the alert fired. */
  AlertDelivery after(Downtime downtime, long endMillis) {
    long firedMillis = episode.firedAtMillis().orElseThrow();
    long arrival = downtime.arrivalMillis(firedMillis);
    if (arrival == firedMillis) {
      return this;
    }
    if (arrival >= Math.min(endOf(episode), endMillis)) {
      return new AlertDelivery(episode, OptionalLong.empty(), "Alertmanager was down", true);
    }
    OptionalLong delayed = notifiedMillis.stream().map(at -> Math.max(at, arrival)).findFirst();
    return new AlertDelivery(episode, delayed, problem, isBlocked);
  }

  /** The problem as a sentence about the alert. */
  public String message() {
    return episode.alertName() + " fired but reached no one: " + problem;
  }
}
