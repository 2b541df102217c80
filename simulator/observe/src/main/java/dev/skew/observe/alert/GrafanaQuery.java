package dev.skew.observe.alert;

import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.GrafanaValue.Shape;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.Numbers;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.promql.ValueType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates a query of Grafana's Prometheus data source ({@code pkg/promlib/models}). */
final class GrafanaQuery {
  private static final long DEFAULT_SCRAPE_MILLIS = 15_000;
  private static final long MAX_POINTS = 11_000;
  private static final Pattern VARIABLE = Pattern.compile("\\$\\$?(?:__(\\w+)|\\{__(\\w+)})");
  private static final Set<String> CHANGING_LABELS =
      Set.of("topk", "bottomk", "count_values", "label_replace", "label_join", "absent");

  private final YamlValue query;
  private final long offsetMillis;
  private final long rangeMillis;
  private final long intervalMillis;

  GrafanaQuery(YamlValue query) {
    this.query = query;
    offsetMillis = millis(query.textAt("relativeTimeRange", "to"), 0);
    rangeMillis = millis(query.textAt("relativeTimeRange", "from"), 0) - offsetMillis;
    intervalMillis = positive("intervalMs", 1000);
  }

  GrafanaValue translate(PromqlEngine engine, Mode mode) {
    Expr expression = parse(engine);
    String text = PromqlEngine.format(expression);
    ValueType type = PromqlEngine.typeOf(expression);
    if (type == ValueType.SCALAR) {
      text = "vector(" + text + ")";
    } else if (type != ValueType.VECTOR) {
      throw new UnsupportedRuleException("queries must return an instant vector or a scalar");
    } else if (expression instanceof Expr.Binary || expression instanceof Expr.Unary) {
      text = "(" + text + ")";
    }
    String offset = offsetMillis == 0 ? "" : " offset " + Durations.format(offsetMillis);
    String window = "";
    if (isSet("range") || !isSet("instant")) {
      // A range query includes both of its ends; a window of Prometheus 3 is open on the left.
      long range = rangeMillis + stepMillis() - (mode == Mode.V3 ? 0 : 1);
      window = "[" + Durations.format(range) + ":" + Durations.format(stepMillis()) + "]" + offset;
    } else if (offsetMillis != 0) {
      text = "last_over_time(" + text + "[1s:1s]" + offset + ")";
    }
    return GrafanaValue.of(text, new Shape(query.textAt("refId"), labels(expression), window));
  }

  private Expr parse(PromqlEngine engine) {
    String type = query.textAt("model", "datasource", "type").toLowerCase(Locale.ROOT);
    YamlValue source = query.at("model", "expr");
    boolean isVictoria = type.matches("victoriametrics(-metrics)?-datasource");
    if (source == null || !(type.isEmpty() || type.contains("prometheus") || isVictoria)) {
      throw new UnsupportedRuleException(
          "data source %s is not Prometheus"
              .formatted(type.isEmpty() ? query.textAt("datasourceUid") : type));
    }
    QueryLanguage language = type.isEmpty() ? QueryLanguage.LOGQL : QueryLanguage.PROMQL;
    try {
      return language.parse(interpolate(source.text()), engine);
    } catch (PromqlParseException e) {
      // The file does not identify the server behind a data source, and Grafana loads any query.
      throw new UnsupportedRuleException(
          "query %s is not valid PromQL: %s".formatted(query.textAt("refId"), e.reason()));
    }
  }

  private String interpolate(String text) {
    long scrape = minimumStepMillis(DEFAULT_SCRAPE_MILLIS);
    long rate = Math.max(intervalMillis + scrape, 4 * scrape);
    Map<String, String> values =
        Map.of(
            "interval", Durations.format(stepMillis()),
            "interval_ms", Long.toString(stepMillis()),
            "rate_interval", Durations.format(rate),
            "rate_interval_ms", Long.toString(rate),
            "range", Durations.format(rangeMillis),
            "range_s", Long.toString(rangeMillis / 1000),
            "range_ms", Long.toString(rangeMillis));
    return VARIABLE
        .matcher(text)
        .replaceAll(
            match ->
                values.getOrDefault(
                    match.group(match.group(1) == null ? 2 : 1),
                    Matcher.quoteReplacement(match.group())));
  }

  private long stepMillis() {
    long points = Math.min(MAX_POINTS, positive("maxDataPoints", MAX_POINTS));
    long seconds = Math.max(1, Math.round(rangeMillis / 1000.0 / points));
    return Math.max(minimumStepMillis(intervalMillis), seconds * 1000)
        * positive("intervalFactor", 1);
  }

  private long minimumStepMillis(long defaultValue) {
    String step = query.textAt("model", "interval").replace(">", "");
    return step.startsWith("$") ? defaultValue : millis(step, defaultValue);
  }

  private boolean isSet(String key) {
    return query.textAt("model", key).equalsIgnoreCase("true");
  }

  private long positive(String key, long defaultValue) {
    int value = (int) Numbers.parseSigned(query.textAt("model", key)).orElse(0);
    return value > 0 ? value : defaultValue;
  }

  private static long millis(String text, long defaultValue) {
    try {
      return text.isEmpty()
          ? defaultValue
          : Durations.parse(text.matches("\\d+") ? text + "s" : text);
    } catch (IllegalArgumentException e) {
      throw new UnsupportedRuleException("invalid time range or interval " + text);
    }
  }

  /** The label names of a result, if an aggregation determines them. */
  private static Optional<List<String>> labels(Expr expression) {
    if (expression instanceof Expr.Aggregate sum) {
      return sum.grouping().isWithout() || CHANGING_LABELS.contains(sum.operator().symbol())
          ? Optional.empty()
          : Optional.of(sum.grouping().labels());
    }
    String function = expression instanceof Expr.Call call ? call.function().name() : "";
    if (expression instanceof Expr.VectorSelector || CHANGING_LABELS.contains(function)) {
      return Optional.empty();
    }
    List<Optional<List<String>>> operands =
        expression.children().stream()
            .filter(child -> PromqlEngine.typeOf(child) != ValueType.SCALAR)
            .map(GrafanaQuery::labels)
            .distinct()
            .toList();
    if (operands.size() != 1) {
      return operands.isEmpty() ? Optional.of(List.of()) : Optional.empty();
    }
    String dropped = function.startsWith("histogram_") ? "le" : "";
    return operands.get(0).map(all -> all.stream().filter(name -> !name.equals(dropped)).toList());
  }
}
