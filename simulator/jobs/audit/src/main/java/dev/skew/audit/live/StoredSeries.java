package dev.skew.audit.live;

import dev.skew.audit.live.Absence.Outlook;
import dev.skew.audit.trace.Presence;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Vocabulary;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.observe.promql.Expr.VectorSelector;
import dev.skew.observe.telemetry.LabelMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Asks a running server which series it has, and explains those that it lacks. */
final class StoredSeries {
  /** A series that was there this recently may be missing only because of a restart. */
  private static final String RECENT = "2h";

  private static final String LOOKBACK = "7d";
  private static final Pattern COUNTER_SUFFIX = Pattern.compile("_(total|count|sum|bucket)$");

  private final ServerQueries queries;
  private final Origin origin;
  private final Map<String, String> declaredTypes;

  /** The metrics that the server's own rules read. Never iterated. */
  private final Set<String> usedMetrics;

  private @Nullable Vocabulary metricNames;

  StoredSeries(ServerQueries queries, RunningPrometheus state) {
    this.queries = queries;
    this.origin = state.server().origin();
    this.declaredTypes = queries.declaredTypes();
    this.usedMetrics =
        state.units().stream()
            .flatMap(RuleUnit::selectors)
            .map(VectorSelector::metric)
            .collect(Collectors.toSet());
  }

  Answer has(String metric, List<LabelMatcher> matchers) {
    return queries.hadSeries(ServerQueries.selector(metric, matchers), RECENT);
  }

  static List<LabelMatcher> onTarget(VectorSelector selector) {
    return selector.matchers().stream()
        .filter(each -> each.name().equals("job") || each.name().equals("instance"))
        .toList();
  }

  /** Finds the widest part of a selector that has no series; empty if the server does not tell. */
  Optional<Absence> explain(VectorSelector selector) {
    String metric = selector.metric();
    List<LabelMatcher> onTarget = onTarget(selector);
    Answer isExported = has(metric, onTarget);
    if (isExported == Answer.YES) {
      return Optional.of(withoutLabels(selector));
    }
    String scope = ServerQueries.selector(metric, onTarget);
    Answer wasExported = queries.hadSeries(scope, LOOKBACK);
    if (isExported == Answer.UNKNOWN || wasExported == Answer.UNKNOWN) {
      return Optional.empty();
    }
    boolean lacksTarget =
        !onTarget.isEmpty()
            && queries.hasSeries(ServerQueries.selector("up", onTarget) + " == 1") == Answer.NO;
    if (!lacksTarget
        && isDeclared(metric)
        && (has(metric, List.of()) == Answer.NO || isCounter(metric))) {
      return Optional.of(
          absence(
                  Outlook.EXPECTED,
                  scope + " has no series yet",
                  "check that a target exports it",
                  "a target declares " + metric)
              .perhapsUntilFailure());
    }
    if (wasExported == Answer.YES) {
      return Optional.of(
          new Absence(
              lacksTarget ? Outlook.NEVER : outlookOf(metric),
              Presence.Cause.VANISHED_SERIES,
              scope + " has vanished",
              "check whether it was renamed, or its target removed",
              List.of(
                  origin.says(
                      "had it in the last " + LOOKBACK + ", but not in the last " + RECENT))));
    }
    return Optional.of(
        lacksTarget || has(metric, List.of()) == Answer.YES
            ? onOtherTargets(selector, lacksTarget)
            : withoutMetric(metric));
  }

  private Absence onOtherTargets(VectorSelector selector, boolean lacksTarget) {
    String metric = selector.metric();
    List<LabelMatcher> onTarget = onTarget(selector);
    String reason = ServerQueries.selector(metric, onTarget) + " has no series";
    if (lacksTarget && queries.hasSeries(ServerQueries.selector("up", onTarget)) == Answer.YES) {
      return absence(Outlook.NEVER, reason, "repair the targets", "all selected targets are down");
    }
    String source = has(metric, List.of()) == Answer.YES ? metric : "up";
    List<Fact> values =
        onTarget.stream()
            .flatMap(each -> valuesOf(each.name(), source).stream())
            .map(each -> origin.says("in " + source + ", " + each.describe()))
            .toList();
    return new Absence(
        lacksTarget ? Outlook.NEVER : outlookOf(metric),
        Presence.Cause.MISSING_SERIES,
        reason,
        "select a target that has the metric",
        values);
  }

  private Absence withoutMetric(String metric) {
    if (metricNames == null) {
      metricNames = new Vocabulary(queries.metricNames().orElse(List.of()));
    }
    Vocabulary names = metricNames;
    Optional<String> meant =
        names.correct(metric).or(() -> Optional.of(metric + "_total").filter(names::contains));
    String reason = metric + " has no series";
    String evidence = "has no sample of it from the last " + LOOKBACK;
    if (meant.isPresent()) {
      return absence(
          Outlook.NEVER, reason, "use " + meant.get() + ", which the server has", evidence);
    }
    Absence absence =
        absence(outlookOf(metric), reason, "correct the name", evidence).perhapsUntilFailure();
    return usedMetrics.isEmpty() || usedMetrics.contains(metric) || metric.contains(":")
        ? absence
        : absence.excusedBy(
            origin.says("has no rule on it yet, so the metric may be deployed with the rule"));
  }

  private Absence withoutLabels(VectorSelector selector) {
    String metric = selector.metric();
    String scope = ServerQueries.selector(metric, onTarget(selector));
    String whole = ServerQueries.selector(metric, selector.matchers());
    List<Fact> evidence = new ArrayList<>();
    for (LabelMatcher matcher : selector.matchers()) {
      Optional<LabelValues> values =
          valuesOf(matcher.name(), scope)
              .filter(each -> each.values().stream().noneMatch(matcher::matches));
      if (values.isEmpty()) {
        continue;
      }
      if (values.get().values().equals(List.of(""))) {
        return withoutLabel(matcher.name(), scope, whole);
      }
      if (values.get().ruleOut(matcher)) {
        return absence(
            Outlook.NEVER,
            whole + " has no series",
            "select one of the values that exist",
            values.get().describe());
      }
      evidence.add(origin.says(values.get().describe()));
    }
    boolean hasOccurred = queries.hadSeries(whole, LOOKBACK) == Answer.YES;
    if (hasOccurred) {
      evidence.add(origin.says("had it in the last " + LOOKBACK));
    }
    return new Absence(
            hasOccurred || isCounter(metric) ? Outlook.EXPECTED : Outlook.OPEN,
            Presence.Cause.MISSING_SERIES,
            whole + " has no series now",
            "check the values",
            evidence)
        .perhapsUntilFailure();
  }

  /** Some programs set a label, such as the type of an error, only on the series of failures. */
  private Absence withoutLabel(String label, String scope, String whole) {
    List<String> names =
        queries.sample(scope).orElse(List.of()).stream()
            .flatMap(each -> each.withoutName().names().stream())
            .distinct()
            .sorted()
            .toList();
    return absence(
        queries.hadSeries(whole, LOOKBACK) == Answer.NO ? Outlook.NEVER : Outlook.DOUBTFUL,
        scope + " has no label " + label,
        "select by a label that the series have",
        names.isEmpty() ? "has no series with it" : "its labels are " + String.join(", ", names));
  }

  private Optional<LabelValues> valuesOf(String label, String selector) {
    return queries
        .values(label, selector)
        .filter(values -> !values.isEmpty())
        .map(values -> new LabelValues(label, values));
  }

  /** Go's client library does not even declare a counter with labels before its first event. */
  private Outlook outlookOf(String metric) {
    return isCounter(metric) || declaredTypes.isEmpty() ? Outlook.DOUBTFUL : Outlook.NEVER;
  }

  private boolean isCounter(String metric) {
    return COUNTER_SUFFIX.matcher(metric).find() || typeOf(metric).equals("counter");
  }

  /**
   * OpenMetrics declares a counter without its suffix, and a histogram has no series of its own
   * name.
   */
  private boolean isDeclared(String metric) {
    String family = typeOf(COUNTER_SUFFIX.matcher(metric).replaceFirst(""));
    return switch (typeOf(metric)) {
      case "gauge" -> true;
      case "counter" -> metric.endsWith("_total") || has(metric + "_total", List.of()) == Answer.NO;
      case "" ->
          metric.endsWith("_total")
              ? family.equals("counter")
              : family.equals("histogram")
                  || (family.equals("summary") && !metric.endsWith("_bucket"));
      default -> false;
    };
  }

  private String typeOf(String metric) {
    return declaredTypes.getOrDefault(metric, "");
  }

  private Absence absence(Outlook outlook, String reason, String fix, String evidence) {
    return new Absence(
        outlook, Presence.Cause.MISSING_SERIES, reason, fix, List.of(origin.says(evidence)));
  }
}
