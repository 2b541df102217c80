package dev.skew.observe.log;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceJson;
import dev.skew.kernel.text.Keyword;
import dev.skew.world.topology.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * What a program writes when something happens.
 *
 * @param node whose program it is; null for the tools of operators
 * @param component the program
 * @param event what the line is about: its kind and its fields
 * @param estimatedBytes the heap of the line with its event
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

  /** How much a line matters to whoever wrote it. */
  public enum Level implements Keyword {
    DEBUG,
    INFO,
    WARN,
    ERROR
  }

  /** What happened, in kebab-case. */
  public String kind() {
    return event.kind();
  }

  /** The structured fields as a JSON object. */
  public String fields() {
    return new TraceJson().fieldsOf(event).toString();
  }
}
