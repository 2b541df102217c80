package dev.skew.observe.template;

import static dev.skew.observe.template.TemplateFunction.Type.ANY;
import static dev.skew.observe.template.TemplateFunction.Type.SAMPLE;
import static dev.skew.observe.template.TemplateFunction.Type.STRING;
import static dev.skew.observe.template.TemplateFunction.Type.VECTOR;

import dev.skew.kernel.text.YamlText;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.TemplateFunction.Call;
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
import java.util.function.Function;

/**
 * The template functions of Go ({@code text/template/funcs.go}) and Prometheus ({@code
 * template/template.go}).
 */
final class Functions {

  private static final Map<String, TemplateFunction> ALL = new HashMap<>();

  /** The data available to functions. */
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

  private static void add(
      String name, Function<Call, Object> body, TemplateFunction.Type... parameters) {
    ALL.put(name, new TemplateFunction(name, List.of(parameters), /* isVariadic= */ false, body));
  }

  private static void addVariadic(
      String name, Function<Call, Object> body, TemplateFunction.Type... parameters) {
    ALL.put(name, new TemplateFunction(name, List.of(parameters), /* isVariadic= */ true, body));
  }

  /**
   * {@code and} and {@code or} are registered only by name; {@link Execution} short-circuits them.
   */
  private static void addComparisons() {
    addVariadic("and", call -> call.get(0), ANY);
    addVariadic("or", call -> call.get(0), ANY);
    add("not", call -> !GoComparisons.isTrue(call.get(0)), ANY);
    addVariadic("eq", call -> isEqual(call), ANY, ANY);
    add("ne", call -> !isEqual(call), ANY, ANY);
    add("lt", call -> isLess(call, 0, 1), ANY, ANY);
    add("gt", call -> isLess(call, 1, 0), ANY, ANY);
    add("le", call -> isLess(call, 0, 1) || isEqual(call), ANY, ANY);
    add("ge", call -> isLess(call, 1, 0) || isEqual(call), ANY, ANY);
  }

  private static boolean isLess(Call call, int one, int other) {
    return GoComparisons.isLess(call.get(one), call.get(other));
  }

  private static boolean isEqual(Call call) {
    return GoComparisons.isEqualToAny(call.values());
  }

  private static void addCollections() {
    add("len", call -> GoComparisons.length(call.get(0)), ANY);
    addVariadic("index", call -> index(call), ANY, ANY);
    addVariadic("slice", call -> slice(call.values()), ANY, ANY);
    addVariadic("args", call -> arguments(call.values()), ANY);
    addVariadic("print", call -> GoFormat.print(call.values()), ANY);
    addVariadic("println", call -> line(call.values()), ANY);
    addVariadic("printf", call -> Printf.format(call.text(0), call.rest()), STRING, ANY);
  }

  private static Object index(Call call) {
    Object value = call.get(0);
    for (Object key : call.rest()) {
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
    add("query", call -> call.context().query().run(call.text(0)), STRING);
    add("first", call -> first(call.vector(0)), VECTOR);
    add("label", call -> call.sample(1).labels().get(call.text(0)), STRING, SAMPLE);
    add("value", call -> call.sample(0).value(), SAMPLE);
    add("strvalue", call -> call.sample(0).labels().get("__value__"), SAMPLE);
    add("sortByLabel", call -> sorted(call.text(0), call.vector(1)), STRING, VECTOR);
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
    add("humanize", call -> Humanize.decimal(call.number()), ANY);
    add("humanize1024", call -> Humanize.binary(call.number()), ANY);
    add("humanizeDuration", call -> Humanize.duration(call.number()), ANY);
    add("humanizePercentage", call -> Humanize.percentage(call.number()), ANY);
    add("humanizeTimestamp", call -> Humanize.timestamp(call.number()), ANY);
    add("toTime", call -> Humanize.time(call.number()), ANY);
    add("toDuration", call -> Duration.ofNanos((long) (call.number() * 1e9)), ANY);
    add("now", call -> call.context().facts().atMillis() / 1000.0);
    add("parseDuration", call -> Durations.parse(call.text(0)) / 1000.0, STRING);
  }

  private static void addTexts() {
    add("title", call -> StringFunctions.title(call.text(0)), STRING);
    add("toUpper", call -> call.text(0).toUpperCase(Locale.ROOT), STRING);
    add("toLower", call -> call.text(0).toLowerCase(Locale.ROOT), STRING);
    add("match", call -> StringFunctions.matches(call.text(0), call.text(1)), STRING, STRING);
    add(
        "reReplaceAll",
        call -> StringFunctions.replaceAll(call.text(0), call.text(1), call.text(2)),
        STRING,
        STRING,
        STRING);
    add("stripPort", call -> StringFunctions.withoutPort(call.text(0)), STRING);
    add("stripDomain", call -> StringFunctions.withoutDomain(call.text(0)), STRING);
    add("graphLink", call -> StringFunctions.link(call.text(0), 0), STRING);
    add("tableLink", call -> StringFunctions.link(call.text(0), 1), STRING);
    add("externalURL", call -> call.context().facts().server().url());
    add("pathPrefix", call -> StringFunctions.path(call.context().facts().server().url()));
    add("safeHtml", call -> call.text(0), STRING);
    addVariadic("html", call -> StringFunctions.html(GoFormat.print(call.values())), ANY);
    addVariadic("js", call -> StringFunctions.javaScript(GoFormat.print(call.values())), ANY);
    addVariadic("urlquery", call -> StringFunctions.urlQuery(GoFormat.print(call.values())), ANY);
    add("urlQueryEscape", call -> StringFunctions.urlQuery(call.text(0)), STRING);
  }

  /** The additions of vmalert ({@code app/vmalert/templates}). */
  private static void addVmalert() {
    add("queryEscape", call -> StringFunctions.urlQuery(call.text(0)), STRING);
    add("pathEscape", call -> StringFunctions.urlPath(call.text(0)), STRING);
    add("htmlEscape", call -> StringFunctions.html(call.text(0)), STRING);
    add("jsonEscape", call -> YamlText.json(call.text(0)), STRING);
    add("quotesEscape", call -> StringFunctions.jsonContent(call.text(0)), STRING);
    add("crlfEscape", call -> call.text(0).replace("\n", "\\n").replace("\r", "\\r"), STRING);
    add("parseDurationTime", call -> Duration.ofMillis(Durations.parse(call.text(0))), STRING);
  }
}
