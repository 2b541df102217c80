package dev.skew.setup.draft;

import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Target;
import java.util.Optional;

/** One target of one job of the team's Prometheus. */
record Scrape(ScrapeConfig job, Target target) {

  /** Returns empty if discovery or a placeholder decides it. */
  Optional<String> jobLabel() {
    return target.labels().value("job").filter(name -> !name.isEmpty());
  }
}
