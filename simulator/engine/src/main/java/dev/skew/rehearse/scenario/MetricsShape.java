package dev.skew.rehearse.scenario;

import dev.skew.kernel.text.YamlNodes;
import dev.skew.observe.binding.Binding;
import dev.skew.rehearse.scenario.MetricSettings.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** The {@code metrics} of a profile: presets and bindings that do not contradict each other. */
final class MetricsShape implements DerivedShape<MetricSettings> {

  private static final Field<Entry, String> PRESET =
      Field.required(
          "preset", Shapes.choice(MetricPresets.all(), name -> name), Entry::preset, "Its name.");
  private static final Field<Entry, Optional<List<String>>> SERVICES =
      Field.of(
          "services",
          BindingTable.SERVICE_NAMES,
          Entry::services,
          "Those that export it (default: all). An empty list turns a default preset off.");
  private static final Field<Entry, List<Double>> BUCKETS =
      Field.of(
          "buckets",
          BindingTable.BOUNDS,
          entry -> List.of(),
          "Upper bounds in seconds for its histograms and summaries, which become histograms.");

  private static final Shape<Entry> PRESET_ENTRY =
      new EitherShape<>(
          PRESET.shape(),
          ObjectShape.of(
                  "metric-preset",
                  new Entry("", List.of(), Optional.empty()),
                  "The metric names of a library or a proxy.")
              .with(PRESET, SERVICES, BUCKETS)
              .make(MetricsShape::preset),
          Entry::of,
          entry -> entry,
          entry -> Optional.empty());

  private static final Shape<List<Entry>> ENTRIES = Shapes.list(new EntryShape(), 0, 100);
  private static final int MAX_BUCKETS = 1_000;

  @Override
  public Shape<?> syntax() {
    return ENTRIES;
  }

  @Override
  public @Nullable MetricSettings read(Node node, Place place, @Nullable MetricSettings base) {
    int before = place.problemCount();
    List<Entry> entries = ENTRIES.read(node, place, null);
    if (entries == null || place.problemCount() > before) {
      return null;
    }

    int buckets =
        entries.stream()
            .flatMap(entry -> entry.bindings().stream())
            .mapToInt(each -> each.buckets().size())
            .sum();
    if (buckets > MAX_BUCKETS) {
      place.problem(
          node, "must have at most %d buckets in total, got %d".formatted(MAX_BUCKETS, buckets));
      return null;
    }

    MetricSettings settings = new MetricSettings(entries);
    List<Entry> earlier = new ArrayList<>(settings.implicitEntries());
    for (int i = 0; i < entries.size(); i++) {
      Entry entry = entries.get(i);
      Optional<String> conflict =
          earlier.stream()
              .filter(entry::sharesServiceWith)
              .flatMap(other -> conflicts(entry, other))
              .findFirst();
      if (conflict.isPresent()) {
        place.item(i).problem(((SequenceNode) node).getValue().get(i), conflict.get());
      }
      earlier.add(entry);
    }
    return settings;
  }

  private static Entry preset(Values values) {
    List<Double> buckets = values.get(BUCKETS);
    for (Field<Entry, ?> field : List.of(SERVICES, BUCKETS)) {
      if (values.isGiven(field) && ScrapeJob.ofVersion(values.get(PRESET)).isPresent()) {
        values.reject(field, "does not apply to the version of an exporter; remove it");
      }
    }
    return new Entry(
        values.get(PRESET),
        MetricPresets.bindingsOf(values.get(PRESET)).stream()
            .map(each -> buckets.isEmpty() ? each : each.withBuckets(buckets))
            .toList(),
        values.get(SERVICES));
  }

  private static Stream<String> conflicts(Entry entry, Entry other) {
    if (!entry.isOwn() && entry.preset().equals(other.preset())) {
      return Stream.of("the preset " + entry.preset() + " is listed twice; remove one");
    }
    Optional<ScrapeJob> job = ScrapeJob.ofVersion(entry.preset());
    if (job.isPresent() && job.get().versions().contains(other.preset())) {
      return Stream.of(
          "the job %s already has the exporter %s; remove one"
              .formatted(job.get().label(), other.preset()));
    }
    boolean replaces = entry.isOwn() != other.isOwn();
    return entry.bindings().stream()
        .flatMap(
            one ->
                other.bindings().stream()
                    .filter(two -> !(replaces && one.name().equals(two.name())))
                    .flatMap(two -> conflict(one, two).stream()));
  }

  /** The reason why a process cannot export both bindings, if any. */
  static Optional<String> conflict(Binding one, Binding other) {
    if (!one.name().equals(other.name())) {
      return one.sampleNames().stream()
          .filter(other.sampleNames()::contains)
          .findFirst()
          .map(
              name ->
                  "the metric %s already has the series %s; rename one, or use its name to replace it"
                      .formatted(other.name(), name));
    }
    if (one.form() != other.form()
        || one.unit() != other.unit()
        || !one.buckets().equals(other.buckets())
        || !one.labels().keySet().equals(other.labels().keySet())) {
      return Optional.of(
          one.name()
              + " is already bound with another type, unit, buckets or label names;"
              + " make them the same, or list different services");
    }
    boolean isDuplicate =
        one.signal() == other.signal()
            && one.labels().equals(other.labels())
            && (one.where().isEmpty()
                || other.where().isEmpty()
                || one.where().equals(other.where()));
    return isDuplicate
        ? Optional.of(one.name() + " is bound to the same signal twice; remove one")
        : Optional.empty();
  }

  /** A preset, or a binding if it is a map without the key {@code preset}. */
  private static final class EntryShape implements Shape<Entry> {

    @Override
    public @Nullable Entry read(Node node, Place place, @Nullable Entry base) {
      boolean isBinding =
          node instanceof MappingNode map
              && map.getValue().stream()
                  .map(tuple -> tuple.getKeyNode())
                  .noneMatch(
                      key -> YamlNodes.isText(key) && YamlNodes.text(key).equals(PRESET.key()));
      return (isBinding ? BindingTable.BINDING : PRESET_ENTRY).read(node, place, null);
    }

    @Override
    public Map<String, Object> schema(Map<String, Object> definitions) {
      return Map.of("oneOf", parts().stream().map(each -> each.schema(definitions)).toList());
    }

    @Override
    public List<Shape<?>> parts() {
      return List.of(PRESET_ENTRY, BindingTable.BINDING);
    }

    @Override
    public String type() {
      return PRESET_ENTRY.type() + " or " + BindingTable.BINDING.type();
    }

    @Override
    public String description() {
      return "a preset or a binding";
    }
  }
}
