package dev.skew.system.postgres.cluster;

import dev.skew.rehearse.meter.Replicas;
import java.util.List;

/** How far the running standbys are behind the newest primary. */
record StandbyLag(Servers servers) implements Replicas {

  @Override
  public List<Lag> lags(long atNanos) {
    return servers
        .standbys()
        .map(each -> new Lag(servers.lagNanos(each, atNanos), Servers.delayNanos(each)))
        .toList();
  }

  @Override
  public boolean haveDiverged(long atNanos) {
    return servers.primaries().size() > 1 || servers.divergedServers() > 0;
  }
}
