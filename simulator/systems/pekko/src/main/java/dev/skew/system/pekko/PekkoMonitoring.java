package dev.skew.system.pekko;

import dev.skew.kernel.TraceEvent;
import dev.skew.observe.log.LogLine;
import dev.skew.rehearse.system.SimulatedSystem;
import dev.skew.system.pekko.cluster.PekkoEvent;
import java.util.Optional;

/** What the Pekko nodes offer to monitoring. */
interface PekkoMonitoring extends SimulatedSystem {

  /** The port of Kamon's Prometheus reporter. */
  @Override
  default int metricsPort() {
    return 9095;
  }

  @Override
  default Optional<LogLine> logLine(TraceEvent event) {
    if (!(event instanceof PekkoEvent.Logged logged)) {
      return Optional.empty();
    }
    LogLine.Level level = LogLine.Level.valueOf(logged.line().level().name());
    String message = logged.line().logger() + " - " + logged.line().message();
    return Optional.of(
        new LogLine(logged.node(), level, name(), message, event, 250L + message.length()));
  }
}
