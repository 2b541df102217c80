package dev.skew.observe.exposition;

import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlException;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the name and the labels of a series, as Grafana and promtool print them. */
public final class SeriesText {
  private static final PromqlEngine PROMQL = new PromqlEngine(PromqlOptions.of(Mode.V3));

  private SeriesText() {}

  /**
   * Returns empty unless the text is like {@code up{job="a"}} or {@code {__name__="up", job="a"}}.
   */
  public static Optional<Labels> parse(String text) {
    Map<String, String> labels = new TreeMap<>();
    try {
      for (LabelMatcher each : PROMQL.parseSelector(text)) {
        if (each.kind() != LabelMatcher.Kind.EQUAL
            || labels.put(each.name(), each.value()) != null) {
          return Optional.empty();
        }
      }
    } catch (PromqlException e) {
      return Optional.empty();
    }
    // PromQL reads the end of a legend such as "Value #A" as a comment.
    boolean hasComment = text.lastIndexOf('#') > text.lastIndexOf('}');
    return Optional.of(Labels.of(labels)).filter(each -> each.has(Labels.NAME) && !hasComment);
  }
}
