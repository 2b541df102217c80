package dev.skew.system.host;

import dev.skew.kernel.TraceEvent;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogLine.Level;
import dev.skew.world.node.MachineChanged;
import dev.skew.world.node.ProcessPanicked;
import java.util.Optional;

/** The log lines of a machine, its NTP daemon and its supervisor. */
final class HostLogLines {

  /** The component name for generic process messages. */
  private static final String SERVER = "server";

  private HostLogLines() {}

  static Optional<LogLine> of(TraceEvent event) {
    return TimeLogLines.of(event).or(() -> ofProcess(event)).or(() -> KernelLogLines.of(event));
  }

  /** A killed or paused process logs nothing. */
  private static Optional<LogLine> ofProcess(TraceEvent event) {
    if (event instanceof MachineChanged changed) {
      return changed.status().equals("booting")
          ? Optional.of(
              new LogLine(
                  changed.node(),
                  Level.INFO,
                  SERVER,
                  "starting",
                  new ProcessStarting(changed.node())))
          : Optional.empty();
    }

    if (event instanceof ProcessPanicked panicked) {
      return Optional.of(
          new LogLine(panicked.node(), Level.ERROR, SERVER, panicked.message(), event));
    }
    return Optional.empty();
  }
}
