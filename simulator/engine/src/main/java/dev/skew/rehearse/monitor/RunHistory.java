package dev.skew.rehearse.monitor;

import dev.skew.kernel.Seed;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.Trace;
import dev.skew.observe.alert.Phases;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RuleSetup;
import dev.skew.observe.history.RecordedHistory;
import dev.skew.observe.history.ScrapedHistory;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.telemetry.ScrapeTarget;
import dev.skew.observe.telemetry.Scraper;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.silence.SilenceAction;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.world.fault.nemesis.FaultEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The healthy history that precedes a run in its monitoring system; empty unless requested. */
final class RunHistory {

  /** The length of a drill's backdrop. */
  private static final long BACKDROP_MILLIS = Duration.ofDays(1).toMillis();

  private final RunRequest request;
  private final Seed seed;
  private final SeriesSource store;
  private final PromqlOptions options;
  private final long startMillis;
  private final List<String> warnings;
  private final Optional<ScrapedHistory> scraped;
  private final List<RecordedHistory> recorded = new ArrayList<>();
  private long backdropBytes;

  RunHistory(RunRequest request, SeriesSource store) {
    Scenario scenario = request.scenario();
    Optional<Calibration> calibration =
        scenario.history().isZero()
            ? Optional.empty()
            : Optional.of(Calibration.of(scenario, request.seed()));
    this.request = request;
    this.seed = new Seed(request.seed()).fork("monitoring", "history");

    this.store = store;
    this.options = scenario.monitoring().promqlOptions();
    this.startMillis = scenario.start().toEpochMilli();
    this.warnings = Calibration.warningsOf(request);
    this.scraped =
        calibration
            .filter(each -> !each.runs().isEmpty())
            .map(
                each ->
                    new ScrapedHistory(
                        store, each.runs(), scenario.history().toMillis(), each::load, seed));
  }

  /** The series of the store, preceded by the history of those that are scraped. */
  SeriesSource scraped() {
    return scraped.isPresent() ? scraped.get() : store;
  }

  /**
   * A setup whose source also has the history of the recording rules among these.
   *
   * @param forQueries receives the same series for queries other than those of the rules
   */
  RuleSetup recording(List<RuleGroup> groups, RuleSetup setup, Consumer<SeriesSource> forQueries) {
    if (scraped.isEmpty()) {
      return setup;
    }

    RecordedHistory past =
        new RecordedHistory(
            groups,
            setup.source(),
            new RecordedHistory.Settings(
                options, setup.phases(), scraped.get().firstMillis(), startMillis));
    recorded.add(past);
    forQueries.accept(past.forQueries());
    return past.precede(setup);
  }

  /** The series of the store after a day of history, for queries. Rules never see that day. */
  SeriesSource backdrop(
      List<Candidate> targets, Scraper scraper, List<RuleGroup> groups, Phases phases) {
    Calibration calibration = Calibration.of(request.scenario(), request.seed());
    if (calibration.runs().isEmpty()) {
      return store;
    }
    ScrapedHistory past =
        new ScrapedHistory(store, calibration.runs(), BACKDROP_MILLIS, calibration::load, seed);
    targets.forEach(each -> past.addBehind(each.lasting(), each.endpoint().schedule(), scraper));
    backdropBytes = past.estimatedBytes();
    RecordedHistory outputs =
        new RecordedHistory(
            groups,
            past,
            new RecordedHistory.Settings(options, phases, past.firstMillis(), startMillis));
    recorded.add(outputs);
    return outputs.forQueries();
  }

  void restrictTo(Predicate<String> isRead) {
    scraped.ifPresent(past -> past.restrictTo(isRead));
  }

  /** Lets a command during the boot end history, which would hide its effect. */
  void endAtFirstCommand(Trace trace) {
    scraped.ifPresent(
        past ->
            trace.listen(
                (atNanos, event) -> {
                  if (event instanceof FaultEvent fault && changesCluster(fault)) {
                    past.joinBy(startMillis + atNanos / SimTime.MILLISECOND);
                  }
                },
                List.of(FaultEvent.class)));
  }

  private static boolean changesCluster(FaultEvent event) {
    return !(event instanceof FaultEvent.Refused)
        && !(event.command().fault() instanceof SilenceAction);
  }

  /** Adds the past of a target, and returns the target that continues it. */
  ScrapeTarget continuing(Candidate candidate, Scraper scraper, LongSupplier clock) {
    return scraped
        .map(each -> each.add(candidate.lasting(), candidate.endpoint().schedule(), scraper, clock))
        .map(candidate::withRecent)
        .orElse(candidate.target());
  }

  /** The same for a second scraper, once the first one knows the candidate. */
  ScrapeTarget continuingForAnotherScraper(Candidate candidate, LongSupplier clock) {
    Candidate copy = candidate.forAnotherScraper();
    return scraped
        .map(each -> each.continuing(candidate.lasting(), copy.endpoint(), clock))
        .map(copy::withRecent)
        .orElse(copy.target());
  }

  /** How far the series reach back before the run. */
  Duration length() {
    return backdropBytes > 0
        ? Duration.ofMillis(BACKDROP_MILLIS)
        : scraped.isPresent() ? request.scenario().history() : Duration.ZERO;
  }

  List<String> warnings() {
    return warnings;
  }

  long estimatedBytes() {
    return backdropBytes
        + scraped.map(ScrapedHistory::estimatedBytes).orElse(0L)
        + recorded.stream().mapToLong(RecordedHistory::estimatedBytes).sum();
  }
}
