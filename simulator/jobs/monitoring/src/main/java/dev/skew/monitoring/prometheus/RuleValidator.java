package dev.skew.monitoring.prometheus;

import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.schema.Program;
import dev.skew.monitoring.schema.Schema;
import dev.skew.monitoring.schema.Validation;
import dev.skew.observe.alert.SkippedRule;
import dev.skew.observe.promql.Quotes;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds what one Prometheus refuses in rules. The reader of rules accepts more, because it serves
 * all versions and other rulers too.
 */
public final class RuleValidator {
  private static final Schema SCHEMA = Schema.read(RuleValidator.class, "rules.yaml");
  private static final String EXPERIMENTS = "promql-experimental-functions";
  private static final Pattern VMALERT_TEMPLATE =
      Pattern.compile(
          "\\{\\{[^{}\"]*(?<![.$\\w])((path|query|crlf|quotes|json|html)Escape|parseDurationTime|formatTime)\\b");

  private static final Pattern DURATION_AS_NUMBER =
      Pattern.compile("(^|(?<!offset )[-<>=+*/(,]) ?\\d++[smhdwy]|\\[ ?\\d++ ?[\\]:]");

  /** The functions that a version added. */
  private record Addition(int major, int minor, boolean isExperimental, List<String> functions) {}

  private static final List<Addition> ADDITIONS =
      List.of(
          new Addition(2, 26, false, List.of("clamp", "last_over_time", "sgn")),
          new Addition(2, 29, /* isExperimental= */ false, List.of("present_over_time")),
          new Addition(2, 36, /* isExperimental= */ false, List.of("day_of_year")),
          new Addition(
              2, 40, false, List.of("histogram_count", "histogram_sum", "histogram_fraction")),
          new Addition(2, 47, false, List.of("histogram_stddev", "histogram_stdvar")),
          new Addition(
              2, 49, true, List.of("mad_over_time", "sort_by_label", "sort_by_label_desc")),
          new Addition(2, 51, /* isExperimental= */ false, List.of("histogram_avg")),
          new Addition(2, 54, /* isExperimental= */ true, List.of("limitk", "limit_ratio")),
          new Addition(2, 55, /* isExperimental= */ true, List.of("info")),
          new Addition(3, 0, /* isExperimental= */ true, List.of("double_exponential_smoothing")),
          new Addition(
              3,
              5,
              /* isExperimental= */ true,
              List.of("ts_of_max_over_time", "ts_of_min_over_time", "ts_of_last_over_time")),
          new Addition(3, 7, /* isExperimental= */ false, List.of("first_over_time")),
          new Addition(3, 7, /* isExperimental= */ true, List.of("ts_of_first_over_time")),
          new Addition(3, 11, /* isExperimental= */ true, List.of("histogram_quantiles")));

  private final Program program;
  private final boolean lacksExperiments;

  public RuleValidator(PrometheusServer server) {
    this.program = Program.strict("Prometheus", server.version());
    this.lacksExperiments =
        server
            .container()
            .filter(each -> new ServerFlags(each).lacksFeature(EXPERIMENTS))
            .isPresent();
  }

  /** Checks only the functions, because the operator removes the keys that its server lacks. */
  public List<Objection> checkResource(RuleUnit unit) {
    Refusals refusals = new Refusals(program);
    unit.file()
        .items("spec", "groups")
        .forEach(group -> group.items("rules").forEach(rule -> checkFunctions(rule, refusals)));
    return refusals.all();
  }

  /** Checks rules that {@code rule_files} matches. */
  public List<Objection> checkFile(RuleUnit unit) {
    Origin place = unit.file().origin();
    if (unit.form() == RuleUnit.Form.RESOURCE) {
      return List.of(
          program.refuses(
              place,
              "a PrometheusRule in rule_files, which only the operator can read",
              "move the file, or keep only its groups"));
    }
    if (unit.form() == RuleUnit.Form.VALUES) {
      return List.of(
          program.refuses(place, "groups inside another value", "make groups the outermost key"));
    }
    if (unit.form() == RuleUnit.Form.FOREIGN && !unit.rules().skipped().isEmpty()) {
      return List.of(
          program.refuses(
              place,
              "rules in another query language",
              "move the file out of rule_files, or write PromQL"));
    }
    return check(
        unit.file(),
        unit.rules().skipped().stream().map(SkippedRule::name).collect(Collectors.toSet()));
  }

  /** Checks a document, given the names of the rules that Skew could not parse. */
  List<Objection> check(ConfigFile file, Set<String> skipped) {
    Refusals refusals = new Refusals(program);
    Validation found = SCHEMA.check(file, "file", program);
    found.objections().forEach(refusals::add);
    for (ConfigFile rule : found.valuesOf("rule")) {
      String name = rule.text("alert") + rule.text("record");
      if (name.isEmpty()) {
        refusals.add(rule.origin(), "a rule without a name", "set alert or record");
      } else if (program.isBefore(3, 0)
          && Placeholders.isLiteral(rule.text("record"))
          && !Quotes.isLegacyMetricName(name)) {
        refusals.add(rule.origin(), "this metric name", "use letters, digits, _ and :");
      }
      checkTexts(rule.entries("labels"), refusals);
      checkTexts(rule.entries("annotations"), refusals);
      checkFunctions(rule, refusals);
      if (program.isBefore(2, 54)
          && DURATION_AS_NUMBER
              .matcher(QueryText.code(rule.text("expr")).replaceAll("\\s+", " "))
              .find()) {
        refusals.add(
            rule.originAt("expr"),
            "a duration in place of a number, or a range without a unit",
            "write 3600 in a comparison and [1h] as a range, or upgrade to version 2.54");
      }
      if (skipped.contains(name) && hasUnknownSyntax(rule)) {
        refusals.add(
            Objection.Kind.UNINTERPRETED_KEY.at(
                rule.origin(),
                "Skew cannot tell whether Prometheus accepts this rule",
                "run promtool check rules, and silence this note if it passes"));
      }
    }
    return refusals.all();
  }

  private static boolean hasUnknownSyntax(ConfigFile rule) {
    String expression = rule.text("expr");
    return !Placeholders.areIn(expression + rule.text("for"))
        && ADDITIONS.stream()
            .flatMap(each -> each.functions.stream())
            .noneMatch(function -> QueryText.calls(expression, function));
  }

  private static void checkTexts(Map<String, ConfigFile> texts, Refusals refusals) {
    refusals.requireLabelNames(texts);
    for (ConfigFile text : texts.values()) {
      Matcher function = VMALERT_TEMPLATE.matcher(text.text());
      if (function.find()) {
        refusals.add(
            text.origin(),
            "the template function " + function.group(1),
            "remove it; only vmalert has it");
      }
    }
  }

  private void checkFunctions(ConfigFile rule, Refusals refusals) {
    String expression = rule.text("expr");
    if (program.isAtLeast(3, 0) && QueryText.calls(expression, "holt_winters")) {
      refusals.add(
          rule.originAt("expr"),
          "the function holt_winters",
          "write double_exponential_smoothing, and add --enable-feature=" + EXPERIMENTS);
    }
    for (Addition addition : ADDITIONS) {
      for (String function : addition.functions) {
        if (!QueryText.calls(expression, function)) {
          continue;
        }
        if (program.isBefore(addition.major, addition.minor)) {
          refusals.add(
              rule.originAt("expr"),
              "the function " + function,
              "upgrade to version " + addition.major + "." + addition.minor);
        } else if (addition.isExperimental && lacksExperiments) {
          refusals.add(
              rule.originAt("expr"),
              "the experimental function " + function,
              "add --enable-feature=" + EXPERIMENTS);
        }
      }
    }
  }
}
