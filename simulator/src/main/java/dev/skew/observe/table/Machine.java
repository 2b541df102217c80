package dev.skew.observe.table;

import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.NodeProcess;
import dev.skew.world.node.TimeDaemon;
import dev.skew.world.topology.NodeId;
import dev.skew.world.topology.Region;
import dev.skew.world.version.Version;
import org.jspecify.annotations.Nullable;

/**
 * A machine with a monitoring agent on it.
 *
 * @param role as {@code etcd}
 * @param version of its software as it was installed first
 * @param handle null where no server runs, as on clients
 * @param timeDaemon null where the clock is left alone
 */
public record Machine(
    NodeId id,
    String role,
    Region region,
    Version version,
    @Nullable NodeHandle handle,
    @Nullable TimeDaemon timeDaemon) {

  /** What runs on it, or nothing. */
  public @Nullable NodeProcess process() {
    return handle == null ? null : handle.process();
  }

  /** Whether an agent that asks the server gets an answer. */
  public boolean answers() {
    return handle != null && handle.status().equals("running");
  }

  /** The version of the running process, or else the one that was installed first. */
  public Version runningVersion() {
    NodeProcess process = process();
    return process == null ? version : process.deployedVersion().orElse(version);
  }
}
