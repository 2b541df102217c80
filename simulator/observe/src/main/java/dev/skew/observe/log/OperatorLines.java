package dev.skew.observe.log;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Creates the audit log lines for operator actions and their results. Other faults use the same
 * grammar, but are not logged.
 */
public final class OperatorLines {

  private static final String STARTED = "operator-act";
  private static final String REFUSED = "operator-act-refused";
  private static final String ENDED = "operator-act-ended";

  private OperatorLines() {}

  /**
   * A line of the audit log.
   *
   * @param kind {@code operator-act} or {@code deploy}, optionally with a suffix for the outcome
   * @param description stands for the command wherever the line is shown
   */
  public record AuditEvent(String kind, String command, String description, String nodes)
      implements TraceEvent {
    public AuditEvent(String kind, String command, String nodes) {
      this(kind, command, command, nodes);
    }

    /** Whether the message of its line starts with the description. */
    public boolean isQuotedInMessage() {
      return kind.equals(STARTED) || kind.equals(REFUSED) || isEnd();
    }

    public boolean isEnd() {
      return kind.equals(ENDED);
    }

    public List<String> nodeNames() {
      return nodes.isEmpty() ? List.of() : List.of(nodes.split(", "));
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("command", description).put("nodes", nodes);
    }
  }

  /** Returns the audit line for an event; empty unless it is an operator action. */
  public static Optional<LogLine> of(FaultEvent event) {
    if (!event.command().fault().isOperatorAct() || event.command().fault().isTelemetryOnly()) {
      return Optional.empty();
    }
    if (event instanceof FaultEvent.Injected injected) {
      return auditLine(event, Level.INFO, STARTED, event.description(), injected.nodes());
    }
    if (event instanceof FaultEvent.Refused refused) {
      String message = event.description() + ": " + refused.reason();
      return auditLine(event, Level.ERROR, REFUSED, message, List.of());
    }
    if (event instanceof FaultEvent.Answered answered) {
      Level level = answered.done() ? Level.INFO : Level.ERROR;
      return auditLine(event, level, "operator-act-answered", answered.answer(), List.of());
    }
    return event instanceof FaultEvent.Cleared cleared
        ? auditLine(event, Level.INFO, ENDED, event.description(), cleared.nodes())
        : Optional.empty();
  }

  private static Optional<LogLine> auditLine(
      FaultEvent event, Level level, String kind, String message, List<NodeId> nodes) {
    return line(
        level, message, new AuditEvent(kind, event.line(), event.description(), names(nodes)));
  }

  public static Optional<LogLine> line(Level level, String message, AuditEvent auditEvent) {
    return Optional.of(new LogLine(null, level, "audit", message, auditEvent));
  }

  public static String names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::name).collect(Collectors.joining(", "));
  }
}
