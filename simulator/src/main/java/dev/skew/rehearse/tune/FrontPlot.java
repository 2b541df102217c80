package dev.skew.rehearse.tune;

import dev.skew.rehearse.review.HtmlPage;
import dev.skew.rehearse.tune.Choice.Tried;
import dev.skew.rehearse.tune.Tuning.OfRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * All settings of a rule in one picture: how long the faults that it can find go unnoticed, against
 * false alarms. Best is what lies at the bottom left.
 */
public final class FrontPlot {

  // The ends of the axes in front.mustache.
  private static final int LEFT = 60;
  private static final int RIGHT = 610;
  private static final int TOP = 30;
  private static final int BOTTOM = 200;

  private final OfRule rule;
  private final double mostInVain;
  private final double longest;

  private FrontPlot(OfRule rule) {
    this.rule = rule;
    List<Tried> tried = rule.choice().tried();
    this.mostInVain = Math.max(1, tried.stream().mapToDouble(FrontPlot::inVain).max().orElse(1));
    this.longest = Math.max(1, tried.stream().mapToDouble(this::unnoticed).max().orElse(1));
  }

  public static String of(OfRule rule) {
    return new FrontPlot(rule).draw();
  }

  private static double inVain(Tried tried) {
    return tried.score().falseAlarmsPerWeek().value();
  }

  private double unnoticed(Tried tried) {
    return rule.choice().unnoticedSeconds(tried);
  }

  private double x(Tried tried) {
    return LEFT + inVain(tried) / mostInVain * (RIGHT - LEFT);
  }

  private double y(Tried tried) {
    return BOTTOM - unnoticed(tried) / longest * (BOTTOM - TOP);
  }

  record Point(String x, String y, String title) {}

  record Mark(Point point, String colour, String word, int x, int y, String anchor) {}

  private String draw() {
    Choice choice = rule.choice();
    List<Mark> marks = new ArrayList<>(List.of(mark(choice.tried().get(0), "bad", "current")));
    if (rule.advice().isPresent()) {
      choice.best().ifPresent(best -> marks.add(mark(best, "gold", "recommended")));
    }
    List<Tried> front =
        choice.front().stream().sorted(Comparator.comparingDouble(FrontPlot::inVain)).toList();
    return HtmlPage.render(
        FrontPlot.class,
        "front.mustache",
        Map.of(
            "name",
            rule.name(),
            "longest",
            Figures.delay(longest),
            "mostInVain",
            Figures.number(mostInVain),
            "front",
            front.stream().map(this::point).toList(),
            "points",
            choice.tried().stream().map(this::point).toList(),
            "marks",
            marks));
  }

  private Point point(Tried tried) {
    List<String> changes = Figures.changes(rule, tried.version());
    return new Point(
        String.format(Locale.ROOT, "%.1f", x(tried)),
        String.format(Locale.ROOT, "%.1f", y(tried)),
        changes.isEmpty() ? "current" : String.join(", ", changes));
  }

  private Mark mark(Tried tried, String colour, String word) {
    boolean isLeft = 2 * x(tried) < LEFT + RIGHT;
    int x = (int) x(tried) + (isLeft ? 10 : -10);
    return new Mark(point(tried), colour, word, x, (int) y(tried) + 4, isLeft ? "start" : "end");
  }
}
