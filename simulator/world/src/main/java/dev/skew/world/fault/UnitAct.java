package dev.skew.world.fault;

import dev.skew.kernel.text.Keyword;
import java.time.Duration;

/** An operator action on a server's process or machine. Each needs a machine that is running. */
public sealed interface UnitAct extends Fault {

  /** The time from the end of a process to the start of its successor. */
  Duration RESTART_DELAY = Duration.ofSeconds(1);

  @Override
  default boolean isRemedy() {
    return true;
  }

  /** Starts the process, unless it runs. */
  record Start() implements UnitAct {}

  /** Ends the process. It stays down until it is started. */
  record Stop() implements UnitAct {
    @Override
    public boolean holdsDown() {
      return true;
    }
  }

  /** Ends the process and starts a new one. */
  record Restart() implements UnitAct {
    @Override
    public Fault withoutCause() {
      return new NodeFault.Restart(RESTART_DELAY);
    }
  }

  /** Sends a signal to the process. */
  record Kill(Signal signal) implements UnitAct {}

  /** Shuts the machine down and boots it. */
  record Reboot() implements UnitAct {
    @Override
    public boolean holdsDown() {
      return true;
    }
  }

  /** Makes a failed unit inactive. */
  record ResetFailed() implements UnitAct {}

  /** The commands of systemctl that change a unit's links. */
  enum Install implements Keyword {
    ENABLE,
    DISABLE,
    MASK,
    UNMASK
  }

  /** The signals that end or continue a process. */
  enum Signal implements Keyword {
    TERM,
    KILL,
    CONT
  }
}
