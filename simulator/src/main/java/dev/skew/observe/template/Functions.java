package dev.skew.observe.template;

import static dev.skew.observe.template.TemplateFunction.Type.ANY;
import static dev.skew.observe.template.TemplateFunction.Type.SAMPLE;
import static dev.skew.observe.template.TemplateFunction.Type.STRING;
import static dev.skew.observe.template.TemplateFunction.Type.VECTOR;

import dev.skew.kernel.text.YamlText;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.TemplateFunction.Body;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The template functions of Go ({@code text/template/funcs.go}) and Prometheus ({@code
 * template/template.go}).
 */
final class Functions {

  private static final Map<String, TemplateFunction> ALL = new HashMap<>();

  /**
   * The data available to functions.
   *
   * @param facts of the alert
   */
  record Context(TemplateFacts facts, TemplateQuery query) {}

  private Functions() {}

  static {
    addComparisons();
    addCollections();
    addQueries();
    addNumbers();
    addTexts();
    addVmalert();
  }

  static boolean isKnown(String name) {
    return ALL.containsKey(name);
  }

  static TemplateFunction of(String name) {
    return Objects.requireNonNull(ALL.get(name), name);
  }

  private static void add(String name, Body body, TemplateFunction.Type... parameters) {
    ALL.put(name, new TemplateFunction(name, List.of(parameters), false, body));
  }

  private static void addVariadic(String name, Body body, TemplateFunction.Type... parameters) {
    ALL.put(name, new TemplateFunction(name, List.of(parameters), true, body));
  }

  /**
   * {@code and} and {@code or} are registered only by name; {@link Execution} short-circuits them.
   */
  private static void addComparisons() {
    addVariadic("and", (values, context) -> values.get(0), ANY);
    addVariadic("or", (values, context) -> values.get(0), ANY);
    add("not", (values, context) -> !GoComparisons.isTrue(values.get(0)), ANY);
    addVariadic("eq", (values, context) -> GoComparisons.isEqualToAny(values), ANY, ANY);
    add("ne", (values, context) -> !GoComparisons.isEqualToAny(values), ANY, ANY);
    add("lt", (values, context) -> isLess(values, 0, 1), ANY, ANY);
    add("gt", (values, context) -> isLess(values, 1, 0), ANY, ANY);
    add("le", (values, context) -> isLess(values, 0, 1) || isEqual(values), ANY, ANY);
    add("ge", (values, context) -> isLess(values, 1, 0) || isEqual(values), ANY, ANY);
  }

  private static boolean isLess(List<Object> values, int one, int other) {
    return GoComparisons.isLess(values.get(one), values.get(other));
  }

  private static boolean isEqual(List<Object> values) {
    return GoComparisons.isEqualToAny(values);
  }

  private static void addCollections() {
    add("len", (values, context) -> GoComparisons.length(values.get(0)), ANY);
    addVariadic("index", (values, context) -> index(values), ANY, ANY);
    addVariadic("slice", (values, context) -> slice(values), ANY, ANY);
    addVariadic("args", (values, context) -> arguments(values), ANY);
    addVariadic("print", (values, context) -> GoFormat.print(values), ANY);
    addVariadic("println", (values, context) -> line(values), ANY);
    addVariadic(
        "printf",
        (values, context) -> Printf.format(text(values, 0), values.subList(1, values.size())),
        STRING,
        ANY);
  }

  private static Object index(List<Object> values) {
    Object value = values.get(0);
    for (Object key : values.subList(1, values.size())) {
      if (value instanceof Labels labels && key instanceof String name) {
        value = labels.get(name);
      } else if (value instanceof Arguments arguments && key instanceof String name) {
        value = arguments.get(name);
      } else if (value instanceof List<?> list && key instanceof Long position) {
        value = list.get(Math.toIntExact(checkIndex(position, list.size())));
      } else if (value instanceof String text && key instanceof Long position) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        value = (long) (bytes[Math.toIntExact(checkIndex(position, bytes.length))] & 0xff);
      } else {
        throw new IllegalArgumentException(
            "cannot index %s with type %s".formatted(GoFormat.typeOf(value), GoFormat.typeOf(key)));
      }
    }
    return value;
  }

  private static Object slice(List<Object> values) {
    Object value = values.get(0);
    long length = GoComparisons.length(value);
    int from = bound(values, 1, 0, length);
    int to = bound(values, 2, length, length);
    if (from > to) {
      throw new IllegalArgumentException("invalid slice index: %d > %d".formatted(from, to));
    }
    if (value instanceof String text) {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      return new String(bytes, from, to - from, StandardCharsets.UTF_8);
    }
    if (value instanceof List<?> list) {
      return list.subList(from, to);
    }
    throw new IllegalArgumentException("can't slice item of type " + GoFormat.typeOf(value));
  }

  private static int bound(List<Object> values, int position, long defaultValue, long length) {
    Object bound = position < values.size() ? values.get(position) : defaultValue;
    if (!(bound instanceof Long number)) {
      throw new IllegalArgumentException(
          "cannot index slice/array with type " + GoFormat.typeOf(bound));
    }
    return Math.toIntExact(checkIndex(number, length + 1));
  }

  private static long checkIndex(long position, long size) {
    if (position < 0 || position >= size) {
      throw new IllegalArgumentException("index out of range: " + position);
    }
    return position;
  }

  private static Arguments arguments(List<Object> values) {
    Map<String, Object> named = new TreeMap<>();
    for (int i = 0; i < values.size(); i++) {
      named.put("arg" + i, values.get(i));
    }
    return new Arguments(named);
  }

  private static String line(List<Object> values) {
    return String.join(" ", values.stream().map(GoFormat::print).toList()) + "\n";
  }

  private static void addQueries() {
    add("query", (values, context) -> context.query().run(text(values, 0)), STRING);
    add("first", (values, context) -> first(vector(values, 0)), VECTOR);
    add(
        "label",
        (values, context) -> sample(values, 1).labels().get(text(values, 0)),
        STRING,
        SAMPLE);
    add("value", (values, context) -> sample(values, 0).value(), SAMPLE);
    add("strvalue", (values, context) -> sample(values, 0).labels().get("__value__"), SAMPLE);
    add(
        "sortByLabel",
        (values, context) -> sorted(text(values, 0), vector(values, 1)),
        STRING,
        VECTOR);
  }

  private static TemplateSample first(List<TemplateSample> vector) {
    if (vector.isEmpty()) {
      throw new IllegalArgumentException("first() called on vector with no elements");
    }
    return vector.get(0);
  }

  private static List<TemplateSample> sorted(String label, List<TemplateSample> vector) {
    List<TemplateSample> sorted = new ArrayList<>(vector);
    sorted.sort(Comparator.comparing(each -> each.labels().get(label)));
    return sorted;
  }

  private static void addNumbers() {
    add("humanize", (values, context) -> Humanize.decimal(number(values)), ANY);
    add("humanize1024", (values, context) -> Humanize.binary(number(values)), ANY);
    add("humanizeDuration", (values, context) -> Humanize.duration(number(values)), ANY);
    add("humanizePercentage", (values, context) -> Humanize.percentage(number(values)), ANY);
    add("humanizeTimestamp", (values, context) -> Humanize.timestamp(number(values)), ANY);
    add("toTime", (values, context) -> Humanize.time(number(values)), ANY);
    add("toDuration", (values, context) -> Duration.ofNanos((long) (number(values) * 1e9)), ANY);
    add("now", (values, context) -> context.facts().atMillis() / 1000.0);
    add("parseDuration", (values, context) -> Durations.parse(text(values, 0)) / 1000.0, STRING);
  }

  private static void addTexts() {
    add("title", (values, context) -> StringFunctions.title(text(values, 0)), STRING);
    add("toUpper", (values, context) -> text(values, 0).toUpperCase(Locale.ROOT), STRING);
    add("toLower", (values, context) -> text(values, 0).toLowerCase(Locale.ROOT), STRING);
    add(
        "match",
        (values, context) -> StringFunctions.matches(text(values, 0), text(values, 1)),
        STRING,
        STRING);
    add(
        "reReplaceAll",
        (values, context) ->
            StringFunctions.replaceAll(text(values, 0), text(values, 1), text(values, 2)),
        STRING,
        STRING,
        STRING);
    add("stripPort", (values, context) -> StringFunctions.withoutPort(text(values, 0)), STRING);
    add("stripDomain", (values, context) -> StringFunctions.withoutDomain(text(values, 0)), STRING);
    add("graphLink", (values, context) -> StringFunctions.link(text(values, 0), 0), STRING);
    add("tableLink", (values, context) -> StringFunctions.link(text(values, 0), 1), STRING);
    add("externalURL", (values, context) -> context.facts().server().url());
    add("pathPrefix", (values, context) -> StringFunctions.path(context.facts().server().url()));
    add("safeHtml", (values, context) -> text(values, 0), STRING);
    addVariadic("html", (values, context) -> StringFunctions.html(GoFormat.print(values)), ANY);
    addVariadic("js", (values, context) -> StringFunctions.javaScript(GoFormat.print(values)), ANY);
    addVariadic(
        "urlquery", (values, context) -> StringFunctions.urlQuery(GoFormat.print(values)), ANY);
    add("urlQueryEscape", (values, context) -> StringFunctions.urlQuery(text(values, 0)), STRING);
  }

  /** The additions of vmalert ({@code app/vmalert/templates}). */
  private static void addVmalert() {
    add("queryEscape", (values, context) -> StringFunctions.urlQuery(text(values, 0)), STRING);
    add("pathEscape", (values, context) -> StringFunctions.urlPath(text(values, 0)), STRING);
    add("htmlEscape", (values, context) -> StringFunctions.html(text(values, 0)), STRING);
    add("jsonEscape", (values, context) -> YamlText.json(text(values, 0)), STRING);
    add("quotesEscape", (values, context) -> StringFunctions.jsonContent(text(values, 0)), STRING);
    add(
        "crlfEscape",
        (values, context) -> text(values, 0).replace("\n", "\\n").replace("\r", "\\r"),
        STRING);
    add(
        "parseDurationTime",
        (values, context) -> Duration.ofMillis(Durations.parse(text(values, 0))),
        STRING);
  }

  private static double number(List<Object> values) {
    return Humanize.number(values.get(0));
  }

  private static String text(List<Object> values, int position) {
    return (String) values.get(position);
  }

  private static TemplateSample sample(List<Object> values, int position) {
    return (TemplateSample) values.get(position);
  }

  @SuppressWarnings("unchecked") // the only list type in templates
  private static List<TemplateSample> vector(List<Object> values, int position) {
    return (List<TemplateSample>) values.get(position);
  }
}
