package dev.skew.rehearse.monitor;

import dev.skew.kernel.SimTime;
import dev.skew.observe.exposition.MetricsPage;
import dev.skew.observe.exposition.NameEscaping;
import dev.skew.observe.exposition.TextFormat;
import dev.skew.observe.exposition.WallTimes;
import dev.skew.observe.telemetry.Exporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.ScrapeAnswer;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.observe.telemetry.ScrapedSample;
import dev.skew.observe.telemetry.Scraper;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.rehearse.simulation.RunDates;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Offers the targets of a run's {@link Monitoring} to scrapers outside the simulation. Their
 * requests change neither the run nor the series that it stores.
 */
public final class ExternalScrapes {

  /** A real Prometheus goes on scraping a target until its own discovery has caught up. */
  private static final long DEPARTURE_NANOS = 15 * SimTime.SECOND;

  private final ScrapeManager manager;
  private final Scraper scraper;
  private final RunHistory history;
  private final RunDates dates;
  private final LongSupplier nowNanos;
  private final WallTimes wallTimes = new WallTimes();

  private Map<String, Offer> listed = Map.of();
  private final Map<String, Departure> departed = new TreeMap<>();
  private long refreshedNanos;

  /** How each listed target responded when a scraper last asked for it. */
  private final Map<String, ScrapeAnswer> lastAnswers = new HashMap<>(); // never iterated

  /**
   * @param continued the target as the run's own scraper sees it
   * @param plain the same target without the scenario's history
   */
  private record Offer(Candidate candidate, ScrapeTarget continued, ScrapeTarget plain) {}

  private record Departure(ScrapeTarget target, long untilNanos) {}

  ExternalScrapes(
      ScrapeManager manager,
      Scraper scraper,
      RunHistory history,
      RunDates dates,
      LongSupplier nowNanos) {
    this.manager = manager;
    this.scraper = scraper;
    this.history = history;
    this.dates = dates;
    this.nowNanos = nowNanos;
  }

  /** The targets that service discovery lists, by IDs such as {@code node/etcd-0:9100}. */
  public Map<String, ScrapeTarget> targets() {
    refresh();
    Map<String, ScrapeTarget> targets = new LinkedHashMap<>();
    listed.forEach((id, offer) -> targets.put(id, offer.continued()));
    return targets;
  }

  /**
   * Finds the target of a scrape by its ID. One that has just left service discovery has no series,
   * and stays up or down as it was, because the run's own scraper sees no further failure either.
   */
  public Optional<ScrapeTarget> find(String id) {
    refresh();
    Offer offer = listed.get(id);
    if (offer == null) {
      return Optional.ofNullable(departed.get(id)).map(Departure::target);
    }
    lastAnswers.put(id, offer.continued().request().get());
    return Optional.of(offer.continued());
  }

  /** What the run's own scraper would store from a target now; empty if its scrape would fail. */
  public Optional<List<ScrapedSample>> scrape(ScrapeTarget target) {
    return scraper.preview(target);
  }

  /** All targets on one page, without history and metric relabeling. */
  public String combinedPage(
      UnaryOperator<Exporter> conversion, TextFormat format, NameEscaping escaping) {
    refresh();
    List<ScrapeTarget> targets =
        listed.values().stream()
            .map(Offer::plain)
            .map(each -> each.withExporter(conversion.apply(each.exporter())))
            .toList();
    return MetricsPage.ofAll(targets, format, escaping);
  }

  /** Converts the times on a page to the clock of a scraper, which shows this Unix time now. */
  public UnaryOperator<Exporter> onWallClock(long wallMillis) {
    return wallTimes.at(nowMillis(), wallMillis);
  }

  private long nowMillis() {
    return dates.millisAt(nowNanos.getAsLong());
  }

  private void refresh() {
    Map<String, Offer> remaining = new LinkedHashMap<>(listed);
    listed = new LinkedHashMap<>();
    for (Candidate each : manager.listed()) {
      String id = idOf(each.lasting().identity());
      Offer known = remaining.remove(id);
      listed.put(id, known != null && known.candidate().equals(each) ? known : offer(each));
    }
    remaining.forEach(this::depart);
    departed.values().removeIf(each -> each.untilNanos() < nowNanos.getAsLong());
    refreshedNanos = nowNanos.getAsLong();
  }

  private Offer offer(Candidate candidate) {
    ScrapeTarget continued = history.continuingForAnotherScraper(candidate, this::nowMillis);
    return new Offer(
        candidate,
        manager.withFaults(candidate, continued, nowNanos),
        manager.withFaults(candidate, candidate.forAnotherScraper().target(), nowNanos));
  }

  private void depart(String id, Offer offer) {
    ScrapeTarget target = offer.plain();
    ScrapeAnswer answer = Optional.ofNullable(lastAnswers.remove(id)).orElseGet(target.request());
    ScrapeTarget empty =
        new ScrapeTarget(target.labels(), sink -> {}, () -> answer, target.config());
    departed.put(id, new Departure(empty, refreshedNanos + DEPARTURE_NANOS));
  }

  private static String idOf(Labels identity) {
    return Stream.of("job", "namespace", "instance", DiscoveredTarget.PROBED_URL)
        .filter(identity::has)
        .map(identity::get)
        .collect(Collectors.joining("/"));
  }
}
