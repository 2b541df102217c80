package dev.skew.rehearse.monitor;

import dev.skew.kernel.SimTime;
import dev.skew.observe.alert.Downtime;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.Metric;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.observe.telemetry.Scraper;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.simulation.Onlooker;
import dev.skew.rehearse.simulation.RunDates;
import dev.skew.world.fault.nemesis.Injection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Drives a scraper and keeps its targets in sync with service discovery. */
final class ScrapeManager implements Onlooker {
  /** Prometheus applies discovery updates at this interval. */
  private static final long REFRESH_NANOS = 5 * SimTime.SECOND;

  private final Scraper scraper;
  private final RunDates dates;
  private final DowntimeTracker downtime;
  private final List<Monitoring.ScrapeFailure> failures = new ArrayList<>();
  private Supplier<List<Candidate>> discovery = List::of;
  private Function<Candidate, ScrapeTarget> asScraped = Candidate::target;

  /** What discovery last reported, in its order. */
  private Map<Candidate, Known> known = Map.of();

  private Supplier<List<Injection>> injections = List::of;
  private List<LostTelemetry> lost = List.of();

  /** Also those that are gone, whose series remain. */
  private final Map<Labels, ScrapedTarget> targets = new HashMap<>();

  /** By the number of their injection. */
  private final Map<Long, ScrapeGap> gaps = new LinkedHashMap<>();

  private boolean isDynamic;
  private long nextRefreshNanos = Long.MAX_VALUE;
  private long nowNanos;

  /** A candidate's target as the scraper sees it. */
  private record Known(ScrapeTarget target, boolean isFound, boolean isLost) {
    boolean isListed() {
      return isFound && !isLost;
    }
  }

  ScrapeManager(Scraper scraper, RunDates dates) {
    this.downtime = new DowntimeTracker(dates);
    this.scraper = scraper;
    this.dates = dates;
  }

  /**
   * @param asScraped gives the target that the scraper sees
   */
  void start(
      Supplier<List<Injection>> injections,
      Supplier<List<Candidate>> discovery,
      Function<Candidate, ScrapeTarget> asScraped,
      boolean isDynamic) {
    this.discovery = discovery;
    this.asScraped = asScraped;
    this.injections = injections;
    this.isDynamic = isDynamic;
    nextRefreshNanos = REFRESH_NANOS;
    refresh();
  }

  void inject(Monitoring.ScrapeFailure failure) {
    failures.add(failure);
  }

  /** The time of the current or last scrape. */
  long nowNanos() {
    return nowNanos;
  }

  Downtime downtime() {
    return downtime.soFar();
  }

  boolean hasFailures() {
    return !failures.isEmpty();
  }

  Optional<ScrapedTarget> targetOf(Labels series) {
    return Optional.ofNullable(targets.get(ScrapedTarget.keyOf(series)));
  }

  /** In no particular order. */
  List<ScrapedTarget> allTargets() {
    return List.copyOf(targets.values());
  }

  List<Candidate> listed() {
    return known.entrySet().stream()
        .filter(each -> each.getValue().isListed())
        .map(Map.Entry::getKey)
        .toList();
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
    List<Injection> active = injections.get();
    downtime.update(active, atNanos);
    for (Injection each : active) {
      if (each.command().fault() instanceof LostTelemetry fault) {
        extendGap(each, fault::covers);
      } else if (each.command().fault() instanceof FailedScrapes fault) {
        extendGap(each, fault::covers);
      }
    }
    if (downtime.isPrometheusDown(atNanos)) {
      scraper.skip(atNanos);
    } else {
      scraper.scrape(atNanos);
    }
  }

  /** An active fault can have an effect until the next refresh. */
  private void extendGap(Injection fault, Predicate<DiscoveredTarget> covered) {
    gaps.put(
        fault.number(),
        new ScrapeGap(
            covered, dates.millisAt(fault.sinceNanos()), dates.millisAt(nextRefreshNanos)));
  }

  List<ScrapeGap> gaps() {
    return List.copyOf(gaps.values());
  }

  @Override
  public long estimatedBytes() {
    return listed().size() * 2_000L;
  }

  /** Removes targets first, because a new pod can have the name of one that is gone. */
  private void refresh() {
    Map<Candidate, Known> before = known;
    known = new LinkedHashMap<>();
    lost = LostTelemetry.in(injections.get());
    for (Candidate each : discovery.get()) {
      Known old = before.get(each);
      known.put(
          each,
          new Known(
              old == null ? withFaults(each, asScraped.apply(each), this::nowNanos) : old.target(),
              (old == null || isDynamic) ? each.isListed() : old.isFound(),
              lost.stream().anyMatch(fault -> !fault.keepsTargets() && fault.covers(each))));
      if (old == null) {
        Labels labels = each.lasting().labels();
        targets.put(
            ScrapedTarget.keyOf(labels), new ScrapedTarget(each.endpoint().target(), labels));
      }
    }
    forEachListed(before, known, target -> scraper.remove(target.identity()));
    forEachListed(known, before, target -> scraper.add(target, nowNanos));
    scraper.setLingering(
        new ScrapeQuirk.Linger().isIn(injections.get()) ? timestamped() : Set.of());
  }

  private Set<String> timestamped() {
    return known.keySet().stream()
        .flatMap(each -> each.endpoint().timestamped().stream())
        .map(Metric::name)
        .collect(Collectors.toSet());
  }

  /**
   * Applies the faults of the monitoring to a target of a candidate.
   *
   * @param clock the virtual time of the current scrape
   */
  ScrapeTarget withFaults(Candidate candidate, ScrapeTarget target, LongSupplier clock) {
    return new ScrapeTarget(
        target.labels(),
        sink -> {
          if (lost.stream().noneMatch(fault -> fault.covers(candidate))) {
            target.exporter().collect(sink);
          }
        },
        () -> isFailed(candidate) ? ScrapeAnswer.SILENCE : respond(target, clock.getAsLong()),
        target.config());
  }

  private boolean isFailed(Candidate candidate) {
    for (Injection each : injections.get()) {
      if (each.command().fault() instanceof FailedScrapes fault
          && fault.covers(candidate.endpoint().target())) {
        return true;
      }
    }
    return false;
  }

  private static void forEachListed(
      Map<Candidate, Known> in, Map<Candidate, Known> notIn, Consumer<ScrapeTarget> action) {
    in.forEach(
        (candidate, state) -> {
          Known other = notIn.get(candidate);
          if (state.isListed() && (other == null || !other.isListed())) {
            action.accept(state.target());
          }
        });
  }

  private ScrapeAnswer respond(ScrapeTarget target, long atNanos) {
    for (Monitoring.ScrapeFailure failure : failures) {
      if (failure.fails(
          target.identity(), atNanos, target.config().orElseThrow().intervalNanos())) {
        return ScrapeAnswer.SILENCE;
      }
    }
    return target.request().get().withTimeout(target.config().orElseThrow().timeoutNanos());
  }
}
