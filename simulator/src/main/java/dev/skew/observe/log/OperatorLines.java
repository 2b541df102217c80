package dev.skew.observe.log;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.world.fault.DeployFault;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.FaultEvent;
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
  private record Audited(String kind, String command, String nodes) implements TraceEvent {

    @Override
    public void describe(TraceFields fields) {
      fields.put("command", command).put("nodes", nodes);
    }
  }

  /** The line of the audit log on it; none where it is nobody's doing. */
  public static Optional<LogLine> of(FaultEvent event) {
    Fault fault = event.command().fault();
    if (fault instanceof DeployFault) {
      return deploy(event);
    }
    if (!fault.isOperatorAct()) {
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

  /** The plan of a deploy is the scenario's; the pipeline that carries it out names the nodes. */
  private static Optional<LogLine> deploy(FaultEvent event) {
    if (event instanceof FaultEvent.Injected begun) {
      String nodes = names(begun.nodes());
      return line(Level.INFO, "deploy to " + nodes, new Audited("deploy", "deploy", nodes));
    }
    if (event instanceof FaultEvent.Cleared ended) {
      String nodes = names(ended.nodes());
      return line(
          Level.INFO, "deploy to " + nodes + " completed", new Audited("deploy-ended", "", nodes));
    }
    return event instanceof FaultEvent.Refused refused
        ? line(
            Level.ERROR,
            "deploy rejected: " + refused.reason(),
            new Audited("deploy-refused", "", ""))
        : Optional.empty();
  }

  private static Optional<LogLine> act(
      FaultEvent event, Level level, String kind, String message, List<NodeId> nodes) {
    return line(level, message, new Audited(kind, event.line(), names(nodes)));
  }

  private static Optional<LogLine> line(Level level, String message, Audited audited) {
    return Optional.of(new LogLine(null, level, "audit", message, audited));
  }

  private static String names(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::name).collect(Collectors.joining(", "));
  }
}
