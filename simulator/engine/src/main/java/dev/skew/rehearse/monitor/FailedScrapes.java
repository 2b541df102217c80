package dev.skew.rehearse.monitor;

import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.world.fault.Fault;
import java.util.List;

/**
 * Targets do not answer scrapes, while their servers work on. An empty name selects all.
 *
 * @param job the default name of a job
 * @param zone the region of the targets; clients and probes are in none
 * @param isInverted whether it selects the other zones instead
 */
public record FailedScrapes(String job, String service, String zone, boolean isInverted)
    implements Fault {

  public FailedScrapes {
    if (isInverted && zone.isEmpty()) {
      throw new IllegalArgumentException("other-zones requires --zone");
    }
  }

  public boolean covers(DiscoveredTarget target) {
    return (job.isEmpty() || job.equals(target.job().label()))
        && (service.isEmpty() || service.equals(target.service()))
        && (zone.isEmpty() || coversZoneOf(target));
  }

  private boolean coversZoneOf(DiscoveredTarget target) {
    boolean hasZone =
        !target.region().isEmpty()
            && !List.of(ScrapeJob.CLIENT, ScrapeJob.BLACKBOX).contains(target.job());
    return hasZone && zone.equals(target.region()) != isInverted;
  }
}
