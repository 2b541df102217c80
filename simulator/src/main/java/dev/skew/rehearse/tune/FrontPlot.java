package dev.skew.rehearse.tune;

import dev.skew.rehearse.review.HtmlPage;
import dev.skew.rehearse.tune.Choice.Tried;
import dev.skew.rehearse.tune.Tuning.OfRule;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * All settings of a rule in one picture: how long the faults that it can find go unnoticed, against
 * false alarms. Best is what lies at the bottom left.
 */
public final class FrontPlot {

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

  private String draw() {
    StringBuilder svg = new StringBuilder();
    svg.append(
        ("<svg viewBox=\"0 0 640 232\" font-size=\"10\" role=\"img\" "
                + "aria-label=\"Candidate settings for %s\">%n")
            .formatted(HtmlPage.escaped(rule.name())));
    svg.append(
        "<path d=\"M%1$d %2$dV%3$dH%4$d\" fill=\"none\" stroke=\"#888\"/>%n"
            .formatted(LEFT, TOP, BOTTOM, RIGHT));
    text(svg, LEFT, 16, "start", "mean time undetected");
    text(svg, LEFT - 6, TOP + 4, "end", Figures.delay(longest));
    text(svg, LEFT - 6, BOTTOM + 4, "end", "0:00");
    text(svg, LEFT, BOTTOM + 16, "middle", "0");
    text(svg, (LEFT + RIGHT) / 2, BOTTOM + 16, "middle", "false positives per week");
    text(svg, RIGHT, BOTTOM + 16, "middle", Figures.number(mostInVain));
    front(svg);
    for (Tried each : rule.choice().tried()) {
      point(svg, each, 3, "#8888");
    }
    marked(svg, rule.choice().tried().get(0), "var(--bad)", "current");
    if (rule.advice().isPresent()) {
      rule.choice().best().ifPresent(best -> marked(svg, best, "var(--gold)", "recommended"));
    }
    return svg.append("</svg>\n").toString();
  }

  private void front(StringBuilder svg) {
    StringBuilder points = new StringBuilder();
    rule.choice().front().stream()
        .sorted(Comparator.comparingDouble(FrontPlot::inVain))
        .forEach(each -> points.append(String.format(Locale.ROOT, "%.1f,%.1f ", x(each), y(each))));
    svg.append("<polyline fill=\"none\" stroke=\"var(--gold)\" points=\"")
        .append(points.toString().strip())
        .append("\"/>\n");
  }

  private void point(StringBuilder svg, Tried tried, int radius, String colour) {
    List<String> changes = Figures.changes(rule, tried.version());
    svg.append(
        String.format(
            Locale.ROOT,
            "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"%d\" fill=\"%s\"><title>%s</title></circle>%n",
            x(tried),
            y(tried),
            radius,
            colour,
            HtmlPage.escaped(changes.isEmpty() ? "current" : String.join(", ", changes))));
  }

  private void marked(StringBuilder svg, Tried tried, String colour, String word) {
    point(svg, tried, 6, colour);
    boolean isLeft = 2 * x(tried) < LEFT + RIGHT;
    text(
        svg,
        (int) x(tried) + (isLeft ? 10 : -10),
        (int) y(tried) + 4,
        isLeft ? "start" : "end",
        word);
  }

  private static void text(StringBuilder svg, int x, int y, String anchor, String text) {
    svg.append(
        "<text x=\"%d\" y=\"%d\" text-anchor=\"%s\">%s</text>%n".formatted(x, y, anchor, text));
  }
}
