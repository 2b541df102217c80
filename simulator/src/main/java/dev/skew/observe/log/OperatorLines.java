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
 * What the tools of operators write: who did what, and the tool's answer. What goes wrong by itself
 * comes through the same grammar, and has no line.
 */
public final class OperatorLines {

  private OperatorLines() {}

  /**
   * A line of the audit log.
   *
   * @param kind {@code operator-act}, {@code deploy}, or one of these with what became of it
   */
  public record Audited(String kind, String command, String nodes) implements TraceEvent {

    @Override
    public void describe(TraceFields fields) {
      fields.put("command", command).put("nodes", nodes);
    }
  }

  /** The line of the audit log on it; none where it is nobody's doing. */
  public static Optional<LogLine> of(FaultEvent event) {
    if (!event.command().fault().isOperatorAct() || event.command().fault().isTelemetryOnly()) {
      return Optional.empty();
    }
    if (event instanceof FaultEvent.Injected begun) {
      return act(event, Level.INFO, "operator-act", event.line(), begun.nodes());
    }
    if (event instanceof FaultEvent.Refused refused) {
      String what = event.line() + ": " + refused.reason();
      return act(event, Level.ERROR, "operator-act-refused", what, List.of());
    }
    if (event instanceof FaultEvent.Answered answered) {
      Level level = answered.done() ? Level.INFO : Level.ERROR;
      return act(event, level, "operator-act-answered", answered.answer(), List.of());
    }
    return event instanceof FaultEvent.Cleared ended
        ? act(event, Level.INFO, "operator-act-ended", event.line(), ended.nodes())
        : Optional.empty();
  }

  private static Optional<LogLine> act(
      FaultEvent event, Level level, String kind, String message, List<NodeId> nodes) {
    return line(level, message, new Audited(kind, event.line(), names(nodes)));
  }

  public static Optional<LogLine> line(Level level, String message, Audited audited) {
    return Optional.of(new LogLine(null, level, "audit", message, audited));
  }

  public static String names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::name).collect(Collectors.joining(", "));
  }
}
