package dev.skew.system.service;

import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.world.service.ServiceEvent;
import java.util.Optional;

/** Log lines of services for failed and retried calls; successful calls appear only in metrics. */
final class ServiceLogLines {

  private ServiceLogLines() {}

  static Optional<LogLine> of(ServiceEvent event) {
    if (event instanceof ServiceEvent.AttemptSent sent) {
      String from = sent.edge().from();
      String message = "retrying request to " + sent.edge().to() + ", attempt " + sent.attempt();
      return sent.attempt() == 1 ? Optional.empty() : line(event, Level.INFO, from, message);
    }
    if (event instanceof ServiceEvent.AttemptEnded ended) {
      return ended(ended);
    }
    if (event instanceof ServiceEvent.CallWithheld withheld) {
      String message = "skipped request to " + withheld.edge().to() + ": " + withheld.reason();
      return line(event, Level.WARN, withheld.edge().from(), message);
    }
    if (event instanceof ServiceEvent.CallRefused refused) {
      String message = "rejected request: " + refused.reason();
      return line(event, Level.WARN, refused.service(), message);
    }
    if (event instanceof ServiceEvent.BreakerChanged changed) {
      String message =
          "circuit breaker for %s changed to %s from %s"
              .formatted(changed.edge().to(), changed.to().label(), changed.from().label());
      return line(event, Level.WARN, changed.edge().from(), message);
    }
    return Optional.empty();
  }

  private static Optional<LogLine> ended(ServiceEvent.AttemptEnded ended) {
    String to = ended.edge().to();
    return switch (ended.outcome()) {
      case "timeout" ->
          line(ended, Level.WARN, ended.edge().from(), "request timed out waiting for " + to);
      case "unreachable" ->
          line(ended, Level.WARN, ended.edge().from(), "lost connection to " + to);
      default -> Optional.empty();
    };
  }

  private static Optional<LogLine> line(
      ServiceEvent event, Level level, String service, String message) {
    return Optional.of(new LogLine(event.node(), level, service, message, event));
  }
}
