package dev.skew.system.service;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceEvent;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.rehearse.scenario.ComposeFacts;
import dev.skew.world.application.Application;
import dev.skew.world.application.Directory;
import dev.skew.world.application.Kind;
import dev.skew.world.application.Span;
import dev.skew.world.application.Tracing;
import dev.skew.world.service.EdgeName;
import dev.skew.world.service.ServiceEvent;
import dev.skew.world.service.ServiceEvent.AttemptEnded;
import dev.skew.world.service.ServiceEvent.CallRefused;
import dev.skew.world.service.ServiceEvent.CallWithheld;
import dev.skew.world.service.Status;
import dev.skew.world.topology.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * The log lines of services: failures, retries and changes. The access log comes from spans, and an
 * external service has no log.
 *
 * @param logsResponses whether a caller logs the error responses of a service
 */
record ServiceLogLines(
    Application application, Directory directory, boolean logsResponses, ComposeFacts compose) {
  private static final String UNRESOLVED = "unresolved";
  private static final String UNREACHABLE = "unreachable";
  private static final String TIMEOUT = "timeout";

  Optional<LogLine> of(TraceEvent event) {
    if (event instanceof RolloutEvent.VersionStarted started) {
      return line(started.node(), event, Level.INFO, "started version " + started.version(), 1);
    }
    if (event instanceof RolloutEvent.ConfigReloaded reloaded) {
      String message =
          "configuration reloaded, revision %d: %s changed"
              .formatted(reloaded.revision(), String.join(", ", reloaded.variables()));
      return line(reloaded.node(), event, Level.INFO, message, 1);
    }
    return event instanceof ServiceEvent own ? ofCall(own).or(() -> ofWork(own)) : Optional.empty();
  }

  static LogLine withTrace(LogLine line, Span.Context request) {
    String message = line.message() + " trace_id=" + Tracing.idOf(request);
    return new LogLine(
        line.node(),
        line.level(),
        line.component(),
        message,
        line.event(),
        line.estimatedBytes() + 40);
  }

  private Optional<LogLine> ofCall(ServiceEvent event) {
    if (event instanceof ServiceEvent.AttemptSent sent && sent.attempt() > 1) {
      String message =
          "retrying request to " + calleeOf(sent.edge()) + ", attempt " + sent.attempt();
      return line(event, Level.INFO, message, sent.count());
    }
    if (event instanceof AttemptEnded ended && isLogged(ended)) {
      return ended(ended);
    }
    if (event instanceof CallWithheld withheld) {
      return withheld(withheld);
    }
    if (event instanceof CallRefused refused) {
      return line(event, Level.WARN, refusal(refused), refused.count());
    }
    if (event instanceof ServiceEvent.TokenRejected token) {
      String message =
          "token of %s %s %s, returning 401"
              .formatted(
                  token.caller().name(),
                  token.isEarly() ? "is not valid before" : "expired at",
                  Instant.ofEpochSecond(token.boundNanos() / SimTime.SECOND));
      return line(event, Level.WARN, message, token.count());
    }
    if (event instanceof ServiceEvent.BreakerChanged changed) {
      String message =
          "circuit breaker for %s changed to %s from %s"
              .formatted(calleeOf(changed.edge()), changed.to().label(), changed.from().label());
      return line(event, Level.WARN, message, 1);
    }
    return Optional.empty();
  }

  private Optional<LogLine> ofWork(ServiceEvent event) {
    if (event instanceof ServiceEvent.HandlerFailed failed) {
      String message =
          "unhandled exception"
              + (failed.handler().isEmpty() ? "" : " in " + failed.handler())
              + (failed.isMessage() ? " while processing a message" : "");
      return line(event, Level.ERROR, message, failed.count());
    }
    if (event instanceof ServiceEvent.HealthChanged health) {
      return line(event, health.up() ? Level.INFO : Level.WARN, health(health), 1);
    }
    if (event instanceof ServiceEvent.StartupFailed failed) {
      String message = "cannot start: the call to %s failed; retrying";
      return line(event, Level.ERROR, message.formatted(compose.ownName(failed.dependency())), 1);
    }
    if (event instanceof ServiceEvent.StartupCompleted) {
      return line(event, Level.INFO, "startup completed, ready to serve", 1);
    }
    if (event instanceof ServiceEvent.JobEnded job) {
      String message =
          "job %s %s after %dms"
              .formatted(
                  job.job(),
                  job.succeeded() ? "completed" : "failed",
                  job.elapsedNanos() / SimTime.MILLISECOND);
      return line(event, job.succeeded() ? Level.INFO : Level.ERROR, message, 1);
    }
    if (event instanceof ServiceEvent.DeadLettered dead) {
      String message = "moved message from partition %d to the dead-letter queue";
      return line(event, Level.WARN, message.formatted(dead.partition()), dead.count());
    }
    return Optional.empty();
  }

  /** A client error that an endpoint answers in normal operation is a success. */
  private boolean isLogged(AttemptEnded ended) {
    return !ended.outcome().equals(Status.OK.label())
        && (ended.code() == 0 || (logsResponses && ended.code() >= 400));
  }

  private Optional<LogLine> ended(AttemptEnded ended) {
    Kind caller = kindOf(ended.edge().from());
    if (caller instanceof Kind.Ingress) {
      String message = "%s, upstream: %s".formatted(upstreamFailure(ended), ended.instance());
      return line(ended, Level.ERROR, message, ended.count());
    }
    return line(ended, Level.WARN, failurePrefix(caller) + failure(ended), ended.count());
  }

  private static String failurePrefix(Kind caller) {
    if (caller instanceof Kind.MessageQueue) {
      return "delivery failed: ";
    }
    return caller instanceof Kind.Prober ? "probe failed: " : "";
  }

  private String failure(AttemptEnded ended) {
    String to = calleeOf(ended.edge());
    return switch (ended.outcome()) {
      case TIMEOUT -> "request timed out waiting for " + to;
      case UNRESOLVED -> "lookup " + hostOf(ended.edge().to()) + ": " + ended.detail();
      case UNREACHABLE ->
          ended.detail().isEmpty()
              ? "lost connection to " + to
              : "connection to " + to + " failed: " + ended.detail();
      default ->
          ended.code() == 0
              ? "query to " + to + " failed: " + ended.detail()
              : (kindOf(ended.edge().to()) instanceof Kind.External ? to : ended.instance())
                  + " returned "
                  + status(ended.code());
    };
  }

  /** The failure as nginx words it. */
  private String upstreamFailure(AttemptEnded ended) {
    return switch (ended.outcome()) {
      case TIMEOUT ->
          "upstream timed out (110: Connection timed out) while reading response header";
      case UNRESOLVED -> calleeOf(ended.edge()) + " could not be resolved (" + ended.detail() + ")";
      case UNREACHABLE ->
          ended.detail().isEmpty()
              ? "upstream refused or prematurely closed connection"
              : "connect() failed (" + ended.detail() + ") while connecting to upstream";
      default -> "upstream returned " + status(ended.code());
    };
  }

  private static String status(int code) {
    return code
        + switch (code) {
          case 401 -> " Unauthorized";
          case 404 -> " Not Found";
          case 429 -> " Too Many Requests";
          case 500 -> " Internal Server Error";
          case 502 -> " Bad Gateway";
          case 503 -> " Service Unavailable";
          case 504 -> " Gateway Timeout";
          default -> "";
        };
  }

  private Optional<LogLine> withheld(CallWithheld withheld) {
    String to = calleeOf(withheld.edge());
    return switch (withheld.reason()) {
      case "pool" ->
          line(
              withheld,
              Level.ERROR,
              "pool %s: connection is not available, %s".formatted(to, withheld.detail()),
              withheld.count());
      case "no-instance" ->
          line(
              withheld,
              Level.ERROR,
              kindOf(withheld.edge().from()) instanceof Kind.Ingress
                  ? "no live upstreams, upstream: " + to
                  : "connection to " + to + " failed: connection refused",
              withheld.count());
      default ->
          line(
              withheld,
              Level.WARN,
              "skipped request to " + to + ": " + withheld.reason(),
              withheld.count());
    };
  }

  private static String refusal(CallRefused refused) {
    return switch (refused.reason()) {
      case "handshake" ->
          "SSL_do_handshake() failed (alert %s) while SSL handshaking".formatted(refused.alert())
              + (refused.client().isEmpty() ? "" : ", client: " + refused.client());
      case "not-found" -> "no handler for the requested path, returning 404";
      case "unauthorized" -> "invalid credentials, returning 401";
      case "worker-timeout" -> "worker timed out; closed its connection and started another";
      case "max-memory" -> "rejected write: used memory has reached the limit";
      case "heap" -> "out of memory: no space left in the heap";
      case "max-length" -> "rejected message: the queue is at its maximum length";
      default -> "rejected request: " + refused.reason();
    };
  }

  /** An ingress words it as HAProxy does. */
  private String health(ServiceEvent.HealthChanged health) {
    if (kindOf(health.edge().from()) instanceof Kind.Ingress) {
      String state = health.up() ? "UP, health checks passed" : "DOWN, health checks failed";
      return "Server %s/%s is %s".formatted(calleeOf(health.edge()), health.peer(), state);
    }
    return "consumer "
        + health.peer()
        + (health.up() ? " has rejoined" : " has missed its heartbeats");
  }

  private String hostOf(String service) {
    return kindOf(service) instanceof Kind.Ingress ingress && !ingress.host().isEmpty()
        ? ingress.host()
        : compose.ownName(service);
  }

  private String calleeOf(EdgeName edge) {
    return compose.ownName(edge.to());
  }

  private Kind kindOf(String service) {
    return application.kindOf(service);
  }

  private Optional<LogLine> line(ServiceEvent event, Level level, String message, int count) {
    return line(event.node(), event, level, message, count);
  }

  /**
   * @param count the real lines that it stands for
   */
  private Optional<LogLine> line(
      NodeId node, TraceEvent event, Level level, String message, int count) {
    String service = ServicePlan.serviceOf(directory.configuredAs(node).name());
    String text = count == 1 ? message : message + " (repeated " + count + " times)";
    return kindOf(service) instanceof Kind.External
        ? Optional.empty()
        : Optional.of(new LogLine(node, level, service, text, event));
  }
}
