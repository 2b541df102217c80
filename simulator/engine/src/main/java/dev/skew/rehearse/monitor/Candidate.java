package dev.skew.rehearse.monitor;

import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** An endpoint under a profile, which service discovery may list. Equal only to itself. */
final class Candidate {
  private final ScrapeEndpoint endpoint;
  private final ScrapeTarget lasting;
  private final BooleanSupplier isListed;

  Candidate(ScrapeEndpoint endpoint, DiscoveredTarget.Resolved resolved, BooleanSupplier isListed) {
    this.endpoint = endpoint;
    this.lasting =
        new ScrapeTarget(
            resolved.labels(), endpoint, endpoint::respond, Optional.of(resolved.config()));
    this.isListed = isListed;
  }

  /** A copy whose scrapes have no effect on those of this candidate. */
  Candidate forAnotherScraper() {
    return new Candidate(
        endpoint.forAnotherScraper(),
        new DiscoveredTarget.Resolved(lasting.labels(), lasting.config().orElseThrow()),
        isListed);
  }

  ScrapeEndpoint endpoint() {
    return endpoint;
  }

  boolean isListed() {
    return isListed.getAsBoolean();
  }

  /**
   * The series that it may export later, without target labels.
   *
   * @param isWanted selects metrics by name, unless relabeling may rename them
   */
  List<Labels> failureSeries(Predicate<String> isWanted) {
    if (lasting.config().orElseThrow().metricRelabeling().isPresent()) {
      return endpoint.failureSeries();
    }
    return endpoint.failureSeries(isWanted).stream()
        .filter(each -> isWanted.test(each.metric()))
        .toList();
  }

  /** The target with all its series. */
  ScrapeTarget target() {
    return withRecent(lasting);
  }

  /** The target with only the series that can have a past. */
  ScrapeTarget lasting() {
    return lasting;
  }

  /** Adds the series that have no past to a target. */
  ScrapeTarget withRecent(ScrapeTarget target) {
    return new ScrapeTarget(
        target.labels(),
        sink -> {
          target.exporter().collect(sink);
          endpoint.collectRecent(sink);
        },
        target.request(),
        target.config());
  }
}
