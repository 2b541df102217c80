package dev.skew.monitoring.victoria;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.scrape.Relabeling;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.PromqlParseException;
import dev.skew.observe.promql.Quotes;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Rewrites the relabeling steps of VictoriaMetrics as steps of Prometheus. What has no equivalent
 * becomes a placeholder.
 */
final class RelabelSteps {
  private static final String UNKNOWN = "${UNKNOWN}";

  private RelabelSteps() {}

  static List<Mapping> plain(List<ConfigFile> steps) {
    return steps.stream().map(RelabelSteps::plain).toList();
  }

  static Relabeling read(List<ConfigFile> steps) {
    return Relabeling.read(steps.stream().map(each -> plain(each).toFile(each)).toList());
  }

  private static Mapping plain(ConfigFile step) {
    String action = step.textOr("action", "replace").toLowerCase(Locale.ROOT);
    List<String> sources = step.texts(step.has("sourceLabels") ? "sourceLabels" : "source_labels");
    if (action.equals("keep_metrics") || action.equals("drop_metrics")) {
      action = action.replace("_metrics", "");
      sources = List.of(Labels.NAME);
    }
    String regex =
        step.has("regex") ? step.text("regex") + String.join("|", step.texts("regex")) : "(.*)";
    Mapping plain =
        ConfigTree.mapOf(step)
            .without("if")
            .without("sourceLabels")
            .with("action", action)
            .withTexts("source_labels", sources)
            .with("regex", regex);
    if (!step.has("if") && !action.equals("replace_all")) {
      return plain;
    }
    return switch (action) {
      case "keep", "drop" -> conditionalFilter(step, plain, sources, regex);
      case "replace", "replace_all" -> plain.with("action", "replace").with("replacement", UNKNOWN);
      case "labeldrop" ->
          Quotes.isLegacyLabelName(regex)
              ? ConfigTree.emptyMap(step.origin())
                  .with("target_label", regex)
                  .with("replacement", UNKNOWN)
              : plain.with("regex", UNKNOWN);
      default -> plain.with("regex", UNKNOWN);
    };
  }

  /** The matchers of {@code if} become further source labels, unless one is negated. */
  private static Mapping conditionalFilter(
      ConfigFile step, Mapping plain, List<String> sources, String regex) {
    List<LabelMatcher> condition = matchersOf(step.text("if"));
    boolean isPositive =
        condition.stream()
            .allMatch(
                each ->
                    each.kind() == LabelMatcher.Kind.EQUAL
                        || each.kind() == LabelMatcher.Kind.MATCH);
    if (condition.isEmpty() || !isPositive || step.has("separator")) {
      return plain.with("regex", UNKNOWN);
    }
    List<String> labels = new ArrayList<>(sources);
    List<String> patterns = new ArrayList<>(sources.isEmpty() ? List.of() : List.of(regex));
    for (LabelMatcher matcher : condition) {
      labels.add(matcher.name());
      patterns.add(
          matcher.kind() == LabelMatcher.Kind.EQUAL
              ? matcher.value().replaceAll("\\p{Punct}(?<!_)", "\\\\$0")
              : matcher.value());
    }
    return plain
        .withTexts("source_labels", labels)
        .with("regex", "(?:" + String.join(");(?:", patterns) + ")");
  }

  /** None unless the text is one selector. */
  private static List<LabelMatcher> matchersOf(String text) {
    try {
      if (!(new PromqlEngine(PromqlOptions.of(Mode.V3)).parse(text)
          instanceof VectorSelector selector)) {
        return List.of();
      }
      List<LabelMatcher> matchers = new ArrayList<>(selector.matchers());
      if (!selector.metric().isEmpty()) {
        matchers.add(LabelMatcher.equal(Labels.NAME, selector.metric()));
      }
      return matchers;
    } catch (PromqlParseException e) {
      return List.of();
    }
  }
}
