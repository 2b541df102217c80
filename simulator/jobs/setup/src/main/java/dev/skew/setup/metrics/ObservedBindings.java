package dev.skew.setup.metrics;

import dev.skew.observe.binding.Binding;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.adopt.MetricGuess;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.monitor.ExampleSignals;
import dev.skew.rehearse.scenario.MetricPresets;
import dev.skew.world.meter.Signal;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The presets and bindings that export a program's metrics as it does. */
public final class ObservedBindings {

  /** The preset of the library that reports queues on the page of an application. */
  private static final String IN_PROCESS_QUEUES = "bullmq";

  private static final Pattern CODE = Pattern.compile("[1-5]\\d\\d");
  private static final Pattern CLASS = Pattern.compile("[1-5]xx");
  private static final Pattern FAILURE = Pattern.compile("(?i)(server_?)?error|fail(ed|ure)");
  private static final Pattern SUCCESS = Pattern.compile("(?i)ok|success(ful)?");
  private static final Pattern METHOD = Pattern.compile("(?i)get|head|post|put|patch|delete");
  private static final Pattern UNIT = Pattern.compile("_(seconds|ms|millis|milliseconds)(_|$)");
  private static final Pattern TARGET_LABEL =
      Pattern.compile("job|instance|namespace|pod|container|service|endpoint|node|cluster");

  /**
   * An entry of a profile's {@code metrics}.
   *
   * @param key the name of its preset or metric
   * @param isOwn whether only the program exports it, as opposed to an ingress or a queue
   */
  public record Entry(String key, Map<String, Object> fields, boolean isOwn) {

    /** Adds the bounds that another program has for the same histogram. */
    public void addBucketsOf(Entry other) {
      if (fields.get("buckets") instanceof List<?> own
          && other.fields.get("buckets") instanceof List<?> more) {
        fields.put(
            "buckets",
            Stream.concat(own.stream(), more.stream())
                .map(BigDecimal.class::cast)
                .distinct()
                .sorted()
                .toList());
      }
    }
  }

  private final boolean isApplication;
  private final Notes notes;
  private final Map<String, Entry> entries = new LinkedHashMap<>();

  private ObservedBindings(boolean isApplication, Notes notes) {
    this.isApplication = isApplication;
    this.notes = notes;
  }

  /**
   * The entries for a program.
   *
   * @param isApplication whether it is known as one of the drafted applications
   */
  public static List<Entry> of(Program program, boolean isApplication, Notes notes) {
    ObservedBindings bindings = new ObservedBindings(isApplication, notes);
    List<Family> families = new ArrayList<>(program.families());
    if (!isApplication && !program.products().isEmpty()) {
      // The requests of a data store or its exporter are not those of an application.
      families.removeIf(ObservedBindings::isAboutRequests);
    }
    families.sort(Comparator.comparing(each -> !isAboutRequests(each)));
    families.forEach(bindings::add);
    return List.copyOf(bindings.entries.values());
  }

  private static boolean isAboutRequests(Family family) {
    return family.meaning().filter(each -> each.signal() == Signal.REQUEST_DURATION).isPresent();
  }

  private void add(Family family) {
    MetricGuess meaning = family.meaning().orElse(null);
    if (meaning == null) {
      notes.omit("Metrics whose type contradicts their name", family.name());
      return;
    }
    boolean isOwn = ExampleSignals.componentOf(meaning.signal()).equals(ExampleSignals.SERVER);
    Optional<String> preset =
        Family.presetsOf(family.name())
            .filter(
                each ->
                    MetricPresets.DEFAULTS.contains(each)
                        || MetricPresets.RECOGNIZED.contains(each))
            .filter(
                each -> hasLabelsOf(family, Family.bindingIn(each, family.name()).orElseThrow()))
            .findFirst();
    if (preset.isEmpty()) {
      entries.put(family.name(), new Entry(family.name(), binding(family, meaning), isOwn));
      return;
    }
    String name = preset.get();
    boolean isRestricted =
        (isOwn || (isApplication && name.equals(IN_PROCESS_QUEUES)))
            && !MetricPresets.DEFAULTS.contains(name);
    Entry entry =
        entries.computeIfAbsent(
            name, key -> new Entry(key, Entries.of("preset", key), isRestricted));
    List<Double> bounds = family.bounds();
    if (!bounds.isEmpty()
        && !bounds.equals(Family.bindingIn(name, family.name()).orElseThrow().buckets())) {
      entry.fields.putIfAbsent("buckets", numbers(bounds));
    }
  }

  /** Some labels appear only with an error, so half of those with variable values are enough. */
  private static boolean hasLabelsOf(Family family, Binding binding) {
    List<String> variable =
        binding.labels().entrySet().stream()
            .filter(each -> !each.getValue().variables().isEmpty())
            .map(Map.Entry::getKey)
            .toList();
    return 2 * variable.stream().filter(family.labelNames()::contains).count() >= variable.size();
  }

  /**
   * HTTP codes or methods confirm that a metric is about requests. Otherwise only its name does.
   */
  private Map<String, Object> binding(Family family, MetricGuess meaning) {
    Map<String, Object> labels = new TreeMap<>();
    boolean isHttp = false;
    for (String name : family.labelNames()) {
      List<String> values = family.valuesOf(name);
      Optional<String> attribute =
          meaning.attributeOf(name).filter(each -> !name.equals("endpoint") || has(values, "/.*"));
      Optional<Object> rule = attribute.flatMap(each -> rule(each, values));
      rule.ifPresent(each -> labels.put(name, each));
      if (rule.isEmpty() && !TARGET_LABEL.matcher(name).matches() && Labels.isLegacyName(name)) {
        notes.omit("Labels that no signal has", name);
      }
      isHttp |=
          (attribute.equals(Optional.of("status")) && (has(values, CODE) || has(values, CLASS)))
              || (attribute.equals(Optional.of("method")) && has(values, METHOD));
    }
    boolean isUsualForm = family.form() == Binding.Form.of(meaning.signal()).get(0);
    boolean hasUnit = family.form() == Binding.Form.COUNTER || UNIT.matcher(family.name()).find();
    boolean isConfirmed = isHttp && hasUnit && meaning.where().isEmpty();
    if (!isConfirmed) {
      notes.assume(
          "Bindings that only a name and a type support; review them, and remove assumed",
          family.name());
    }
    return Entries.of(
        "name", family.name(),
        "signal", lower(meaning.signal()),
        "type", isUsualForm ? null : lower(family.form()),
        "unit", meaning.unit() == Binding.Unit.SECONDS ? null : lower(meaning.unit()),
        "where", meaning.where().isEmpty() ? null : meaning.where(),
        "labels", labels.isEmpty() ? null : labels,
        "buckets", numbers(family.bounds()),
        "assumed", isConfirmed ? null : true);
  }

  /** Returns empty if the label has values that the attribute cannot be mapped to. */
  private static Optional<Object> rule(String attribute, List<String> values) {
    String variable = "${" + attribute + "}";
    if (attribute.equals("status") && (has(values, CODE) || has(values, CLASS))) {
      return Optional.of(has(values, CODE) ? variable : "${status_class}");
    }
    if (attribute.equals("status") || attribute.equals("result")) {
      Optional<String> failure = values.stream().filter(FAILURE.asMatchPredicate()).findFirst();
      Optional<String> success = values.stream().filter(SUCCESS.asMatchPredicate()).findFirst();
      String failed = attribute.equals("status") ? "5..|" : "failure";
      return failure.flatMap(
          bad ->
              success.map(
                  good ->
                      Entries.of("from", variable, "map", Entries.of(failed, bad, ".*", good))));
    }
    if (attribute.equals("method") && has(values, "get|post")) {
      Map<String, Object> map = Entries.of();
      Stream.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE")
          .forEach(each -> map.put(each, each.toLowerCase(Locale.ROOT)));
      return Optional.of(Entries.of("from", variable, "map", map));
    }
    return Optional.of(variable);
  }

  private static boolean has(List<String> values, String regex) {
    return has(values, Pattern.compile(regex));
  }

  private static boolean has(List<String> values, Pattern pattern) {
    return values.stream().anyMatch(pattern.asMatchPredicate());
  }

  private static List<BigDecimal> numbers(List<Double> bounds) {
    return bounds.stream().map(each -> BigDecimal.valueOf(each).stripTrailingZeros()).toList();
  }

  private static String lower(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
