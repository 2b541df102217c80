package dev.skew.observe.log;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.Optional;

/** Creates the log lines of clients for timeouts and retries. */
final class ClientLines {

  private ClientLines() {}

  /** A log event about a client request. */
  private record RequestEvent(String kind, Invocation invocation) implements TraceEvent {

    @Override
    public void describe(TraceFields fields) {
      fields.put("client", invocation.client().name()).put("node", invocation.node().name());
      fields.put("id", invocation.id());
      invocation.operation().describe(fields);
    }
  }

  static LogLine retried(Invocation invocation, int retry) {
    String message = "retrying request for " + firstKey(invocation) + ", retry " + retry;
    return line(Level.INFO, message, new RequestEvent("request-retried", invocation));
  }

  static Optional<LogLine> completed(Invocation invocation, Completion completion) {
    return completion.error().equals(Completion.TIMED_OUT)
        ? Optional.of(
            line(
                Level.WARN,
                "request timed out for " + firstKey(invocation),
                new RequestEvent("request-timed-out", invocation)))
        : Optional.empty();
  }

  private static String firstKey(Invocation invocation) {
    return invocation.operation().keys().get(0);
  }

  private static LogLine line(Level level, String message, RequestEvent event) {
    return new LogLine(event.invocation().client(), level, "client", message, event);
  }
}
