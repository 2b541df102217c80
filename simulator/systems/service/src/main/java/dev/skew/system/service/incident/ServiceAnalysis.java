package dev.skew.system.service.incident;

import dev.skew.kernel.text.YamlBlock;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.rehearse.incident.metrics.Curve;
import dev.skew.rehearse.incident.metrics.DetectedFault;
import dev.skew.rehearse.incident.metrics.Episode;
import dev.skew.rehearse.incident.metrics.Ranking;
import dev.skew.rehearse.incident.metrics.RecordedApplication;
import dev.skew.rehearse.incident.metrics.RecordedMetrics;
import dev.skew.rehearse.incident.metrics.Signal;
import dev.skew.rehearse.incident.sheet.MetricsSheet;
import dev.skew.rehearse.incident.sheet.Quantity;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.scenario.Scenario;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds the changes of an application's services, their likely origin and its faults. */
final class ServiceAnalysis implements RecordedApplication {
  /** Simulated rates are taken over at least this time. */
  private static final long MIN_WINDOW_MILLIS = 15_000;

  private final List<Measured> series;
  private final long scrapeMillis;
  private final Map<Measured, Double> medians = new HashMap<>(); // never iterated
  private final Map<Measured, Double> resolutions = new HashMap<>(); // never iterated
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
    changes = findChanges();
    long step = Counters.spacing(series.stream().map(Measured::curve).toList());
    Calls planned = own.map(Calls::of).orElseGet(Calls::new);
    String source =
        planned.isEmpty()
            ? "the metrics' labels"
            : recorded.isEmpty() ? "the scenario" : "the metrics' labels and the scenario";
    Calls calls = recorded.and(planned);
    Origins origins = new Origins(series, changes, calls, 60_000 + 2 * step);
    ranking = origins.ranking(source);
    List<Change> first = origins.first();
    long onset =
        first.stream()
            .max(Comparator.comparingDouble(Change::strength))
            .map(each -> each.when().first())
            .orElse(Long.MAX_VALUE);
    period = period(step, onset);
    draft =
        new ApplicationDraft(
            series, calls, this::usual, rate -> rate.between(0, onset - step).median(), seconds());
    translator = new ChangeFaults(draft, period, own);
    addFaults(first.stream().filter(each -> isInPeriod(each.when())).toList(), origins);
    noteLimits(own.isPresent());
  }

  /** The start of the data counts as normal, unless the opposite gives a far stronger change. */
  private List<Change> findChanges() {
    List<Change> later = new ArrayList<>();
    List<Change> atStart = new ArrayList<>();
    for (Measured each : series) {
      double floor = floor(each);
      Optional<Change> rise = Change.find(each, floor, true);
      if (each.quantity() == Quantity.TRAFFIC) {
        rise.or(() -> Change.find(each, floor, false)).ifPresent(later::add);
      } else {
        rise.ifPresent(later::add);
        Change.findAtStart(each, floor).ifPresent(atStart::add);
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

  /** The size below which a quantity does not matter, or is dominated by chance. */
  private double floor(Measured measured) {
    Quantity quantity = measured.quantity();
    if (quantity == Quantity.ERRORS) {
      double perMinute =
          60
              * medians(
                      each ->
                          each.service().equals(measured.service())
                              && each.quantity() == Quantity.TRAFFIC)
                  .findFirst()
                  .orElse(Double.POSITIVE_INFINITY);
      return Math.min(0.25, Math.max(0.005, 3 / perMinute));
    }
    if (quantity.isResource()) {
      double[] peers =
          medians(each -> each.quantity() == quantity && each.unit().equals(measured.unit()))
              .sorted()
              .toArray();
      return Math.max(
          measured.unit().matches("cores|%") ? 0.01 : 1e-9, peers[(peers.length - 1) / 2] / 10);
    }
    return quantity.isLatency() ? 0.001 : 0.2;
  }

  private DoubleStream medians(Predicate<Measured> filter) {
    return series.stream()
        .filter(filter)
        .mapToDouble(each -> medians.computeIfAbsent(each, key -> key.curve().median()));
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

  private double seconds() {
    return Math.max(1, (period.lastMillis() - period.firstMillis()) / 1000.0);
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
      Optional<DetectedFault> fault =
          translator
              .of(change)
              .filter(any -> change.quantity() != Quantity.TRAFFIC || origins.isFromUsers(change));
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
    if (ranking.candidates().stream().anyMatch(Ranking.Candidate::isTied)) {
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
                  && Change.find(each, floor(each), false).isPresent(),
          "The data starts with higher values than it has later in %s. If the incident had begun, export an earlier period too.");
      notes.add(
          "Changes are found within the data, so an incident that lasts throughout is not found.");
    }
    List<String> missing = new ArrayList<>();
    Map<String, Predicate<Quantity>> kinds =
        Map.of(
            "errors",
            Quantity::isError,
            "latency",
            Quantity::isLatency,
            "traffic",
            Quantity.TRAFFIC::equals);
    new TreeMap<>(kinds)
        .forEach(
            (name, test) ->
                missing.add(series.stream().map(Measured::quantity).anyMatch(test) ? "" : name));
    missing.removeIf(String::isEmpty);
    if (!missing.isEmpty()) {
      notes.add("The data has no " + String.join(" or ", missing) + " of any service.");
    }
    if (series.stream().anyMatch(each -> !isComparable(each))) {
      notes.add(
          "Only error ratios, latency and traffic are compared. The model does not derive CPU or memory use from requests.");
    }
    if (!isOwnScenario) {
      assumptions.add(
          "Each service has two instances and spare capacity, and calls are not retried. The metrics do not give these settings.");
      if (!draft.withoutTraffic().isEmpty()) {
        assumptions.add(
            "The request rates of %s are assumed."
                .formatted(MetricsSheet.listed(draft.withoutTraffic())));
      }
    }
  }

  private void note(Predicate<Measured> isAffected, String template) {
    List<String> names =
        series.stream()
            .filter(isAffected)
            .map(each -> each.service() + " " + each.quantity().label())
            .toList();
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
    draft.services().forEach(each -> instances.put(each, ApplicationDraft.INSTANCES));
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
    String bounds =
        IntStream.rangeClosed(-3, 1)
            .boxed()
            .flatMap(
                power ->
                    Stream.of(1.0, 1.5, 2.2, 3.3, 4.7, 6.8)
                        .map(each -> Units.number(each * StrictMath.pow(10, power))))
            .collect(Collectors.joining(", "));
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
    return new Signal(
        recorded.quantity().label(),
        recorded.service(),
        recorded.unit().replace("%", ""),
        resolutions.computeIfAbsent(recorded, this::resolution),
        curve);
  }

  @Override
  public List<String> observedMetrics() {
    return bindings().isEmpty() ? List.of() : List.of(RawSeries.BUCKETS);
  }

  @Override
  public Simulated observe(SeriesSource simulation) {
    long margin = 2 * windowMillis() + 60_000;
    RawSeries raw =
        new RawSeries(
            new RecordedMetrics(
                "", simulation, period.firstMillis() - margin, period.lastMillis() + margin));
    Counters counters =
        new Counters(
            Curve.merge(series.stream().map(this::inPeriod).toList(), Math::max), windowMillis());
    List<Measured> simulated = raw.requests(counters);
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
      Curve curve =
          recorded.quantity().rank() > 0
              ? raw.percentile(counters, recorded.service(), recorded.quantity().rank())
              : simulated.stream()
                  .filter(
                      each ->
                          each.service().equals(recorded.service())
                              && each.quantity() == recorded.quantity())
                  .map(Measured::curve)
                  .findFirst()
                  .orElse(Curve.of(Map.of()));
      signals.add(signal(recorded, curve));
      // The normal level can lie outside the run.
      Curve whole =
          Curve.merge(
              List.of(
                  recorded
                      .curve()
                      .without(time -> time >= period.firstMillis() && time <= period.lastMillis()),
                  curve),
              Math::max);
      replayed
          .flatMap(change -> change.findIn(whole))
          .flatMap(translator::of)
          .ifPresent(observed::add);
    }
    return new Simulated(signals, observed);
  }
}
