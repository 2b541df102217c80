package dev.skew.alerts.threshold;

import dev.skew.alerts.backtest.TimeRange;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.Expr;
import java.util.Comparator;
import java.util.List;

/** Weighs settings against each other on one period. All weights are in false pages. */
record Preference(Rule.Alerting rule, TimeRange period) {

  private static final double OTHER_FOR = 0.1;

  static double benefit(Tally tally) {
    return 2 * tally.caught() - tally.falsePages();
  }

  /** The best plateau of each sweep that catches an incident within a budget, the best first. */
  List<Plateau> bestOf(List<Sweep> sweeps, double pagesPerWeek) {
    Comparator<Plateau> bestFirst = Comparator.comparingDouble(each -> -worth(each));
    return sweeps.stream()
        .flatMap(
            sweep ->
                Plateau.in(sweep, period)
                    .filter(
                        each -> each.tally().caught() > 0 && each.tally().isWithin(pagesPerWeek))
                    .min(bestFirst)
                    .stream())
        .sorted(bestFirst)
        .toList();
  }

  /** The middle of a plateau, unless the rule's own threshold lies well inside it. */
  Sweep.Setting settingOn(Plateau plateau) {
    Sweep.Setting middle = plateau.middle();
    Expr own = middle.form().narrowed(rule.expression());
    return plateau.settings().stream()
        .filter(each -> each.rule().expression().equals(own))
        .filter(
            each ->
                each.distance() > 1.5 * plateau.first().distance()
                    && 1.5 * each.distance() < plateau.last().distance())
        .findFirst()
        .orElse(middle);
  }

  private double worth(Plateau plateau) {
    Sweep.Setting setting = plateau.middle();
    double minutes = setting.card().in(period).medianSeconds() / 60;
    double room = Math.min(1, StrictMath.log(plateau.span()) / StrictMath.log(3));
    double edge = 0;
    if (setting.duration() > 0
        && new Sweep.Setting(setting.sweep(), setting.rung(), setting.duration() - 1)
                .card()
                .in(period)
                .falsePages()
            > plateau.tally().falsePages()) {
      edge = 0.3;
    }
    return benefit(plateau.tally())
        + 0.6 * room
        - edge
        - setting.form().cost()
        - 0.2 * StrictMath.log1p(minutes / 5)
        - (setting.forMillis() == rule.forMillis() ? 0 : OTHER_FOR);
  }
}
