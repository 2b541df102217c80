package dev.skew.map.coverage;

import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.scenario.DraftFacts;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.rehearse.scenario.Scraping;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * What a map depends on in the monitoring of a system.
 *
 * @param assumed the services that are taken to be scraped, although no input says so
 * @param unscraped the services that Prometheus does not scrape
 */
public record ScrapeFacts(List<String> assumed, List<String> unscraped) {

  public static ScrapeFacts of(Scenario system) {
    Set<String> assumed = new LinkedHashSet<>();
    Set<String> unscraped = new LinkedHashSet<>();
    for (DiscoveredTarget target : DiscoveredTarget.of(system)) {
      if (!ScrapeJob.ofServices().contains(target.job())
          || DraftFacts.of(system).added().contains(target.service())) {
        continue;
      }
      Scraping scraping = target.settings(system.monitoring()).scraping();
      if (!scraping.hasMetrics()) {
        unscraped.add(target.service());
      } else if (scraping.isAssumed()) {
        assumed.add(target.service());
      }
    }
    return new ScrapeFacts(List.copyOf(assumed), List.copyOf(unscraped));
  }

  /** The service of a target, or else the job of its exporter. */
  public static String nameOf(DiscoveredTarget target) {
    return ScrapeJob.ofServices().contains(target.job()) ? target.service() : target.job().label();
  }
}
