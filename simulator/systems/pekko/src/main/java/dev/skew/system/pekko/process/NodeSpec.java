package dev.skew.system.pekko.process;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What one node runs.
 *
 * @param hostName the name of its machine
 * @param nodes the names of all Pekko nodes, in the order of the topology
 * @param config the name of a resource; empty for {@code application.conf}, if there is one
 * @param settings values that replace those of the resource, by path
 */
public record NodeSpec(
    String hostName,
    List<String> nodes,
    String systemName,
    GuardianName guardian,
    Optional<String> adapter,
    Optional<String> config,
    Map<String, SettingValue> settings,
    long databaseLatencyNanos) {

  /** Artery's default port, on which every node listens. */
  public static final int PORT = 17355;
}
