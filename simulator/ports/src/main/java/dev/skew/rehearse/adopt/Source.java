package dev.skew.rehearse.adopt;

import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.ScrapeJob;

/**
 * The targets that share adopted labels.
 *
 * @param service empty unless the job scrapes the instances of services
 */
record Source(ScrapeJob job, String service) {
  static Source of(DiscoveredTarget target) {
    boolean isService = ScrapeJob.ofServices().contains(target.job());
    return new Source(target.job(), isService ? target.service() : "");
  }

  boolean isService() {
    return !service.isEmpty();
  }
}
