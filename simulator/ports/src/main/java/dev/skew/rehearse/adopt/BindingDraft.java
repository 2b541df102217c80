package dev.skew.rehearse.adopt;

import dev.skew.kernel.text.YamlFlow;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.world.meter.Signal;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes the binding of a guessed metric, with the labels and buckets that rules use.
 *
 * @param uses the selectors of all its series
 * @param extraBounds buckets besides the default ones and those that rules select
 */
record BindingDraft(MetricGuess guess, List<Selection> uses, List<Double> extraBounds) {
  private static final Set<String> RATES = Set.of("rate", "irate", "increase");
  private static final Pattern FAILURE =
      Pattern.compile("(?i)(server_?)?err(or)?s?|fail(ed|ures?)?|exception");
  private static final Pattern SUCCESS =
      Pattern.compile("(?i)ok|success(ful)?|succeeded|completed");
  private static final int MAX_BUCKETS = 30;

  /** Whether the rules use the metric as its guessed type. */
  boolean isConsistent() {
    boolean hasRate = uses.stream().anyMatch(use -> !Collections.disjoint(use.functions(), RATES));
    String name = guess.name().toLowerCase(Locale.ROOT);
    return switch (guess.form()) {
      case COUNTER -> hasRate || name.endsWith("_total");
      case GAUGE ->
          !hasRate
              && (!guess.signal().isTimestamp()
                  || name.contains("timestamp")
                  || uses.stream().anyMatch(use -> use.functions().contains("time")));
      default -> name.matches(".*_(seconds|ms|millis|milliseconds)(_.*)?") || onlyCounts();
    };
  }

  /** Without a unit in its name, a histogram still counts events. */
  private boolean onlyCounts() {
    return uses.stream()
        .allMatch(
            use ->
                use.metric().endsWith("_count")
                    || use.matchers().contains(LabelMatcher.equal("le", "+Inf")));
  }

  /**
   * @param services the services that export it; empty for all
   */
  YamlFlow entry(List<String> services) {
    YamlFlow entry = new YamlFlow().put("name", guess.name()).put("signal", lower(guess.signal()));
    boolean isCounted =
        guess.signal().type() == Signal.Type.HISTOGRAM && guess.form() == Binding.Form.COUNTER;
    if (isCounted && !guess.name().endsWith("_total")) {
      entry.put("type", "counter");
    }
    if (guess.unit() != Binding.Unit.SECONDS) {
      entry.put("unit", lower(guess.unit()));
    }
    guess.where().forEach((name, value) -> entry.put("where", new YamlFlow().put(name, value)));
    addLabels(entry);
    addBuckets(entry);
    return services.isEmpty() ? entry : entry.list("services", services);
  }

  private static String lower(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  private void addLabels(YamlFlow entry) {
    Set<String> names = new TreeSet<>();
    for (Selection use : uses) {
      names.addAll(use.labels());
      names.addAll(use.groupings());
    }
    names.removeIf(name -> guess.attributeOf(name).isEmpty());
    YamlFlow labels = new YamlFlow();
    for (String name : names) {
      String attribute = guess.attributeOf(name).orElseThrow();
      switch (attribute) {
        case "status" -> addStatus(labels, name);
        case "result" -> addOutcome(labels, name, attribute, "failure");
        case "method" -> addMethod(labels, name);
        default -> labels.put(name, "${" + attribute + "}");
      }
    }
    if (!names.isEmpty()) {
      entry.put("labels", labels);
    }
  }

  /** Codes are preferred, so that {@code "5xx"} beside {@code "5.."} does not match by accident. */
  private void addStatus(YamlFlow labels, String name) {
    List<String> values = values(name).toList();
    if (values.isEmpty() || values.stream().anyMatch(each -> each.matches("[1-5][\\d.\0]*"))) {
      labels.put(name, "${status}");
    } else if (values.stream().anyMatch(each -> each.matches("[1-5]xx"))) {
      labels.put(name, "${status_class}");
    } else {
      addOutcome(labels, name, "status", "5..|");
    }
  }

  private void addOutcome(YamlFlow labels, String name, String attribute, String failed) {
    YamlFlow map =
        new YamlFlow()
            .put(
                failed,
                values(name).filter(FAILURE.asMatchPredicate()).findFirst().orElse("failure"))
            .put(
                ".*",
                values(name).filter(SUCCESS.asMatchPredicate()).findFirst().orElse("success"));
    labels.put(name, new YamlFlow().put("from", "${" + attribute + "}").put("map", map));
  }

  private void addMethod(YamlFlow labels, String name) {
    if (values(name).anyMatch(each -> each.matches("get|post"))
        && values(name).noneMatch(each -> each.matches("GET|POST"))) {
      YamlFlow map = new YamlFlow().put("GET", "get").put("POST", "post");
      labels.put(name, new YamlFlow().put("from", "${method}").put("map", map));
    } else {
      labels.put(name, "${method}");
    }
  }

  /** A bound that a rule selects is added to the default ones. */
  private void addBuckets(YamlFlow entry) {
    Set<Double> bounds = new TreeSet<>(guess.unit().defaultBuckets());
    List<Double> added =
        Stream.concat(selectedBounds(uses).stream(), extraBounds.stream()).toList();
    if (guess.form() == Binding.Form.HISTOGRAM && bounds.addAll(added)) {
      entry.list("buckets", bounds.stream().map(FloatText::plain).toList());
    }
  }

  static List<Double> selectedBounds(List<Selection> uses) {
    return values(uses, "le")
        .filter(each -> each.matches("\\d{1,7}(\\.\\d{1,5})?"))
        .map(Double::valueOf)
        .filter(each -> each > 0)
        .distinct()
        .limit(MAX_BUCKETS)
        .toList();
  }

  private Stream<String> values(String label) {
    return values(uses, label);
  }

  /** Examples of the values that rules select or exclude. */
  private static Stream<String> values(List<Selection> uses, String label) {
    return uses.stream()
        .flatMap(use -> use.matchersOf(label).stream())
        .distinct()
        .flatMap(
            each ->
                each.kind().operator().endsWith("~")
                    ? RegexExamples.of(each.value()).stream()
                    : Stream.of(each.value()))
        .filter(each -> !each.isEmpty());
  }
}
