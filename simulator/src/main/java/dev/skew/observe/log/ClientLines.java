package dev.skew.observe.log;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;
import java.util.Optional;

/** What clients write: that they waited in vain, and ask again. */
final class ClientLines {

  private ClientLines() {}

  /** What a client has to say of one of its requests. */
  private record Asked(String kind, Invocation invocation) implements TraceEvent {

    @Override
    public void describe(TraceFields fields) {
      fields.put("client", invocation.client().name()).put("node", invocation.node().name());
      fields.put("id", invocation.id());
      invocation.operation().describe(fields);
    }
  }

  static LogLine retried(Invocation invocation, int retry) {
    String message = "retrying request for " + what(invocation) + ", retry " + retry;
    return line(Level.INFO, message, new Asked("request-retried", invocation));
  }

  static Optional<LogLine> completed(Invocation invocation, Completion completion) {
    return completion.error().equals(Completion.TIMED_OUT)
        ? Optional.of(
            line(
                Level.WARN,
                "request timed out for " + what(invocation),
                new Asked("request-timed-out", invocation)))
        : Optional.empty();
  }

  private static String what(Invocation invocation) {
    return invocation.operation().keys().get(0);
  }

  private static LogLine line(Level level, String message, Asked event) {
    return new LogLine(event.invocation().client(), level, "client", message, event);
  }
}
