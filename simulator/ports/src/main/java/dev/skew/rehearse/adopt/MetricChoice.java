package dev.skew.rehearse.adopt;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.YamlFlow;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.monitor.ExampleSignals;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.rehearse.scenario.MetricPresets;
import dev.skew.rehearse.scenario.MetricSettings;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.ScrapeJob;
import dev.skew.world.application.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the presets and the assumed bindings that give rules the metrics that they read. */
final class MetricChoice {
  private static final int MAX_ASSUMED = 300;

  /** The top of Micrometer's percentile histograms, whose timers have no buckets by default. */
  private static final List<Double> TIMER_BOUNDS = List.of(15.0, 30.0);

  /** Added to a histogram whose buckets are unknown, so that they do not decide a verdict. */
  private static final List<Double> NAMESAKE_BOUNDS = List.of(15.0, 30.0, 60.0, 120.0, 300.0);

  private final MonitoringProfile declared;
  private final KnownSeries known;
  private final Map<String, List<Selection>> unknown = new TreeMap<>();
  private final List<MetricSettings.Entry> entries = new ArrayList<>();

  /** The YAML of each added entry. */
  private final Map<MetricSettings.Entry, String> lines = new LinkedHashMap<>();

  /** The metrics of the exporter of each chosen version. */
  private final Map<String, List<String>> versions = new LinkedHashMap<>();

  private final List<AssumedBinding> assumed = new ArrayList<>();
  private final Mode mode;

  /**
   * @param known the series under the declared profile
   * @param reference the series of the reference cluster, which tell whose a metric is that a
   *     system lacks
   * @param isMisspelled whether the name of a metric is probably a mistake
   */
  MetricChoice(
      KnownSeries known,
      KnownSeries reference,
      Collection<Selection> selections,
      Predicate<String> isMisspelled) {
    this.known = known;
    this.declared = known.profile();
    this.entries.addAll(declared.metrics().entries());
    Map<String, List<Selection>> byMetric = new TreeMap<>();
    selections.forEach(
        each -> byMetric.computeIfAbsent(each.metric(), key -> new ArrayList<>()).add(each));
    Set<String> prefixes =
        byMetric.keySet().stream().map(KnownSeries::prefixOf).collect(Collectors.toSet());
    byMetric.forEach(
        (metric, uses) -> {
          if (needsBinding(
              known.of(metric).isEmpty() ? reference : known, metric, uses, prefixes)) {
            unknown.put(metric, uses);
          }
        });
    ScrapeJob.all().forEach(job -> chooseVersion(job, selections));
    addPresets();
    Map<MetricGuess, List<Selection>> guesses = new LinkedHashMap<>();
    unknown.forEach(
        (metric, uses) ->
            MetricGuess.ofRelabeled(metric, uses)
                .or(() -> MetricGuess.of(metric))
                .or(() -> MetricGuess.ofStatuses(metric).filter(guess -> picksErrors(guess, uses)))
                .filter(guess -> !isMisspelled.test(metric))
                .ifPresent(
                    guess ->
                        guesses.computeIfAbsent(guess, key -> new ArrayList<>()).addAll(uses)));
    guesses.forEach((guess, uses) -> assume(new BindingDraft(guess, uses, List.of())));
    byMetric.keySet().forEach(metric -> assumeNamesake(metric, byMetric));
    this.mode = declared.source().isEmpty() && hasOldBounds(selections) ? Mode.V2 : declared.mode();
  }

  /** Whether a selector takes the status 500 and leaves out 200. */
  private static boolean picksErrors(MetricGuess guess, List<Selection> uses) {
    return uses.stream()
        .flatMap(each -> each.matchers().stream())
        .filter(each -> guess.attributeOf(each.name()).equals(Optional.of("status")))
        .anyMatch(each -> each.matches("500") && !each.matches("200") && !each.matches("error"));
  }

  /** Prometheus 3 stores {@code le="1"} as {@code le="1.0"}. */
  private static boolean hasOldBounds(Collection<Selection> selections) {
    List<String> bounds =
        selections.stream()
            .flatMap(each -> each.matchersOf("le").stream())
            .filter(each -> each.kind() == LabelMatcher.Kind.EQUAL)
            .map(LabelMatcher::value)
            .toList();
    return bounds.stream().anyMatch(each -> each.matches("\\d+"))
        && bounds.stream().noneMatch(each -> each.matches("\\d+\\.0"));
  }

  /**
   * A name that Skew or a data store also uses is the team's own, unless the rules are about those.
   *
   * @param prefixes the first words of all metrics that the rules read
   */
  private boolean needsBinding(
      KnownSeries known, String metric, List<Selection> uses, Set<String> prefixes) {
    if (metric.isEmpty()
        || declared.metrics().entryOf(metric).isPresent()
        || declared.metrics().isLeftOut(metric)) {
      return false;
    }
    if (known.of(metric).isEmpty()) {
      return true;
    }
    if (KnownSeries.isSkewsOwn(metric)) {
      return uses.stream().noneMatch(known::matches);
    }
    boolean readsStore =
        known.sources(metric).anyMatch(source -> prefixes.contains(source.job().label()));
    return known.binding(metric).isEmpty()
        && uses.stream()
            .anyMatch(use -> known.namedBy(use).isEmpty() && !(readsStore && known.matches(use)));
  }

  /** Leaves the default version of an exporter only for one that suits the rules better. */
  private void chooseVersion(ScrapeJob job, Collection<Selection> selections) {
    if (declared.metrics().declaredVersion(job).isPresent()) {
      return;
    }
    ExporterFit.best(job, selections)
        .filter(version -> !version.equals(declared.metrics().versionOf(job)) && add(version))
        .ifPresent(version -> versions.put(version, ReferenceSeries.metricsOf(job)));
  }

  /** Of presets that have the same metric, the one whose labels the rules select comes first. */
  private void addPresets() {
    List<String> names = new ArrayList<>(MetricPresets.RECOGNIZED);
    names.sort(Comparator.comparingLong(name -> -fit(MetricPresets.bindingsOf(name))));
    for (String name : names) {
      List<String> samples = new ArrayList<>();
      List<Selection> buckets = new ArrayList<>();
      for (Binding each : MetricPresets.bindingsOf(name)) {
        samples.addAll(each.sampleNames());
        if (each.form() == Binding.Form.SUMMARY && unknown.containsKey(each.name() + "_bucket")) {
          samples.add(each.name() + "_bucket");
          buckets.addAll(Objects.requireNonNull(unknown.get(each.name() + "_bucket")));
        }
      }
      samples.removeIf(
          each -> MetricGuess.ofRelabeled(each, unknown.getOrDefault(each, List.of())).isPresent());
      if (samples.stream().anyMatch(unknown::containsKey)) {
        add(buckets.isEmpty() ? withServices(name) : withBuckets(name, buckets));
        samples.forEach(unknown::remove);
      }
    }
  }

  /** Keeps the preset of a broker off the services that the profile gives to another one. */
  private String withServices(String preset) {
    List<String> taken =
        declared.metrics().entries().stream()
            .filter(each -> MetricPresets.BROKERS.contains(each.preset()))
            .flatMap(each -> each.services().orElse(List.of()).stream())
            .toList();
    if (taken.isEmpty() || !MetricPresets.BROKERS.contains(preset) || known.system().isEmpty()) {
      return preset;
    }
    CallGraph graph = known.system().get().machinery().services();
    List<String> queues =
        graph.serviceNames().stream()
            .filter(each -> graph.application().kindOf(each) instanceof Kind.MessageQueue)
            .filter(each -> !taken.contains(each))
            .toList();
    return new YamlFlow().put("preset", preset).list("services", queues).toString();
  }

  private static String withBuckets(String preset, List<Selection> uses) {
    Set<Double> bounds = new TreeSet<>(Binding.Unit.SECONDS.defaultBuckets());
    bounds.addAll(TIMER_BOUNDS);
    bounds.addAll(BindingDraft.selectedBounds(uses));
    return new YamlFlow()
        .put("preset", preset)
        .list("buckets", bounds.stream().map(FloatText::plain).toList())
        .toString();
  }

  private long fit(List<Binding> preset) {
    long fit = 0;
    for (Binding binding : preset) {
      for (String sample : binding.sampleNames()) {
        for (Selection use : unknown.getOrDefault(sample, List.of())) {
          fit +=
              Stream.concat(use.labels().stream(), use.groupings().stream())
                  .filter(binding.labels()::containsKey)
                  .count();
        }
      }
    }
    return fit;
  }

  /** A default histogram is the team's own if rules select it by a label such as {@code path}. */
  private void assumeNamesake(String metric, Map<String, List<Selection>> byMetric) {
    if (!metric.endsWith("_bucket")
        || unknown.containsKey(metric)
        || declared.metrics().isLeftOut(metric)
        || KnownSeries.isSkewsOwn(metric)) {
      return;
    }
    Binding library = known.binding(metric).orElse(null);
    MetricGuess guess = MetricGuess.ofNamesake(metric).orElse(null);
    if (library == null || guess == null || guess.signal() != library.signal()) {
      return;
    }
    List<Selection> uses =
        library.sampleNames().stream()
            .flatMap(each -> byMetric.getOrDefault(each, List.of()).stream())
            .toList();
    List<String> attributes =
        uses.stream()
            .flatMap(each -> each.labels().stream())
            .filter(label -> guess.attributeOf(label).isPresent())
            .toList();
    // Beside a label of the library, another one is more likely a mistake.
    if (!attributes.isEmpty() && attributes.stream().noneMatch(library.labels()::containsKey)) {
      assume(new BindingDraft(guess, uses, NAMESAKE_BOUNDS));
    }
  }

  private void assume(BindingDraft draft) {
    MetricGuess guess = draft.guess();
    if (!draft.isConsistent() || assumed.size() >= MAX_ASSUMED) {
      return;
    }
    YamlFlow entry = draft.entry(servicesOf(guess));
    String confirmed = entry.toString();
    String unplanned = known.system().isPresent() ? confirmed : draft.entry(List.of()).toString();
    if (add(entry.put("assumed", true).toString())) {
      assumed.add(
          new AssumedBinding(guess.name(), guess.signal(), guess.meaning(), confirmed, unplanned));
    }
  }

  /** The services that have an assumed metric; empty for all that have its signal. */
  private List<String> servicesOf(MetricGuess guess) {
    if (known.system().isPresent()) {
      return known.system().get().machinery().services().serviceNames().stream()
          .filter(each -> guess.name().startsWith(each.replace('-', '_') + "_"))
          .filter(each -> ExampleSignals.componentOf(guess.signal()).equals(ExampleSignals.SERVER))
          .toList();
    }
    String component = ExampleSignals.componentOf(guess.signal());
    boolean isShared =
        component.equals(ExampleSignals.SERVER) && declared.namedServices().isEmpty();
    return isShared ? List.of(component) : List.of();
  }

  /** Returns false if a profile cannot hold the entry, or not beside the others. */
  private boolean add(String yaml) {
    MetricSettings.Entry entry;
    try {
      entry = MonitoringProfile.read("", "metrics: [" + yaml + "]").metrics().entries().get(0);
    } catch (BadFileException e) {
      return false;
    }
    MetricSettings earlier = new MetricSettings(entries);
    if (entry.bindings().stream()
        .flatMap(each -> each.sampleNames().stream())
        .flatMap(sample -> earlier.entryOf(sample).stream())
        .anyMatch(other -> !replaces(entry, other) && !replaces(other, entry))) {
      return false;
    }
    entries.add(entry);
    lines.put(entry, yaml);
    return true;
  }

  private static boolean replaces(MetricSettings.Entry binding, MetricSettings.Entry preset) {
    return binding.isOwn() && MetricPresets.PRODUCTS.contains(preset.preset());
  }

  /** The declared profile with the chosen entries. */
  MonitoringProfile profile() {
    return lines.isEmpty() && mode == declared.mode()
        ? declared
        : declared.withMetrics(declared.metrics().withEntries(entries)).withMode(mode);
  }

  List<AssumedBinding> assumed() {
    return assumed;
  }

  /** The chosen versions of the exporters of these metrics. */
  List<String> versionsFor(Set<String> metrics) {
    return versions.entrySet().stream()
        .filter(
            each ->
                each.getValue().stream()
                    .anyMatch(name -> !name.equals("up") && metrics.contains(name)))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The YAML of the chosen entries that export any of these series. */
  List<String> linesFor(Set<String> samples) {
    List<String> read = versionsFor(samples);
    return lines.entrySet().stream()
        .filter(
            each ->
                read.contains(each.getValue()) || samples.stream().anyMatch(each.getKey()::exports))
        .map(Map.Entry::getValue)
        .toList();
  }
}
