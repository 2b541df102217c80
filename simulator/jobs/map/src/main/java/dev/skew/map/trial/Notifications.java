package dev.skew.map.trial;

import dev.skew.map.trial.TrialOutcome.SentNotification;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Downtime;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.pager.Deliveries;
import dev.skew.observe.pager.Delivery;
import dev.skew.observe.pager.Dispatch;
import dev.skew.observe.pager.Notification;
import dev.skew.observe.pager.Page;
import dev.skew.observe.pager.Reach;
import dev.skew.observe.pager.Undelivered;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.monitor.Heartbeat;
import dev.skew.rehearse.tune.rule.RuleSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The deliveries of one run by rule, with times from the start of the run. */
final class Notifications {

  private final RuleSet ruleSet;
  private final long startMillis;
  private final Deliveries deliveries;
  private final boolean hasDowntime;

  /**
   * The firings of each rule, as Alertmanager received them. A heartbeat has none, because it fires
   * by design.
   */
  private final List<List<Firing>> firings = new ArrayList<>();

  private final List<RaisedAlert> missedHeartbeats = new ArrayList<>();

  private record RuleDelivery(int rule, Delivery delivery) {}

  /** One alert in one notification, which several rules can have raised. */
  private record SentAlert(int serial, Labels labels) {}

  /** Takes the transitions of each alerting rule of the rule set. */
  Notifications(RuleSet ruleSet, List<List<AlertTransition>> evaluated, RunSeries run) {
    this.ruleSet = ruleSet;
    this.startMillis = run.startMillis();
    long endMillis = run.routedUntilMillis();
    Downtime downtime = run.setup().downtime();
    Dispatch dispatch = new Dispatch(ruleSet.routing(), downtime).addSilences(run.silences());
    for (int rule = 0; rule < evaluated.size(); rule++) {
      List<AlertTransition> received = downtime.asReceived(evaluated.get(rule), endMillis);
      List<Firing> own = Firing.in(received);
      firings.add(ruleSet.alerts().get(rule).isHeartbeat() ? List.of() : own);
      ruleSet
          .routing()
          .whyUnsent(ruleSet.alerts().get(rule))
          .ifPresentOrElse(
              reason -> dispatch.addUnsent(own, reason), () -> dispatch.add(own, received));
    }
    this.deliveries = dispatch.until(endMillis);
    this.hasDowntime = !downtime.equals(Downtime.NONE);
    if (hasDowntime) {
      List<Page> sent = deliveries.notifications().stream().map(Notification::message).toList();
      for (Heartbeat heartbeat : Heartbeat.among(ruleSet.alerts(), ruleSet.routing())) {
        heartbeat.missed(sent, downtime, endMillis).forEach(each -> addMissed(heartbeat, each));
      }
    }
  }

  private void addMissed(Heartbeat heartbeat, AlertEpisode missed) {
    Firing page = Firing.of(missed).relativeTo(startMillis);
    missedHeartbeats.add(
        new RaisedAlert(
            heartbeat.rule(), page, page.firedMillis(), page.firedMillis(), heartbeat.receiver()));
  }

  private List<RuleDelivery> inOrderOfRules() {
    return IntStream.range(0, firings.size())
        .boxed()
        .flatMap(rule -> deliveriesOf(rule).map(each -> new RuleDelivery(rule, each)))
        .toList();
  }

  private Stream<Delivery> deliveriesOf(int rule) {
    return firings.get(rule).stream().map(deliveries::of);
  }

  /** The notifications, in time order. */
  List<SentNotification> delivered() {
    Map<SentAlert, Integer> firstRules = new HashMap<>(); // never iterated
    Set<SentNotification> sent = new LinkedHashSet<>();
    for (RuleDelivery each : inOrderOfRules()) {
      Firing firing = each.delivery.firing().relativeTo(startMillis);
      for (Delivery.Receipt receipt : each.delivery.receipts()) {
        Notification notification = receipt.notification();
        int firstRule =
            firstRules.computeIfAbsent(
                new SentAlert(notification.serial(), firing.labels()), alert -> each.rule);
        sent.add(
            new SentNotification(
                notification.serial(),
                notification.receiver(),
                receipt.atMillis() - startMillis,
                each.rule,
                firstRule,
                firing.activeMillis(),
                firing.firedMillis(),
                receipt.isPage(),
                notification.reason() == Notification.Reason.REPEAT));
      }
    }
    return sent.stream().sorted(Comparator.comparingLong(SentNotification::atMillis)).toList();
  }

  /** Every alert that fired, in time order, and then each heartbeat whose absence paged. */
  List<RaisedAlert> raised() {
    Stream<RaisedAlert> fired =
        inOrderOfRules().stream()
            .map(each -> raised(each.rule, each.delivery))
            .sorted(Comparator.comparingLong(RaisedAlert::firedMillis));
    return Stream.concat(fired, missedHeartbeats.stream()).toList();
  }

  private RaisedAlert raised(int rule, Delivery delivery) {
    Optional<Page> page = delivery.firstPage().map(each -> each.notification().message());
    return new RaisedAlert(
        rule,
        delivery.firing().relativeTo(startMillis),
        inRun(delivery.millisOf(Reach.NOTIFIED)),
        inRun(delivery.millisOf(Reach.PAGED)),
        page.map(each -> each.receiver() + each.group()).orElse(""),
        endedBeforeDue(delivery));
  }

  private boolean endedBeforeDue(Delivery delivery) {
    return delivery.receipts().isEmpty()
        && delivery.firing().untilMillis() != Firing.OPEN
        && !hasDowntime
        && deliveries.obstaclesTo(delivery.firing()).isEmpty();
  }

  private long inRun(OptionalLong atMillis) {
    return atMillis.isPresent() ? atMillis.getAsLong() - startMillis : RaisedAlert.NEVER;
  }

  /** Why alerts of a rule reached nobody. */
  List<Undelivered> problems(int rule) {
    return deliveriesOf(rule)
        .filter(each -> each.receipts().isEmpty())
        .map(Delivery::firing)
        .sorted(Comparator.comparingLong(Firing::untilMillis))
        .flatMap(each -> deliveries.obstaclesTo(each).stream())
        .distinct()
        .toList();
  }

  /** The time intervals in which the delivered alerts of a rule would have been muted. */
  List<String> warnings(int rule) {
    return deliveriesOf(rule)
        .filter(each -> !each.receipts().isEmpty())
        .flatMap(each -> ruleSet.routing().mutedAtOtherTimes(each.firing().labels()).stream())
        .distinct()
        .toList();
  }
}
