package dev.skew.rehearse.simulation;

import dev.skew.kernel.text.Nearest;
import dev.skew.observe.alert.AlertState;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RulePack;
import dev.skew.observe.promql.Expr;
import dev.skew.observe.promql.PromqlQueryException;
import dev.skew.observe.promql.PromqlResult;
import dev.skew.rehearse.scenario.Expectation.Condition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Measures what a scenario expects of its monitoring. The verdict is the same with and without a
 * listener that monitors the run.
 */
final class TelemetryWatch {

  private final RunRequest request;
  private final RunListener listener;
  private final TimelineWriter timeline;
  private final Incidents incidents = new Incidents();
  private final Map<String, Integer> begun = new HashMap<>();
  private final Set<String> expected = new HashSet<>(); // never iterated
  private @Nullable Monitoring monitoring;
  private boolean hasQueries;

  /**
   * @param listener whose rules it takes; the shipped ones where there are none
   * @param timeline told of the alerts that the scenario expects, or expects not to fire
   */
  TelemetryWatch(RunRequest request, RunListener listener, TimelineWriter timeline) {
    this.request = request;
    this.listener = listener;
    this.timeline = timeline;
  }

  /** Nobody looks where no meter was asked for. */
  void attach(MonitoringPool pool) {
    if (hasQueries || !expected.isEmpty()) {
      monitoring = pool.withRules(rules());
      monitoring.subscribe(this::onTransition);
    }
  }

  private List<RuleGroup> rules() {
    List<RuleGroup> own = listener.ruleGroups();
    return own.isEmpty() ? request.scenario().model().rules() : own;
  }

  private Monitoring monitoring() {
    return Objects.requireNonNull(monitoring, "not attached");
  }

  private void onTransition(AlertTransition transition) {
    String alert = transition.alertName();
    boolean isBegun = incidents.beginsWith(transition);
    if (isBegun) {
      begun.merge(alert, 1, Integer::sum);
    }
    boolean isOver = transition.from() == AlertState.FIRING && !incidents.isOn(alert);
    if (expected.contains(alert) && (isBegun || isOver)) {
      timeline.onAlert(monitoring().dates().nanosAt(transition.atMillis()), alert, isBegun);
    }
  }

  /** Counts the incidents in which an alert began to fire. */
  Meter incidents(String alert) {
    expected.add(alert);
    Set<String> known = RulePack.alertNames(rules());
    return known.contains(alert)
        ? new IncidentMeter(alert)
        : new Meter() {
          @Override
          public double value(long atNanos) {
            return Double.NaN;
          }

          @Override
          public String excuse() {
            return "no rule defines this alert" + Nearest.hint(alert, known);
          }
        };
  }

  /**
   * Asks for a metric.
   *
   * @param wanted of every series: one that misses it stands for all
   */
  Meter query(String expression, Condition wanted) {
    hasQueries = true;
    return new QueryMeter(expression, wanted);
  }

  private final class QueryMeter implements Meter {
    private final Expr expression;
    private final Condition wanted;
    private String excuse = "no data";

    QueryMeter(String expression, Condition wanted) {
      this.expression = Monitoring.newEngine().parse(expression);
      this.wanted = wanted;
    }

    @Override
    public double value(long atNanos) {
      try {
        long atMillis = monitoring().millisAt(atNanos);
        return shown(monitoring().engine().instant(expression, monitoring().series(), atMillis));
      } catch (PromqlQueryException e) {
        excuse = String.valueOf(e.getMessage());
        return Double.NaN;
      }
    }

    private double shown(PromqlResult result) {
      if (result instanceof PromqlResult.Scalar scalar) {
        return scalar.value();
      }
      double shown = Double.NaN;
      for (PromqlResult.Sample sample : ((PromqlResult.Vector) result).samples()) {
        shown = sample.value();
        if (Double.isNaN(shown) || !wanted.holds(shown)) {
          return shown;
        }
      }
      return shown;
    }

    @Override
    public String excuse() {
      return excuse;
    }
  }

  private final class IncidentMeter implements Meter {

    private final String alert;
    private int before;

    IncidentMeter(String alert) {
      this.alert = alert;
    }

    @Override
    public void begin(long atNanos) {
      before = soFar();
    }

    @Override
    public double value(long atNanos) {
      return soFar() - before;
    }

    private int soFar() {
      return begun.getOrDefault(alert, 0);
    }
  }
}
