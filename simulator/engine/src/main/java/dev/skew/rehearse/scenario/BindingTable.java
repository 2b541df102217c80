package dev.skew.rehearse.scenario;

import com.google.re2j.Pattern;
import dev.skew.kernel.text.YamlNodes;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.binding.Binding.Flag;
import dev.skew.observe.binding.Binding.Form;
import dev.skew.observe.binding.Binding.Unit;
import dev.skew.observe.binding.LabelRule;
import dev.skew.observe.exporter.InHouseExporter;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.MetricSettings.Entry;
import dev.skew.world.meter.Signal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.Node;

/** The fields of a binding, which gives a signal a metric name. */
final class BindingTable {

  /** The series that every target of a service already has. */
  private static final String TAKEN =
      "up|ALERTS(_FOR_STATE)?|(envoy|resilience4j)_.*"
          + "|scrape_(duration_seconds|samples_scraped|samples_post_metric_relabeling|series_added)"
          + "|process_(start_time_seconds|cpu_seconds_total|resident_memory_bytes|(open|max)_fds)";

  static final Shape<Optional<List<String>>> SERVICE_NAMES =
      Shapes.optional(Shapes.list(Scalars.name("a service name"), 0, 100));
  static final Shape<List<Double>> BOUNDS = new BoundsShape();

  private static final Field<Entry, String> NAME =
      Field.required(
          "name",
          new ParsedShape<>("a metric name", BindingTable::metricName, name -> name),
          entry -> "",
          "Name of the metric, without `_bucket`, `_sum` or `_count` for a histogram.");
  private static final Field<Entry, Signal> SIGNAL =
      Field.required(
          "signal",
          choice(Signal.values()),
          entry -> Signal.REQUEST_DURATION,
          "The [signal](../docs/alerts/names.md#signals) that it exports.");
  private static final Field<Entry, Optional<Form>> TYPE =
      Field.of(
          "type",
          Shapes.optional(choice(Form.values())),
          entry -> Optional.empty(),
          "Default: that of the signal, but a histogram is counted if the name ends in `_total`.");
  private static final Field<Entry, String> HELP =
      Field.of("help", Scalars.text(500), entry -> "", "Default: the description of the signal.");
  private static final Field<Entry, Map<String, LabelRule>> LABELS =
      Field.of(
          "labels",
          new BindingLabelsShape(),
          entry -> Map.of(),
          "The attributes to keep, or the value of each label, such as `\"${status}\"`.");
  private static final Field<Entry, Map<String, Pattern>> WHERE =
      Field.of(
          "where",
          new MapShape<>(ParsedShape.TEXT, ParsedShape.REGEX),
          entry -> Map.of(),
          "RE2 expressions that attributes must match.");
  private static final Field<Entry, Unit> UNIT =
      Field.of(
          "unit",
          choice(Unit.values()),
          entry -> Unit.SECONDS,
          "Unit of durations and timestamps.");
  private static final Field<Entry, List<Double>> BUCKETS =
      Field.of(
          "buckets",
          BOUNDS,
          entry -> List.of(),
          "Upper bounds, in the unit (default: those of the Prometheus clients).");
  private static final Field<Entry, Flag> FLAG =
      Field.of(
          "flag",
          choice(Flag.values()),
          entry -> Flag.NONE,
          "Exports 1 while a gauge meets this condition, and otherwise 0.");
  private static final Field<Entry, Optional<List<String>>> SERVICES =
      Field.of("services", SERVICE_NAMES, Entry::services, "Those that export it (default: all).");

  private static final Field<Entry, Boolean> ASSUMED =
      Field.of(
          "assumed",
          Scalars.BOOLEAN,
          Entry::isAssumed,
          "Marks a guess, on which a verdict is [assumed](../docs/alerts/names.md#basis).");

  static final ObjectShape<Entry> BINDING =
      ObjectShape.of(
              "metric-binding",
              new Entry("", List.of(), Optional.empty()),
              "Exports a signal under a metric name.")
          .with(NAME, SIGNAL, TYPE, HELP, LABELS, WHERE, UNIT, BUCKETS, FLAG, SERVICES, ASSUMED)
          .check(BindingTable::checkForm, NAME, SIGNAL, TYPE, LABELS, UNIT, BUCKETS, FLAG)
          .check(BindingTable::checkVariables, SIGNAL, LABELS, WHERE)
          .make(
              values ->
                  new Entry(
                      "", List.of(binding(values)), values.get(SERVICES), values.get(ASSUMED)));

  private BindingTable() {}

  private static <E extends Enum<E>> Shape<E> choice(E[] values) {
    return Shapes.choice(List.of(values), BindingTable::spelling);
  }

  static String spelling(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  private static String metricName(String text) {
    if (!Labels.isLegacyName(text.replace(':', '_')) || text.length() > 200) {
      throw new IllegalArgumentException(
          "invalid metric name \"%s\"; use up to 200 letters, digits and underscores"
              .formatted(YamlNodes.shorten(text)));
    }
    if (text.matches(TAKEN)
        || InHouseExporter.METRICS.stream()
            .anyMatch(each -> text.startsWith(MetricSettings.DISPLACED + each.name()))) {
      throw new IllegalArgumentException(
          text + " is reserved for other series of the same target; choose another name");
    }
    return text;
  }

  private static Form form(Values values) {
    List<Form> forms = Form.of(values.get(SIGNAL));
    boolean isCounted = values.get(NAME).endsWith("_total") && forms.contains(Form.COUNTER);
    return values.get(TYPE).orElse(isCounted ? Form.COUNTER : forms.get(0));
  }

  private static Binding binding(Values values) {
    Form form = form(values);
    boolean needsBuckets = form == Form.HISTOGRAM && values.get(BUCKETS).isEmpty();
    return new Binding(
        values.get(NAME),
        values.get(SIGNAL),
        form,
        values.get(HELP).isEmpty() ? values.get(SIGNAL).description() : values.get(HELP),
        values.get(LABELS),
        values.get(WHERE),
        values.get(UNIT),
        needsBuckets ? values.get(UNIT).defaultBuckets() : values.get(BUCKETS),
        values.get(FLAG));
  }

  private static void checkForm(Values values) {
    Signal signal = values.get(SIGNAL);
    Form form = form(values);
    if (!Form.of(signal).contains(form)) {
      List<String> forms = Form.of(signal).stream().map(BindingTable::spelling).toList();
      values.reject(
          TYPE, "must be %s for %s".formatted(String.join(" or ", forms), spelling(signal)));
      return;
    }
    if (values.isGiven(BUCKETS) && form != Form.HISTOGRAM) {
      values.reject(BUCKETS, "a " + spelling(form) + " has no buckets; remove them");
    }
    if (values.isGiven(UNIT) && (!signal.isTime() || form == Form.COUNTER)) {
      values.reject(UNIT, "the metric is a count, which has no unit; remove it");
    }
    if (values.get(FLAG) != Flag.NONE && form != Form.GAUGE) {
      values.reject(FLAG, "only a gauge can be a flag; remove it");
    }
    long prefilled =
        values.get(LABELS).values().stream().filter(rule -> !rule.always().isEmpty()).count();
    if (prefilled > (form == Form.HISTOGRAM ? 0 : 1)) {
      values.reject(LABELS, "always is allowed for one label, and not in a histogram");
    }
    String family = values.get(NAME).replaceFirst("_(bucket|sum|count)$", "");
    if (!family.equals(values.get(NAME)) && (form == Form.HISTOGRAM || form == Form.SUMMARY)) {
      values.reject(NAME, "a %s adds the suffix itself; use %s".formatted(spelling(form), family));
    }
  }

  private static void checkVariables(Values values) {
    values.get(LABELS).values().stream()
        .flatMap(rule -> rule.variables().stream())
        .distinct()
        .forEach(name -> checkVariable(values, LABELS, name));
    values.get(WHERE).keySet().forEach(name -> checkVariable(values, WHERE, name));
    Pattern status = values.get(WHERE).get("status");
    if (status != null
        && IntStream.range(100, 600).noneMatch(code -> status.matches(Integer.toString(code)))
        && !status.matches("")) {
      values.reject(
          WHERE, "matches no HTTP status; use an expression such as \"5..\", or status_class");
    }
  }

  private static void checkVariable(Values values, Field<Entry, ?> field, String name) {
    List<String> known = Binding.variablesOf(values.get(SIGNAL));
    if (!known.contains(name)) {
      values.reject(
          field,
          "%s has no attribute \"%s\"; expected one of %s"
              .formatted(
                  spelling(values.get(SIGNAL)), YamlNodes.shorten(name), String.join(", ", known)));
    }
  }

  /** The ascending bounds of a histogram. */
  private static final class BoundsShape implements DerivedShape<List<Double>> {

    @Override
    public Shape<List<Double>> syntax() {
      return Shapes.list(
          new ParsedShape<>("a number", BoundsShape::bound, String::valueOf), 1, 100);
    }

    @Override
    public @Nullable List<Double> read(Node node, Place place, @Nullable List<Double> base) {
      List<Double> bounds = syntax().read(node, place, null);
      if (bounds != null && !bounds.stream().sorted().distinct().toList().equals(bounds)) {
        place.problem(node, "must be in ascending order, without duplicates");
      }
      return bounds;
    }

    /**
     * Accepts the spellings that are copied from source code, such as {@code .005} and {@code
     * 1e-3}.
     */
    private static Double bound(String text) {
      double value =
          text.matches("(\\d+(\\.\\d*)?|\\.\\d+)([eE][-+]?\\d+)?") ? Double.parseDouble(text) : 0;
      if (value < 1e-5 || value > 1e8) {
        throw new IllegalArgumentException(
            "must be a number from 0.00001 to 100000000, without +Inf, got "
                + YamlNodes.shorten(text));
      }
      return value;
    }
  }
}
