package dev.skew.observe.pager;

import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Downtime;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends firings through the {@link Pager}. Runs, histories, overlays and replays all take their
 * pages from here.
 */
public final class Dispatch {

  /** Prometheus makes an alert valid for at least this many evaluation intervals. */
  private static final int VALID_INTERVALS = 4;

  private record Input(AlertTransition transition, boolean onlyInhibits) {}

  private final Routing routing;
  private final Downtime downtime;
  private final List<Firing> firings = new ArrayList<>();
  private final IdentityHashMap<Firing, String> unsent = new IdentityHashMap<>(); // never iterated
  private final List<Input> inputs = new ArrayList<>();
  private final List<Silence> silences = new ArrayList<>();

  public Dispatch(Routing routing) {
    this(routing, Downtime.NONE);
  }

  /** Creates the dispatch for an Alertmanager that sends nothing while it is down. */
  public Dispatch(Routing routing, Downtime downtime) {
    this.routing = routing;
    this.downtime = downtime;
  }

  /** Adds the firings of one rule, which is evaluated at the given interval. */
  public Dispatch add(List<Firing> added, long intervalMillis) {
    return add(added, transitionsOf(added, intervalMillis));
  }

  /** Adds firings with what Alertmanager received of them; see {@link Downtime#asReceived}. */
  public Dispatch add(List<Firing> added, List<AlertTransition> received) {
    firings.addAll(added);
    received.forEach(each -> inputs.add(new Input(each, /* onlyInhibits= */ false)));
    return this;
  }

  /** Adds firings that never arrive at Alertmanager; see {@link Routing#whyUnsent}. */
  public Dispatch addUnsent(List<Firing> added, String reason) {
    firings.addAll(added);
    added.forEach(each -> unsent.put(each, reason));
    return this;
  }

  /** Adds firings of another rule, which can inhibit the others but notify nobody. */
  public Dispatch addInhibitors(List<Firing> added, long intervalMillis) {
    transitionsOf(added, intervalMillis).forEach(each -> inputs.add(new Input(each, true)));
    return this;
  }

  public Dispatch addSilences(List<Silence> added) {
    silences.addAll(added);
    return this;
  }

  /** What is delivered up to and including a time. */
  public Deliveries until(long endMillis) {
    NotificationLog log =
        new NotificationLog(
            routing, firings.stream().filter(each -> !unsent.containsKey(each)).toList());
    Pager pager = new Pager(routing, downtime, log);
    silences.forEach(pager::silence);
    inputs.sort(Comparator.comparingLong(each -> each.transition.atMillis()));
    for (Input each : inputs) {
      if (each.transition.atMillis() > endMillis) {
        break;
      }
      // A flush at the same timestamp includes this transition.
      pager.advance(each.transition.atMillis() - 1);
      if (each.onlyInhibits) {
        pager.track(each.transition);
      } else {
        pager.receive(each.transition);
      }
    }
    pager.advance(endMillis);
    return new Deliveries(
        routing,
        log,
        List.copyOf(firings),
        new IdentityHashMap<>(unsent),
        List.copyOf(silences),
        endMillis);
  }

  /** An alert that a gap cuts off is never resolved. It expires, unless it fires again in time. */
  private static List<AlertTransition> transitionsOf(List<Firing> firings, long intervalMillis) {
    long validMillis = Math.max(VALID_INTERVALS * intervalMillis, Downtime.EXPIRY_MILLIS);
    List<AlertTransition> transitions = new ArrayList<>();
    Map<Labels, AlertTransition> ends = new LinkedHashMap<>();
    for (Firing each :
        firings.stream().sorted(Comparator.comparingLong(Firing::firedMillis)).toList()) {
      AlertTransition previousEnd = ends.remove(each.labels());
      if (previousEnd != null && previousEnd.atMillis() < each.firedMillis()) {
        transitions.add(previousEnd);
      }
      transitions.add(transition(each, each.firedMillis(), AlertState.PENDING, AlertState.FIRING));
      if (!each.isOngoing()) {
        long endMillis = each.untilMillis() + (each.end() == Firing.End.GAP ? validMillis : 0);
        ends.put(
            each.labels(), transition(each, endMillis, AlertState.FIRING, AlertState.INACTIVE));
      }
    }
    transitions.addAll(ends.values());
    return transitions;
  }

  private static AlertTransition transition(
      Firing firing, long atMillis, AlertState from, AlertState to) {
    return new AlertTransition(
        atMillis,
        firing.labels(),
        from,
        to,
        firing.activeMillis(),
        firing.value(),
        firing.annotations());
  }
}
