package dev.skew.observe.lint;

import dev.skew.kernel.text.Suggestions;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.lint.Finding.Effect;
import dev.skew.observe.lint.KnownMetric.Property;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds matchers that contradict each other or what an exporter exports. */
final class SelectorCheck implements RuleLint.Check {

  /** Labels that divide an exporter's metric, and that would make no sense on a target. */
  private static final Set<String> DIMENSIONS =
      Set.of(
          "code",
          "condition",
          "fstype",
          "grpc_code",
          "http_status",
          "le",
          "method",
          "mount",
          "mountpoint",
          "outcome",
          "phase",
          "quantile",
          "reason",
          "resource",
          "result",
          "state",
          "status",
          "status_code");

  /** Labels whose values can themselves be regular expressions. */
  private static final Pattern HOLDS_PATTERNS =
      Pattern.compile(".*(path|route|uri|url|handler|endpoint|pattern|regex|rule|match).*");

  private static final Pattern REGEX = Pattern.compile("\\d\\.\\.(\\|.*)?|.*\\.[*+].*");
  private static final int MIN_LETTERS_FOR_TYPO = 6;

  @Override
  public void inspect(Rule rule, FindingCollector findings) {
    Set<VectorSelector> reported = new HashSet<>(); // never iterated
    for (VectorSelector selector :
        ExprTrees.walk(rule.expression(), VectorSelector.class).toList()) {
      if (reported.add(selector)) {
        flaw(selector, findings.context())
            .ifPresentOrElse(
                flaw -> findings.add(selector, flaw),
                () ->
                    findings
                        .context()
                        .statedMatchers(selector)
                        .forEach(each -> inspect(selector, each, findings)));
      }
    }
  }

  /** Checks a matcher that does not keep the selector from matching. */
  private static void inspect(
      VectorSelector selector, LabelMatcher matcher, FindingCollector findings) {
    LabelMatcher equal = LabelMatcher.equal(matcher.name(), matcher.value());
    if (matcher.kind() == LabelMatcher.Kind.NOT_EQUAL && !matcher.value().isEmpty()) {
      if (isRegex(matcher)) {
        findings.add(
            LintKind.LITERAL_REGEX,
            Effect.NONE,
            selector,
            matcher + " excludes nothing, because != does not take a regular expression",
            asRegex(selector, matcher)
                .map(each -> findings.replacing(selector, each))
                .orElse("use !~"));
      } else {
        impossibleValue(selector, equal, findings.context())
            .ifPresent(
                flaw ->
                    findings.add(
                        flaw.check(),
                        Effect.NONE,
                        selector,
                        matcher
                            + " excludes nothing"
                            + flaw.reason().substring(flaw.reason().indexOf(':')),
                        flaw.suggestion()));
      }
    } else if (matcher.equals(equal) && matcher.value().matches("[\\w-]+(\\|[\\w-]+){1,20}")) {
      asRegex(selector, matcher)
          .ifPresent(
              fixed ->
                  findings.note(
                      LintKind.LITERAL_REGEX,
                      selector,
                      matcher + " looks like a regular expression, but is compared as text",
                      findings.replacing(selector, fixed)));
    }
  }

  /** Why a selector matches no series, if that can be proved. */
  static Optional<Flaw> flaw(VectorSelector selector, LintContext context) {
    List<LabelMatcher> stated = context.statedMatchers(selector);
    for (LabelMatcher matcher : stated) {
      Optional<Flaw> flaw =
          matcher.matches("") && matcher.kind() != LabelMatcher.Kind.EQUAL
              ? Optional.empty()
              : contradiction(stated, matcher)
                  .or(() -> literalRegex(selector, matcher))
                  .or(() -> impossibleValue(selector, matcher, context))
                  .or(() -> foreignLabel(selector, matcher, context))
                  .or(() -> labelOfExporter(selector, matcher, context));
      if (flaw.isPresent()) {
        return flaw;
      }
    }
    return Optional.empty();
  }

  /** Whether an expression reads only known metrics, none of which can have a label. */
  static boolean lacksDimension(Expr expression, String label, LintContext context) {
    return DIMENSIONS.contains(label)
        && !label.equals("le")
        && !context.isTargetLabel(label)
        && ExprTrees.walk(expression, Expr.StringLiteral.class).findAny().isEmpty()
        && ExprTrees.walk(expression, VectorSelector.class)
            .allMatch(
                each ->
                    !context.known(each.metric()).has(Property.OTHER_LABELS)
                        && !context.known(each.metric()).labels().containsKey(label)
                        && context.seriesOf(each.metric()).stream()
                            .noneMatch(series -> series.has(label)));
  }

  private static Optional<Flaw> contradiction(List<LabelMatcher> all, LabelMatcher matcher) {
    return all.stream()
        .filter(other -> Selectors.contradict(matcher, other))
        .findFirst()
        .map(
            other ->
                new Flaw(
                    LintKind.CONTRADICTION,
                    "matches no series: no value satisfies both %s and %s"
                        .formatted(matcher, other),
                    "remove one of the matchers, or list the values in one regular expression"));
  }

  private static Optional<Flaw> literalRegex(VectorSelector selector, LabelMatcher matcher) {
    return matcher.kind() == LabelMatcher.Kind.EQUAL && isRegex(matcher)
        ? asRegex(selector, matcher)
            .map(
                fixed ->
                    new Flaw(
                        LintKind.LITERAL_REGEX,
                        "matches no series: %s is compared as text, not as a regular expression"
                            .formatted(matcher),
                        fixed))
        : Optional.empty();
  }

  private static boolean isRegex(LabelMatcher matcher) {
    return REGEX.matcher(matcher.value()).matches()
        && !HOLDS_PATTERNS.matcher(matcher.name()).matches();
  }

  /** The selector with a matcher turned into a regular expression, if that is valid. */
  private static Optional<Expr> asRegex(VectorSelector selector, LabelMatcher matcher) {
    try {
      LabelMatcher regex =
          LabelMatcher.of(
              matcher.kind() == LabelMatcher.Kind.EQUAL
                  ? LabelMatcher.Kind.MATCH
                  : LabelMatcher.Kind.NO_MATCH,
              matcher.name(),
              matcher.value());
      return Optional.of(
          selector.withMatchers(
              selector.matchers().stream()
                  .map(each -> each.equals(matcher) ? regex : each)
                  .toList()));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static Optional<Flaw> impossibleValue(
      VectorSelector selector, LabelMatcher matcher, LintContext context) {
    KnownMetric known = context.known(selector.metric());
    KnownMetric.Label label = known.labels().get(matcher.name());
    if (label == null || matcher.matches("")) {
      return Optional.empty();
    }
    List<String> listed = matcher.listedValues();
    boolean isImpossible = matchesNoValue(label, listed, matcher);
    if (!isImpossible || isConfigured(selector, matcher, context)) {
      return Optional.empty();
    }
    String advice =
        label.possible().isEmpty()
            ? "select another value or metric"
            : "use one of " + label.text();
    return Optional.of(
        new Flaw(
            LintKind.NO_SUCH_VALUE,
            "matches no series: %s never has %s".formatted(selector.metric(), matcher),
            advice + (known.remark().isEmpty() ? "" : "; " + known.remark())));
  }

  private static boolean matchesNoValue(
      KnownMetric.Label label, List<String> listed, LabelMatcher matcher) {
    if (label.possible().isEmpty()) {
      return !listed.isEmpty() && label.impossible().containsAll(listed);
    }
    return listed.isEmpty()
        ? label.possible().stream().noneMatch(matcher::matches)
        : listed.stream().noneMatch(label.possible()::contains);
  }

  private static Optional<Flaw> foreignLabel(
      VectorSelector selector, LabelMatcher matcher, LintContext context) {
    KnownMetric known = context.known(selector.metric());
    String name = matcher.name();
    if (known.has(Property.OTHER_LABELS)
        || matcher.matches("")
        || known.labels().containsKey(name)
        || (name.equals("le") && selector.metric().endsWith("_bucket"))
        || TargetLabelCheck.COMMON_TARGET_LABELS.contains(name)) {
      return Optional.empty();
    }
    boolean isTypo =
        name.length() >= MIN_LETTERS_FOR_TYPO
            && Suggestions.closest(name, known.labels().keySet())
                .filter(
                    close ->
                        Math.abs(close.length() - name.length()) <= 1
                            && close.charAt(0) == name.charAt(0))
                .isPresent();
    if (!(isTypo || DIMENSIONS.contains(name)) || isConfigured(selector, matcher, context)) {
      return Optional.empty();
    }
    return Optional.of(
        new Flaw(
            LintKind.NO_SUCH_LABEL,
            "matches no series: %s has no label %s".formatted(selector.metric(), name),
            known.labels().isEmpty()
                ? "remove the matcher"
                : "select by one of its labels: " + String.join(", ", known.labels().keySet())));
  }

  /** Discovery labels an exporter with its own pod, which is not the pod of what it describes. */
  private static Optional<Flaw> labelOfExporter(
      VectorSelector selector, LabelMatcher matcher, LintContext context) {
    KnownMetric known = context.known(selector.metric());
    String exporter = known.trait(Trait.Podless.class).map(Trait.Podless::exporter).orElse(null);
    if (exporter == null
        || !List.of("pod", "container").contains(matcher.name())
        || matcher.matches("")
        || matcher.matches(exporter)
        || Stream.of(exporter.split("-", -1)).anyMatch(matcher.value()::contains)
        || context.seriesOf(selector.metric()).stream().anyMatch(matcher::matches)) {
      return Optional.empty();
    }
    return Optional.of(
        new Flaw(
            LintKind.NO_SUCH_LABEL,
            "matches no series: on %s, the label %s can only name %s itself"
                .formatted(selector.metric(), matcher.name(), exporter),
            "select by one of its labels: " + String.join(", ", known.labels().keySet())));
  }

  /** Whether the team's own configuration may produce the label or its value. */
  private static boolean isConfigured(
      VectorSelector selector, LabelMatcher matcher, LintContext context) {
    return context.isTargetLabel(matcher.name())
        || context.seriesOf(selector.metric()).stream().anyMatch(matcher::matches);
  }
}
