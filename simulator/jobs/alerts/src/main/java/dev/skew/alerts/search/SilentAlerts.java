package dev.skew.alerts.search;

import dev.skew.alerts.search.SilentAlert.Cause;
import dev.skew.judge.rule.StepwiseQuery;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.promql.BinaryOperator;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.ValueType;
import dev.skew.observe.telemetry.Samples;
import dev.skew.observe.telemetry.SeriesSource;
import dev.skew.rehearse.monitor.AlertAudit;
import dev.skew.rehearse.monitor.AlertDelivery;
import dev.skew.rehearse.monitor.Monitoring;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;

/** Diagnoses why alerts did not page in a run. */
final class SilentAlerts {

  private final PromqlEngine engine;
  private final AlertAudit audit;

  private final SeriesSource series;
  private final AlertHistory alerts;
  private final long endMillis;

  private SilentAlerts(
      Monitoring monitoring, AlertAudit audit, AlertHistory alerts, long endNanos) {
    this.engine = monitoring.engine();
    this.audit = audit;

    this.series = monitoring.series();
    this.alerts = alerts;
    this.endMillis = alerts.dates().millisAt(endNanos);
  }

  /** The silent alerts, closest to paging first. */
  static List<SilentAlert> of(
      Monitoring monitoring, AlertAudit audit, AlertHistory alerts, long endNanos) {
    SilentAlerts analysis = new SilentAlerts(monitoring, audit, alerts, endNanos);
    List<SilentAlert> silent = new ArrayList<>();
    List<Rule.Alerting> paging = audit.pagingRules();
    for (RuleGroup group : monitoring.ruleGroups()) {
      for (Rule rule : group.rules()) {
        if (rule instanceof Rule.Alerting alert
            && paging.contains(alert)
            && monitoring.isListed(alert)) {
          analysis.diagnose(alert, group.intervalMillis()).ifPresent(silent::add);
        }
      }
    }
    silent.sort(Comparator.comparing(SilentAlert::cause));
    return silent;
  }

  private Optional<SilentAlert> diagnose(Rule.Alerting alert, long intervalMillis) {
    List<AlertEpisode> episodes =
        alerts.episodes().stream()
            .filter(each -> audit.rulesOf(each).anyMatch(alert::equals))
            .toList();
    List<AlertDelivery> fired =
        audit.pages().stream()
            .filter(each -> each.episode().alertName().equals(alert.name()))
            .toList();
    if (fired.stream().anyMatch(each -> each.notifiedMillis().isPresent())) {
      return Optional.empty();
    }
    if (!fired.isEmpty()) {
      return Optional.of(
          new SilentAlert(
              alert.name(), Cause.UNDELIVERED, "fired, but " + Paging.problem(fired.get(0))));
    }
    Optional<String> untested = audit.untested(alert);
    if (untested.isPresent()) {
      return Optional.of(new SilentAlert(alert.name(), Cause.BLIND, untested.get()));
    }
    long longest =
        episodes.stream().mapToLong(each -> heldMillis(each, intervalMillis)).max().orElse(-1);
    if (longest >= 0) {
      String reason =
          "pending for only %s (for: %s)"
              .formatted(formatDuration(longest), formatDuration(alert.forMillis()));
      return Optional.of(new SilentAlert(alert.name(), Cause.WAITING, reason));
    }
    return Optional.of(unmet(alert, intervalMillis));
  }

  /** An alert ends at the first evaluation at which its condition is false. */
  private long heldMillis(AlertEpisode alert, long intervalMillis) {
    long lastMillis =
        alert.endedAtMillis().isPresent()
            ? alert.endedAtMillis().getAsLong() - intervalMillis
            : endMillis;
    return lastMillis - alert.activeAtMillis();
  }

  private static String formatDuration(long millis) {
    return Quantities.duration(Duration.ofSeconds(millis / 1000));
  }

  private static String formatExpression(Expr expression) {
    return PromqlEngine.format(expression).replaceAll("\\s+", " ");
  }

  private SilentAlert unmet(Rule.Alerting alert, long stepMillis) {
    Expr condition = alert.expression().withoutParens();
    if (condition instanceof Expr.Binary binary
        && (binary.operator() == BinaryOperator.UNLESS || binary.operator() == BinaryOperator.AND)
        && nearest(binary.left(), BinaryOperator.GREATER, stepMillis).isPresent()) {
      String reason =
          "condition was true but suppressed by `%s %s`"
              .formatted(binary.operator().symbol(), formatExpression(binary.right()));
      return new SilentAlert(alert.name(), Cause.MUTED, reason);
    }
    return new SilentAlert(alert.name(), Cause.UNMET, describeDistance(condition, stepMillis));
  }

  /** Describes how close the value came to the threshold. */
  private String describeDistance(Expr condition, long stepMillis) {
    if (condition instanceof Expr.Binary binary
        && binary.operator().isComparison()
        && !binary.isBool()
        && PromqlEngine.typeOf(binary.left()) == ValueType.VECTOR
        && PromqlEngine.typeOf(binary.right()) == ValueType.SCALAR) {
      OptionalDouble nearest = nearest(binary.left(), binary.operator(), stepMillis);
      if (nearest.isPresent()) {
        return "%s value was %s (threshold: %s %s)"
            .formatted(
                isUpwards(binary.operator()) ? "maximum" : "minimum",
                Quantities.number(Math.rint(nearest.getAsDouble() * 10_000) / 10_000),
                binary.operator().symbol(),
                formatExpression(binary.right()));
      }
    }
    return "condition was never true";
  }

  private static boolean isUpwards(BinaryOperator operator) {
    return operator == BinaryOperator.GREATER || operator == BinaryOperator.GREATER_OR_EQUAL;
  }

  /** The value that came closest to satisfying a comparison; empty if there were no samples. */
  private OptionalDouble nearest(Expr expression, BinaryOperator operator, long stepMillis) {
    DoubleStream values =
        new StepwiseQuery(engine, series, expression, stepMillis)
            .between(alerts.dates().startMillis(), endMillis)
            .flatMapToDouble(Samples::values)
            .filter(value -> !Double.isNaN(value));
    return isUpwards(operator) ? values.max() : values.min();
  }
}
