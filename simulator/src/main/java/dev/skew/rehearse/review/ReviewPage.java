package dev.skew.rehearse.review;

import static dev.skew.rehearse.review.HtmlPage.escaped;
import static java.util.stream.Collectors.joining;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.drill.HiddenFault;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.simulation.Criterion;
import java.util.Locale;

/** A review as a page that needs nothing from elsewhere, and prints well. */
public final class ReviewPage {

  private final StringBuilder page = new StringBuilder();

  private ReviewPage() {}

  /** The whole page. */
  public static String of(Review review) {
    return new ReviewPage().write(review);
  }

  private String write(Review review) {
    String title = escaped(review.report().scenario());
    String medal = review.score().medal().label();
    page.append(HtmlPage.head("Debrief of " + review.report().scenario()))
        .append("<header><h1>Debrief of ")
        .append(title)
        .append("</h1>")
        .append("<p class=\"medal ")
        .append(medal)
        .append("\">")
        .append(medal)
        .append("</p>")
        .append("</header>\n<p>")
        .append(escaped(ReviewWords.summary(review.score())))
        .append("</p>\n");
    strip(review);
    marks(review.score());
    signs(review);
    worths(review);
    criteria(review);
    timeline(review);
    page.append("<footer>Seed ")
        .append(review.report().seed())
        .append(", trace hash <code>")
        .append(review.report().traceHash())
        .append("</code>.</footer>\n</main>\n</html>\n");
    return page.toString();
  }

  /** Duration of each fault, found and over, along the whole run. */
  private void strip(Review review) {
    double end = review.report().virtualNanos();
    int row = 0;
    int height = 26 * Math.max(1, review.score().faults().size());
    page.append("<svg viewBox=\"0 0 1000 ")
        .append(height)
        .append("\" role=\"img\" aria-label=\"Duration of each fault\">\n");
    for (Score.OfFault each : review.score().faults()) {
      HiddenFault fault = each.fault();
      double from = fault.beganNanos() / end * 1000;
      double to = Math.min(1, fault.resolvedNanos() / end) * 1000;
      page.append(
          String.format(
              Locale.ROOT,
              "<rect class=\"fault\" x=\"%.1f\" y=\"%d\" width=\"%.1f\" height=\"20\"/>"
                  + "<text x=\"%.1f\" y=\"%d\">%s</text>%n",
              from,
              row + 3,
              Math.max(2, to - from),
              from + 6,
              row + 17,
              escaped(fault.what().label())));
      double found = fault.beganNanos() + each.detection().value() * SimTime.SECOND;
      if (found < end) {
        page.append(
            String.format(
                Locale.ROOT,
                "<line x1=\"%1$.1f\" x2=\"%1$.1f\" y1=\"%2$d\""
                    + " y2=\"%3$d\"><title>Detected</title></line>%n",
                found / end * 1000,
                row,
                row + 26));
      }
      row += 26;
    }
    page.append("</svg>\n");
  }

  private void marks(Score score) {
    page.append("<h2>Scorecard</h2>\n<table><tr><th>Category<th>Medal<th>Evidence</tr>\n");
    for (Score.Earned each : score.earned()) {
      String medal = each.mark().medal().label();
      row(
          escaped(each.label()),
          "<span class=\"" + medal + "\">" + medal + "</span>",
          escaped(each.mark().evidence()));
    }
    page.append("</table>\n");
  }

  private void row(String... cells) {
    page.append("<tr>");
    for (String cell : cells) {
      page.append("<td>").append(cell);
    }
    page.append("</tr>\n");
  }

  private void signs(Review review) {
    if (review.signs().isEmpty()) {
      return;
    }
    page.append("<h2>Earliest signals</h2>\n")
        .append("<table><tr><th>Fault<th>Active after<th>Alert<th>First check</tr>\n");
    for (Sign each : review.signs()) {
      row(
          escaped(each.fault().what().label()),
          ReviewWords.delay(each),
          escaped(ReviewWords.alert(each)),
          escaped(each.fault().where()));
    }
    page.append("</table>\n");
  }

  private void worths(Review review) {
    if (review.worths().isEmpty()) {
      return;
    }
    page.append(
        "<h2>Impact of operator actions</h2>\n<p>Outcome of the drill without each"
            + " action:</p>\n<table>\n");
    for (Worth each : review.worths()) {
      row(
          ReviewWords.clock(each.act().atNanos()),
          "<code>" + escaped(each.act().line()) + "</code>",
          ReviewWords.without(each).stream().map(HtmlPage::escaped).collect(joining("<br>")));
    }
    page.append("</table>\n");
  }

  private void criteria(Review review) {
    page.append("<h2>Success criteria</h2>\n<table>\n");
    for (Criterion each : review.report().criteria()) {
      String judged = each.judgement().name().toLowerCase(Locale.ROOT).replace('_', ' ');
      page.append("<tr><td>")
          .append(escaped(each.title()))
          .append("<td>")
          .append(judged)
          .append("<td>")
          .append(escaped(each.detail()))
          .append("</tr>\n");
    }
    page.append("</table>\n");
  }

  private void timeline(Review review) {
    page.append("<h2>Timeline</h2>\n<table class=\"timeline\">\n");
    for (Review.Moment each : review.timeline()) {
      String source = each.source().label();
      page.append("<tr><td>")
          .append(ReviewWords.clock(each.atNanos()))
          .append("<td><span class=\"")
          .append(source)
          .append("\">")
          .append(each.source().title())
          .append("</span><td>")
          .append(escaped(each.text()))
          .append("</tr>\n");
    }
    page.append("</table>\n");
  }
}
