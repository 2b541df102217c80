package dev.skew.world.node;

import java.util.Objects;

/**
 * A {@link Machine} for a process that shares a host with others, such as a container. Its host
 * controls it directly, so it has no actor.
 */
public final class GuestMachine {
  private final Machine machine;

  public GuestMachine(MachineSetup setup) {
    machine =
        new Machine(
            setup, command -> handle((NodeActor.Command) Objects.requireNonNull(command)), true);
  }

  /** Executes a command at once. It must not be called during a step of the process. */
  public void handle(NodeActor.Command command) {
    NodeActor.onCommand(machine, command);
  }
}
