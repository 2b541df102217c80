package dev.skew.system.postgres.patroni;

import dev.skew.kernel.RandomSource;
import dev.skew.rehearse.simulation.CoordinationPort;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;

/** What Patroni finds on its host at every start. */
public final class PatroniHost {

  private final CoordinationPort port;
  private final List<NodeId> hosts;
  private final PatroniSettings installed;
  private final String version;
  private final RandomSource random;
  private DynamicConfig config;
  private long lastRequest;

  /** Whether PostgreSQL would have kept running after Patroni's last exit. */
  boolean isLeftRunning;

  /**
   * @param hosts the hosts that member names resolve to
   */
  public PatroniHost(
      CoordinationPort port,
      List<NodeId> hosts,
      DynamicConfig config,
      PatroniSettings installed,
      String version,
      RandomSource random) {
    this.port = port;
    this.hosts = hosts;
    this.config = config;
    this.installed = installed;
    this.version = version;
    this.random = random;
  }

  public CoordinationPort port() {
    return port;
  }

  /** The configuration that it last read, which it keeps in {@code patroni.dynamic.json}. */
  public DynamicConfig config() {
    return config;
  }

  void setConfig(DynamicConfig latest) {
    config = latest;
  }

  Optional<NodeId> resolve(String member) {
    return hosts.stream().filter(each -> each.name().equals(member)).findFirst();
  }

  String version() {
    return version;
  }

  boolean hasWatchdog() {
    return installed.watchdog();
  }

  boolean checksOwner() {
    return installed.checksOwner();
  }

  RandomSource random() {
    return random;
  }

  long newRequestId() {
    return ++lastRequest;
  }
}
