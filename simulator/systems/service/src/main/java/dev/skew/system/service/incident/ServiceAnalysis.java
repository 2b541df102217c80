package dev.skew.system.service.incident;

import dev.skew.kernel.text.YamlBlock;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.incident.metrics.DetectedFault;
import dev.skew.rehearse.incident.metrics.Episode;
import dev.skew.rehearse.incident.metrics.Ranking;
import dev.skew.rehearse.incident.metrics.RecordedApplication;
import dev.skew.rehearse.incident.metrics.RecordedMetrics;
import dev.skew.rehearse.incident.metrics.RecordedSymptom;
import dev.skew.rehearse.incident.metrics.Signal;
import dev.skew.rehearse.incident.sheet.MetricsSheet;
import dev.skew.rehearse.incident.sheet.Quantity;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.scenario.Scenario;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** Finds the changes of an application's services, their likely origin and its faults. */
final class ServiceAnalysis implements RecordedApplication {
  /** Simulated rates are taken over at least this time. */
  private static final long MIN_WINDOW_MILLIS = 15_000;

  private final List<Measured> series;
  private final long scrapeMillis;
  private final Weights weights;
  private final List<Change> changes;
  private final Set<String> assumptions;
  private final List<String> notes = new ArrayList<>();
  private final Ranking ranking;
  private final Period period;
  private final ApplicationDraft draft;
  private final ChangeFaults translator;

  /** The changes that are replayed. */
  private final Map<Change, DetectedFault> faults = new LinkedHashMap<>();

  ServiceAnalysis(
      List<Measured> series,
      long scrapeMillis,
      Calls recorded,
      Optional<Scenario> own,
      Set<String> assumptions) {
    this.series = series;
    this.scrapeMillis = scrapeMillis;
    this.assumptions = assumptions;
    long step = Counters.spacing(series.stream().map(Measured::curve).toList());
    Calls planned = own.map(Calls::of).orElseGet(Calls::new);
    String source = sourceOfCalls(planned, recorded);
    Calls calls = recorded.and(planned);
    weights = new Weights(series, calls);
    changes = findChanges();
    Origins origins = new Origins(weights, changes, calls, 60_000 + 2 * step);
    ranking = origins.ranking(source);
    List<Change> first = origins.first();
    Optional<Change> largest = first.stream().max(Comparator.comparingDouble(Change::strength));
    long onset = largest.map(each -> each.when().first()).orElse(Long.MAX_VALUE);
    period = period(step, onset);
    double seconds = Math.max(1, (period.lastMillis() - period.firstMillis()) / 1000.0);
    ToDoubleFunction<Curve> normal = rate -> rate.between(0, onset - step).median();
    draft = new ApplicationDraft(series, calls, this::usual, normal, seconds);
    translator = new ChangeFaults(draft, period, own);

    addFaults(first.stream().filter(each -> isInPeriod(each.when())).toList(), origins);
    noteLimits(own.isPresent());
  }

  private static String sourceOfCalls(Calls planned, Calls recorded) {
    if (planned.isEmpty()) {
      return "the metrics' labels";
    }
    return recorded.isEmpty() ? "the scenario" : "the metrics' labels and the scenario";
  }

  /** The start of the data counts as normal, unless the opposite gives a far stronger change. */
  private List<Change> findChanges() {
    List<Change> later = new ArrayList<>();
    List<Change> atStart = new ArrayList<>();
    for (Measured each : series) {
      double floor = weights.floor(each);
      Optional<Change> rise = Change.find(each, floor, /* isRise= */ true);
      if (each.quantity() == Quantity.TRAFFIC) {
        rise.or(() -> Change.find(each, floor, /* isRise= */ false)).ifPresent(later::add);
      } else {
        rise.filter(weights::isReal).ifPresent(later::add);
        Change.findAtStart(each, floor).filter(weights::isReal).ifPresent(atStart::add);
      }
    }
    ToDoubleFunction<List<Change>> strongest =
        all -> all.stream().mapToDouble(Change::strength).max().orElse(0);
    return strongest.applyAsDouble(atStart) > 2 * strongest.applyAsDouble(later) ? atStart : later;
  }

  /** A longer time without samples separates two periods. */
  static long maxGap(long stepMillis) {
    return Math.max(600_000, 5 * stepMillis);
  }

  /** The stretch of the data without a long gap that contains a time, or else the last. */
  private Period period(long step, long millis) {
    Curve all = Curve.merge(series.stream().map(Measured::curve).toList(), Math::max);
    int last = all.indexAt(millis);
    int first = last;
    while (first > 0 && all.time(first) - all.time(first - 1) <= maxGap(step)) {
      first--;
    }
    while (last + 1 < all.size() && all.time(last + 1) - all.time(last) <= maxGap(step)) {
      last++;
    }
    if (first > 0 || last + 1 < all.size()) {
      notes.add(
          "The data has long gaps. All of it was searched for changes, and the scenario covers %s to %s."
              .formatted(Units.time(all.time(first)), Units.time(all.time(last))));
    }
    return new Period(all.time(first), all.time(last), step);
  }

  private boolean isInPeriod(Episode when) {
    return when.first() <= period.lastMillis() && when.last() >= period.firstMillis();
  }

  private Curve inPeriod(Measured measured) {
    return measured.curve().between(period.firstMillis(), period.lastMillis());
  }

  private double usual(Measured measured) {
    return changes.stream()
        .filter(each -> each.series().equals(measured))
        .mapToDouble(Change::usual)
        .findFirst()
        .orElseGet(() -> inPeriod(measured).orElse(measured.curve()).median());
  }

  /** Of several latencies, the first is the mean or the lowest percentile. */
  private void addFaults(List<Change> first, Origins origins) {
    for (Change change : first) {
      boolean isInternal = change.quantity() == Quantity.TRAFFIC && !origins.isFromUsers(change);
      Optional<DetectedFault> fault = isInternal ? Optional.empty() : translator.of(change);
      if (fault.isEmpty()) {
        notes.add(
            "The change of %s in %s is not replayed: %s."
                .formatted(change.quantity().label(), change.service(), obstacle(change)));
      } else if (faults.values().stream()
          .noneMatch(each -> each.kind().equals(fault.get().kind()))) {
        faults.put(change, fault.get());
      }
    }
    if (faults.isEmpty()) {
      return;
    }
    if (ranking.candidates().stream().anyMatch(Ranking.Candidate::tied)) {
      assumptions.add(ranking.summary().get(0) + " The scenario uses the first.");
    }
    if (faults.keySet().stream().anyMatch(each -> each.when().before() < period.firstMillis())) {
      assumptions.add(
          "The change began before the data or in a gap of it, so its start is unknown. The fault starts with the run.");
    }
    if (faults.keySet().stream().anyMatch(each -> each.quantity().isResource())) {
      assumptions.add(
          "A busy process stands in for a rise of CPU use, and a leak for one of memory. These faults are not fitted or compared.");
    }
  }

  private static String obstacle(Change change) {
    if (change.quantity() == Quantity.TRAFFIC) {
      return "it does not come from the users of the whole application";
    }
    if (change.quantity() == Quantity.FAILURES) {
      return "its share of the requests is unknown; add the traffic of the service";
    }
    return change.quantity() == Quantity.MEMORY && !change.series().unit().equals("B")
        ? "it is not in bytes"
        : "the scenario has no application servers of that name";
  }

  private void noteLimits(boolean isOwnScenario) {
    note(
        each -> !Change.isLongEnough(each.curve()),
        "Too few samples to find a change in %s. A series needs a minute of normal operation before the incident.");
    if (changes.isEmpty()) {
      note(
          each ->
              each.quantity() != Quantity.TRAFFIC
                  && Change.find(each, weights.floor(each), /* isRise= */ false).isPresent(),
          "The data starts with higher values than it has later in %s. If the incident had begun, export an earlier period too.");
      notes.add(
          "Changes are found within the data, so an incident that lasts throughout is not found.");
    }
    List<String> missing = new ArrayList<>(List.of("errors", "latency", "traffic"));
    for (Measured each : series) {
      Quantity kind = each.quantity();
      missing.remove(signalName(kind));
    }
    if (!missing.isEmpty()) {
      notes.add("The data has no " + String.join(" or ", missing) + " of any service.");
    }
    if (series.stream().anyMatch(each -> !isComparable(each))) {
      notes.add(
          "Only error ratios, latency and traffic are compared. The simulated use of CPUs and memory is not fitted to the data.");
    }
    if (!isOwnScenario) {
      assumptions.add(
          "Each service has at least two instances and spare capacity, and calls are not retried. The metrics do not give these settings.");
      if (!draft.withoutTraffic().isEmpty()) {
        assumptions.add(
            "The request rates of %s are assumed."
                .formatted(MetricsSheet.listed(draft.withoutTraffic())));
      }
    }
  }

  private static String signalName(Quantity kind) {
    if (kind.isError()) {
      return "errors";
    }
    return kind.isLatency() ? "latency" : kind.label();
  }

  private void note(Predicate<Measured> isAffected, String template) {
    List<String> names = series.stream().filter(isAffected).map(Measured::name).toList();
    if (!names.isEmpty()) {
      notes.add(template.formatted(MetricsSheet.listed(names)));
    }
  }

  private static boolean isComparable(Measured measured) {
    return !measured.quantity().isResource() && measured.quantity() != Quantity.FAILURES;
  }

  @Override
  public Period period() {
    return period;
  }

  @Override
  public long scrapeMillis() {
    return scrapeMillis;
  }

  @Override
  public Map<String, Integer> services() {
    Map<String, Integer> instances = new LinkedHashMap<>();
    draft.services().forEach(each -> instances.put(each, draft.instances(each)));
    return instances;
  }

  @Override
  public Map<String, YamlBlock> sections() {
    Map<String, YamlBlock> sections = draft.sections();
    long seconds = Math.max(5, Math.min(60, scrapeMillis / 1000));
    sections.put(
        "monitoring",
        new YamlBlock().put("scrape_interval", seconds + "s").put("metrics", bindings()));
    return sections;
  }

  /** Recorded percentiles are compared with a finer histogram than the default one. */
  @Override
  public YamlBlock bindings() {
    if (series.stream().noneMatch(each -> each.quantity().rank() > 0)) {
      return new YamlBlock();
    }
    StringJoiner bounds = new StringJoiner(", ");
    for (int power = -3; power <= 1; power++) {
      for (double each : List.of(1.0, 1.5, 2.2, 3.3, 4.7, 6.8)) {
        bounds.add(Units.number(each * StrictMath.pow(10, power)));
      }
    }
    return new YamlBlock().item("{ preset: opentelemetry, buckets: [" + bounds + "] }");
  }

  @Override
  public Ranking ranking() {
    return ranking;
  }

  @Override
  public List<DetectedFault> faults() {
    return List.copyOf(faults.values());
  }

  @Override
  public List<RecordedSymptom> symptoms() {
    return ranking.candidates().stream()
        .flatMap(
            candidate ->
                changes.stream().filter(each -> each.service().equals(candidate.service())))
        .filter(each -> each.isSymptom() && isInPeriod(each.when()))
        .map(this::symptom)
        .toList();
  }

  private RecordedSymptom symptom(Change change) {
    Episode when = change.when();
    boolean isStartSeen = when.before() >= period.firstMillis();
    long startMillis = isStartSeen ? (when.before() + when.first()) / 2 : period.firstMillis();
    Optional<Instant> end =
        when.after() > period.lastMillis()
            ? Optional.empty()
            : Optional.of(Instant.ofEpochMilli((when.last() + when.after()) / 2));
    return new RecordedSymptom(
        change.service(),
        change.quantity(),
        change.quantity() == Quantity.ERRORS ? change.addedShare() : change.level(),
        Instant.ofEpochMilli(startMillis),
        isStartSeen,
        end,
        "The %s %s.".formatted(change.service(), change.describe()));
  }

  @Override
  public List<String> notes() {
    return List.copyOf(notes);
  }

  @Override
  public List<String> assumptions() {
    return List.copyOf(assumptions);
  }

  @Override
  public List<Signal> signals() {
    return series.stream()
        .filter(ServiceAnalysis::isComparable)
        .map(each -> signal(each, inPeriod(each)))
        .toList();
  }

  private long windowMillis() {
    return Math.max(MIN_WINDOW_MILLIS, period.intervalMillis());
  }

  /** The resolution covers the chance variation of the requests in one window. */
  private double resolution(Measured recorded) {
    double requests = Math.max(1, draft.rate(recorded.service()) * windowMillis() / 1000);
    double simulated = Math.max(1, requests / draft.weight());
    return switch (recorded.quantity()) {
      case ERRORS ->
          Math.max(0.05, 10 * Math.sqrt(Math.min(0.25, recorded.curve().max()) / requests));
      case TRAFFIC -> Math.max(1, 15 * usual(recorded) / Math.sqrt(simulated));
      default -> Math.max(0.02, 2 * usual(recorded));
    };
  }

  private Signal signal(Measured recorded, Curve curve) {
    String unit = recorded.unit().replace("%", "");
    return new Signal(
        recorded.quantity().label(), recorded.service(), unit, resolution(recorded), curve);
  }

  @Override
  public List<String> observedMetrics() {
    return bindings().isEmpty() ? List.of() : List.of(RawSeries.BUCKETS);
  }

  @Override
  public Simulated observe(SeriesSource simulation) {
    long margin = 2 * windowMillis() + 60_000;
    long from = period.firstMillis();
    long to = period.lastMillis();
    RawSeries raw = new RawSeries(new RecordedMetrics("", simulation, from - margin, to + margin));
    Curve times = Curve.merge(series.stream().map(this::inPeriod).toList(), Math::max);
    Counters counters = new Counters(times, windowMillis());
    Map<String, Measured> simulated = raw.requests(counters);
    List<Signal> signals = new ArrayList<>();
    List<DetectedFault> observed = new ArrayList<>();
    for (Measured recorded : series) {
      Optional<Change> replayed =
          faults.keySet().stream().filter(each -> each.series().equals(recorded)).findFirst();
      if (!isComparable(recorded)) {
        // The assumptions say that its fault is not compared, so it is not reported as missing.
        replayed.map(faults::get).ifPresent(observed::add);
        continue;
      }
      double rank = recorded.quantity().rank();
      Curve curve =
          rank > 0
              ? raw.percentile(counters, recorded.service(), rank)
              : simulated.getOrDefault(recorded.name(), recorded.with(Curve.EMPTY)).curve();
      signals.add(signal(recorded, curve));
      replayed
          .flatMap(change -> change.findIn(withNormalEdges(curve, change)))
          .flatMap(translator::of)
          .ifPresent(observed::add);
    }
    return new Simulated(signals, observed);
  }

  /**
   * Extends a simulated series with the recorded samples around it. The normal level can lie
   * outside the run, or in its first and last window, for which the run has no rate.
   */
  private Curve withNormalEdges(Curve simulated, Change change) {
    if (simulated.size() == 0) {
      return simulated;
    }
    long from = Math.max(period.firstMillis(), Math.min(simulated.time(0), change.when().first()));
    long last = Math.max(simulated.time(simulated.size() - 1), change.when().last());
    long to = Math.min(period.lastMillis(), last);
    Curve edges = change.series().curve().without(time -> time >= from && time <= to);
    return Curve.merge(List.of(edges, simulated), Math::max);
  }
}
