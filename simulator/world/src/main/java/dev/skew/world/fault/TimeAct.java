package dev.skew.world.fault;

import java.util.List;

/** An operator action on the NTP daemon of a node. */
public sealed interface TimeAct extends Fault {

  @Override
  default boolean isRemedy() {
    return true;
  }

  /**
   * Starts to poll a source.
   *
   * @param isTemporary whether the configuration file is left alone, so that a restart undoes it
   * @param skipsBurst whether chronyd polls it at the normal interval from the start
   */
  record AddSource(String name, boolean isTemporary, boolean skipsBurst) implements TimeAct {}

  /**
   * Stops polling a source.
   *
   * @param isTemporary whether the configuration file is left alone, so that a restart undoes it
   */
  record RemoveSource(String name, boolean isTemporary) implements TimeAct {}

  /** Replaces the servers in the configuration file. The daemon reads it when it restarts. */
  record Configure(List<String> servers) implements TimeAct {
    public Configure {
      servers = List.copyOf(servers);
    }
  }

  /** Restarts the daemon, which then corrects the clock by its own startup rules. */
  record Restart() implements TimeAct {}

  /** Makes chronyd step the clock by the offset that it has yet to slew. */
  record MakeStep() implements TimeAct {}
}
