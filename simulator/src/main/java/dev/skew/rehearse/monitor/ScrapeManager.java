package dev.skew.rehearse.monitor;

import dev.skew.kernel.SimTime;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.observe.telemetry.Scraper;
import dev.skew.rehearse.monitor.TelemetryTargets.Candidate;
import dev.skew.rehearse.simulation.Onlooker;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.Function;

/** Drives a scraper and keeps its targets in sync with service discovery. */
final class ScrapeManager implements Onlooker {
  /** Prometheus applies discovery updates at this interval. */
  private static final long REFRESH_NANOS = 5 * SimTime.SECOND;

  private final Scraper scraper;
  private final List<Monitoring.ScrapeFailure> failures = new ArrayList<>();
  private final BitSet listed = new BitSet();
  private List<Candidate> candidates = List.of();
  private List<ScrapeTarget> scraped = List.of();
  private long nextRefreshNanos = Long.MAX_VALUE;
  private long nowNanos;

  ScrapeManager(Scraper scraper) {
    this.scraper = scraper;
  }

  /**
   * @param asScraped gives the target that the scraper sees
   */
  void start(List<Candidate> all, Function<Candidate, ScrapeTarget> asScraped, boolean isDynamic) {
    candidates = all;
    scraped = all.stream().map(asScraped).toList();
    nextRefreshNanos = isDynamic ? REFRESH_NANOS : Long.MAX_VALUE;
    refresh();
  }

  void inject(Monitoring.ScrapeFailure failure) {
    failures.add(failure);
  }

  /** The time of the current or last scrape. */
  long nowNanos() {
    return nowNanos;
  }

  boolean hasFailures() {
    return !failures.isEmpty();
  }

  List<ScrapeTarget> targets() {
    return listed.stream().mapToObj(index -> candidates.get(index).target()).toList();
  }

  @Override
  public long nextNanos() {
    return Math.min(nextRefreshNanos, scraper.nextScrapeNanos());
  }

  @Override
  public void look(long atNanos) {
    nowNanos = atNanos;
    if (atNanos >= nextRefreshNanos) {
      nextRefreshNanos += REFRESH_NANOS;
      refresh();
    }
    scraper.scrape(atNanos);
  }

  @Override
  public long estimatedBytes() {
    return listed.cardinality() * 2_000L;
  }

  private void refresh() {
    for (int i = 0; i < candidates.size(); i++) {
      boolean isListed = candidates.get(i).isListed().getAsBoolean();
      ScrapeTarget target = scraped.get(i);
      if (isListed && !listed.get(i)) {
        scraper.add(
            new ScrapeTarget(
                target.labels(), target.exporter(), () -> respond(target), target.config()),
            nowNanos);
      } else if (!isListed && listed.get(i)) {
        scraper.remove(target.identity());
      }
      listed.set(i, isListed);
    }
  }

  private ScrapeAnswer respond(ScrapeTarget target) {
    for (Monitoring.ScrapeFailure failure : failures) {
      if (failure.fails(
          target.identity(), nowNanos, target.config().orElseThrow().intervalNanos())) {
        return ScrapeAnswer.SILENCE;
      }
    }
    return target.request().get().withTimeout(target.config().orElseThrow().timeoutNanos());
  }
}
