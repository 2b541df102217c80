package dev.skew.monitoring.prometheus;

import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.promql.Mode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Makes rules readable whose numbers or durations are templated, so that their series and routes
 * can be followed. The values are arbitrary, so such a rule must never be evaluated.
 */
public final class StandIns {
  public static final Fact ASSUMPTION =
      Origin.ASSUMED.says(
          "templated thresholds and durations get values with which their alerts can fire");

  /** A PromQL comment, which stays with the rule through every later copy. */
  private static final String MARK = "\n# the ranges are templated";

  private static final String VARIABLE =
      "(?>__[A-Z][A-Z0-9_]{0,80}__|\\$\\{[^{}]{1,200}}|\\$\\([A-Z]\\w*\\)|\\$[A-Z]\\w+|\\{\\{[^{}]{1,200}}})";
  private static final Pattern DURATION =
      Pattern.compile("(?:\\[|\\boffset|:(?=[^\\[\\]]{1,200}]))\\s*+(" + VARIABLE + "[a-z]*)");

  /** An operand or an argument that does not go on as the name of a metric would. */
  private static final Pattern NUMBER =
      Pattern.compile(
          "(?:[-<>=+*/%^]|\\bbool|(?:quantile|quantile_over_time|topk|bottomk|vector)\\(|],)[\\s(]*+("
              + VARIABLE
              + ")(?![\\w:{\\[(])");

  private static final List<String> DURATION_KEYS =
      List.of("for", "keep_firing_for", "interval", "query_offset");

  private StandIns() {}

  /** Whether a range or an offset in the expression is arbitrary. */
  public static boolean hasArbitraryRange(Rule rule) {
    YamlValue expression = rule.source().get("expr");
    return expression != null && expression.textAt().endsWith(MARK);
  }

  /** Reads a unit again if it has lost rules to placeholders, or to a function of Prometheus 2. */
  public static RuleUnit complete(RuleUnit unit) {
    if (unit.form() == RuleUnit.Form.FOREIGN
        || (unit.rules().skipped().isEmpty() && unit.problems().isEmpty())) {
      return unit;
    }
    ConfigTree original = ConfigTree.of(unit.file());
    ConfigTree filled = fill(original);
    RuleUnit result = unit;
    if (!filled.equals(original)) {
      ConfigFile file = filled.toFile(unit.file());
      RuleUnit read = RuleUnit.read(unit.form(), file, documentOf(file));
      result = new RuleUnit(unit.form(), file, read.rules(), read.problems(), unit.resource());
    }
    return unit.file().mentions("holt_winters(") ? asVersion2(result) : result;
  }

  private static RuleUnit asVersion2(RuleUnit unit) {
    RuleFile.Dialect dialect =
        new RuleFile.Dialect(Mode.V2, RuleFile.Dialect.DEFAULT.intervalMillis());
    ConfigFile.Reading<RuleFile> reading =
        unit.file().readWith(root -> documentOf(unit.file()).read(unit.rules().name(), dialect));
    return reading.problems().isEmpty()
        ? new RuleUnit(unit.form(), unit.file(), reading.result(), unit.problems(), unit.resource())
        : unit;
  }

  private static RuleDocument documentOf(ConfigFile file) {
    return new RuleDocument(file.part("spec").orElse(file).root(), file.text("kind"));
  }

  /** The variables of an alert's own templates are never filled in at deployment. */
  private static boolean isTemplated(String text) {
    return Placeholders.areIn(text) && !text.contains("$labels") && !text.contains("$value");
  }

  private static boolean isNegativeOrFraction(ConfigTree value) {
    return value instanceof ConfigTree.Scalar scalar
        && !scalar.isQuoted()
        && scalar.text().matches("-\\d+|\\d+\\.\\d+");
  }

  private static boolean isNull(ConfigTree value) {
    return value instanceof ConfigTree.Scalar scalar && scalar.isNull();
  }

  /**
   * Fills in the stand-ins, and drops what only Skew's reader rejects: empty entries, and limits
   * that are no counts.
   */
  private static ConfigTree fill(ConfigTree tree) {
    if (tree instanceof ConfigTree.Sequence list) {
      return new ConfigTree.Sequence(
          list.items().stream()
              .filter(each -> !isNull(each) && !isTemplated(each.textAt()))
              .map(StandIns::fill)
              .toList(),
          list.origin());
    }
    if (!(tree instanceof ConfigTree.Mapping map)) {
      return tree;
    }
    Map<String, ConfigTree> entries = new LinkedHashMap<>(map.entries());
    map.entries()
        .forEach(
            (key, value) -> {
              String text = value.textAt();
              if (List.of("spec", "groups", "rules").contains(key)) {
                entries.put(key, fill(value));
              } else if ((DURATION_KEYS.contains(key) && isTemplated(text))
                  || (key.equals("limit") && isNegativeOrFraction(value))) {
                entries.remove(key);
              } else if (key.equals("expr") && isTemplated(QueryText.code(text))) {
                entries.put(key, ConfigTree.text(fillExpression(text), value.origin()));
              }
            });
    return new ConfigTree.Mapping(entries, map.origin());
  }

  /** The checks of expressions conclude nothing from NaN. No duration has that property. */
  private static String fillExpression(String text) {
    String withRanges = replace(text, DURATION, "5m");
    return replace(withRanges, NUMBER, "NaN") + (withRanges.equals(text) ? "" : MARK);
  }

  private static String replace(String expression, Pattern place, String value) {
    StringBuilder result = new StringBuilder();
    int position = 0;
    for (MatchResult match : place.matcher(QueryText.code(expression)).results().toList()) {
      result.append(expression, position, match.start(1)).append(value);
      position = match.end(1);
    }
    return result.append(expression.substring(position)).toString();
  }
}
