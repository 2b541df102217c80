package dev.skew.rehearse.drill;

import dev.skew.kernel.SimTime;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.drill.ResponseClock.Start;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.AlertingConfig;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/** Finds when the responders were called to each incident. */
public final class Callouts {

  /** With little traffic, the last failed request can be this much earlier than the mitigation. */
  private static final long REQUEST_GAP_NANOS = 10 * SimTime.SECOND;

  private final LongFunction<List<Callout>> pagesSince;

  /** Creates the callouts for a run without monitoring, in which nothing pages. */
  Callouts() {
    this.pagesSince = since -> List.of();
  }

  Callouts(Monitoring monitoring, AlertingConfig alerting, LongSupplier nowNanos) {
    Routing routing = alerting.routingFor(monitoring.scenario());
    this.pagesSince =
        since -> Callout.pages(alerts(monitoring, routing, nowNanos.getAsLong()), routing, since);
  }

  /**
   * The alerts that call responders. Only the silences of the timeline apply, so that a responder
   * cannot delay the start of the clock.
   */
  public static AlertHistory alerts(Monitoring monitoring, Routing routing, long atNanos) {
    return monitoring.alertsSilencedBy(entry -> !Run.isCommandId(entry), routing, atNanos);
  }

  /** The first page of an incident, or else the call from support, which may lie in the future. */
  Callout of(DrillIncident incident) {
    long supportNanos = incident.startNanos() + Callout.SUPPORT_DELAY.toNanos();
    return pagesSince.apply(incident.startNanos()).stream()
        .filter(each -> each.atNanos() <= supportNanos)
        .findFirst()
        .orElse(new Callout(supportNanos, List.of()));
  }

  /** A fault that begins while an earlier one is unresolved finds the responders already called. */
  ResponseClock clock(DrillIncident incident, List<DrillIncident> all, RecoveryTracker recovery) {
    DrillIncident first =
        all.stream()
            .filter(
                each ->
                    each.equals(incident) || recovery.resolvedNanos(each) > incident.startNanos())
            .findFirst()
            .orElse(incident);
    Callout callout = of(first);
    long mitigatedNanos = recovery.mitigatedNanos(incident);
    boolean isRelieved =
        mitigatedNanos > incident.startNanos()
            && mitigatedNanos > recovery.harm().firstActionNanos() - REQUEST_GAP_NANOS;
    long relievedNanos = isRelieved ? mitigatedNanos : RecoveryTracker.NEVER;
    if (callout.atNanos() < incident.startNanos()) {
      return new ResponseClock(incident.startNanos(), relievedNanos, Start.FAULT);
    }
    Start call =
        recovery.resolvedNanos(first) > callout.atNanos() ? Start.CALL : Start.AVOIDED_CALL;
    return new ResponseClock(
        callout.atNanos(), relievedNanos, callout.isPage() ? Start.PAGE : call);
  }
}
