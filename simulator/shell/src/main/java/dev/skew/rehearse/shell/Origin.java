package dev.skew.rehearse.shell;

import dev.skew.world.topology.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where the connections of a tool start.
 *
 * @param machine null for the bastion
 * @param namespace the namespace of its pod; empty outside a pod
 * @param address the address of its pod; empty if the pod runs no server
 */
public record Origin(@Nullable NodeId machine, String namespace, String address) {
  /** Passes the origin to the programs in a pod, as {@code MACHINE/NAMESPACE/ADDRESS}. */
  public static final String VARIABLE = "SKEW_POD";

  public static Origin of(Hosts hosts, Call call) {
    String[] parts = call.variable(VARIABLE, "").split("/", -1);
    Optional<NodeId> machine = parts.length == 3 ? hosts.resolve(parts[0]) : Optional.empty();
    return machine.isPresent()
        ? new Origin(machine.get(), parts[1], parts[2])
        : new Origin(call.host(), "", "");
  }

  public boolean isPod() {
    return !namespace.isEmpty();
  }

  /** The value of {@link #VARIABLE}. */
  public String text() {
    return machine + "/" + namespace + "/" + address;
  }
}
