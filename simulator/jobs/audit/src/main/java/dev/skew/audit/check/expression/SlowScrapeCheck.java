package dev.skew.audit.check.expression;

import dev.skew.audit.check.Check;
import dev.skew.audit.check.CheckInfo;
import dev.skew.audit.check.Inspection;
import dev.skew.audit.finding.AuditFinding;
import dev.skew.audit.trace.Ruler;
import dev.skew.audit.trace.Trace;
import dev.skew.monitoring.operator.OperatorSelection;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.prometheus.RulePatterns;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Expr;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reports the alerts whose series disappear between two samples, which restarts {@code for}. */
record SlowScrapeCheck(CheckInfo info) implements Check {
  private static final long LOOKBACK_MILLIS = 300_000;
  private static final Pattern LOOKBACK_SETTING = Pattern.compile("(?i)lookback-?delta");

  @Override
  public List<AuditFinding> run(Inspection inspection) {
    IdentityHashMap<Ruler, ScrapeIntervals> intervals = new IdentityHashMap<>(); // never iterated
    List<AuditFinding> findings = new ArrayList<>();
    for (Trace trace : inspection.traces()) {
      Optional<Long> stepMillis = evaluationMillis(trace);
      if (trace.rule().forMillis() > LOOKBACK_MILLIS && stepMillis.isPresent()) {
        neededSelector(trace.rule().expression())
            .map(intervals.computeIfAbsent(trace.ruler(), ScrapeIntervals::new)::shortestMillisOf)
            .filter(millis -> millis - LOOKBACK_MILLIS >= stepMillis.get())
            .ifPresent(millis -> findings.add(finding(trace, millis)));
      }
    }
    return findings.isEmpty() || inspection.wiring().repository().mentions(LOOKBACK_SETTING)
        ? List.of()
        : findings;
  }

  private AuditFinding finding(Trace trace, long intervalMillis) {
    String interval = Durations.format(intervalMillis);
    return info.error(
            trace.alert().origin(),
            "cannot fire: its series get a sample every %s and are visible for only 5m, which is less than for"
                .formatted(interval),
            "use an interval below 5m, or read the series with last_over_time(...[%s])"
                .formatted(Durations.format(2 * intervalMillis)))
        .breaking(trace.part());
  }

  /** Returns empty unless a Prometheus of the files evaluates the rule, at a known interval. */
  private static Optional<Long> evaluationMillis(Trace trace) {
    PrometheusServer server = trace.server();
    Optional<String> ofServer = Optional.empty();
    if (server.rules() instanceof RulePatterns patterns) {
      ofServer =
          Optional.of(patterns.config().section("global").textOr("evaluation_interval", "1m"));
    } else if (server.rules() instanceof OperatorSelection selection) {
      ofServer = Optional.of(selection.spec().textOr("evaluationInterval", "30s"));
    }
    return ofServer
        .filter(any -> !server.isRunning())
        .flatMap(
            text ->
                trace
                    .unit()
                    .groupOf(trace.rule())
                    .filter(RuleGroup::statesInterval)
                    .map(RuleGroup::intervalMillis)
                    .or(() -> ScrapeConfig.interval(text)));
  }

  /**
   * The instant selector from which each result takes its identity. In an aggregation, the targets
   * of a job can fill each other's gaps.
   */
  private static Optional<Expr.VectorSelector> neededSelector(Expr expression) {
    Expr inner = expression.withoutParens();
    if (inner instanceof Expr.Binary binary
        && binary.operator() != BinaryOperator.OR
        && binary.matching().many() != Expr.Matching.Many.RIGHT) {
      return neededSelector(isScalar(binary.left()) ? binary.right() : binary.left());
    }
    return inner instanceof Expr.VectorSelector selector && selector.shift().at() == null
        ? Optional.of(selector)
        : Optional.empty();
  }

  private static boolean isScalar(Expr operand) {
    return operand.withoutParens() instanceof Expr.NumberLiteral
        || (operand.withoutParens() instanceof Expr.Call call
            && call.arguments().isEmpty()
            && call.function().name().equals("time"));
  }
}
