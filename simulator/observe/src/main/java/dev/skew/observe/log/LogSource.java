package dev.skew.observe.log;

import dev.skew.kernel.TraceEvent;
import dev.skew.world.plugin.Plugin;
import java.util.Optional;

/** A system whose processes write logs. */
public interface LogSource extends Plugin {

  /** The line that a process writes about a trace event; empty for the events of other systems. */
  default Optional<LogLine> logLine(TraceEvent event) {
    return Optional.empty();
  }
}
