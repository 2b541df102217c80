package dev.skew.observe.log;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceJson;
import dev.skew.kernel.text.Keyword;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A log line of a simulated program.
 *
 * @param node the node that wrote it; null for operator tools, and for an event that names its
 *     {@link Origin}
 * @param component the program
 * @param event provides the line's kind and fields
 * @param estimatedBytes the heap used by the line and its event
 */
public record LogLine(
    @Nullable NodeId node,
    Level level,
    String component,
    String message,
    TraceEvent event,
    long estimatedBytes) {

  public LogLine(
      @Nullable NodeId node, Level level, String component, String message, TraceEvent event) {
    this(node, level, component, message, event, 250);
  }

  public enum Level implements Keyword {
    DEBUG,
    INFO,
    WARN,
    ERROR
  }

  /** An event of a component that runs on no simulated node. */
  public interface Origin {
    /** What logs show in place of a node. */
    String origin();
  }

  /** Whether an operator's tool wrote it. */
  public boolean isOfOperator() {
    return node == null && !(event instanceof Origin);
  }

  /** Returns the event kind, in kebab-case. */
  public String kind() {
    return event.kind();
  }

  /** The structured fields as a JSON object. */
  public String fields() {
    return new TraceJson().fieldsOf(event).toString();
  }
}
