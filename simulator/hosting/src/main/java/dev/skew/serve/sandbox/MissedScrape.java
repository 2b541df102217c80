package dev.skew.serve.sandbox;

import dev.skew.map.trial.TuningTrial;
import dev.skew.rehearse.monitor.Monitoring;
import java.util.List;
import java.util.Objects;

/**
 * The first scrape of some nodes after a time, which fails.
 *
 * @param at virtual seconds since the start
 */
public record MissedScrape(double at, List<String> nodes) {

  public MissedScrape {
    if (!Double.isFinite(at)
        || at < 0
        || nodes == null
        || nodes.stream().anyMatch(Objects::isNull)) {
      throw new IllegalArgumentException("requires at (virtual seconds) and a list of nodes");
    }
    nodes = List.copyOf(nodes);
  }

  void applyTo(Monitoring monitoring) {
    new TuningTrial.Event("missed-scrape", 0, Math.round(at * 1000), nodes).applyTo(monitoring);
  }
}
