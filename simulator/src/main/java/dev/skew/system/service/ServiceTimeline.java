package dev.skew.system.service;

import dev.skew.kernel.TraceEvent;
import dev.skew.world.service.ServiceEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Converts service events to timeline entries; a recurring problem is reported once. */
final class ServiceTimeline {

  /** The event types that can produce an entry. */
  static final List<Class<? extends TraceEvent>> EVENT_TYPES =
      List.of(
          ServiceEvent.BreakerChanged.class,
          ServiceEvent.CallRefused.class,
          ServiceEvent.CallWithheld.class,
          ServiceEvent.AttemptEnded.class);

  private final Set<String> reported = new HashSet<>();

  Optional<String> of(ServiceEvent event) {
    if (event instanceof ServiceEvent.BreakerChanged changed) {
      return Optional.of(
          changed.node()
              + ": circuit breaker on "
              + changed.edge()
              + " is "
              + changed.to().label());
    }
    if (event instanceof ServiceEvent.CallRefused refused) {
      return once(refused.service() + " is rejecting requests: " + refused.reason());
    }
    if (event instanceof ServiceEvent.CallWithheld withheld
        && !withheld.reason().equals("breaker")) {
      return once(withheld.edge() + " is suppressing calls: " + withheld.reason());
    }
    if (event instanceof ServiceEvent.AttemptEnded ended && ended.outcome().equals("timeout")) {
      return once("first timeout on " + ended.edge());
    }
    return Optional.empty();
  }

  private Optional<String> once(String line) {
    return reported.add(line) ? Optional.of(line) : Optional.empty();
  }
}
