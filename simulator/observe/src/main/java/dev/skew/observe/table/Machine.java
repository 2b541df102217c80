package dev.skew.observe.table;

import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.node.TimeDaemon;
import dev.skew.world.topology.NodeId;
import dev.skew.world.topology.Region;
import dev.skew.world.version.Version;
import org.jspecify.annotations.Nullable;

/**
 * A machine with a monitoring agent.
 *
 * @param role the role, such as {@code etcd}
 * @param version the initially installed software version
 * @param handle null if no server runs, as on clients
 * @param timeDaemon null if the clock is not synchronized
 */
public record Machine(
    NodeId id,
    String role,
    Region region,
    Version version,
    @Nullable NodeHandle handle,
    @Nullable TimeDaemon timeDaemon) {

  /** Returns the server process, or null. */
  public @Nullable NodeProcess process() {
    return handle == null ? null : handle.process();
  }

  /** Whether the server is running and would respond to the agent. */
  public boolean answers() {
    return handle != null && handle.status().equals("running");
  }

  /** Returns the version of the running process, or else the initial one. */
  public Version runningVersion() {
    NodeProcess process = process();
    return process == null ? version : process.deployedVersion().orElse(version);
  }
}
