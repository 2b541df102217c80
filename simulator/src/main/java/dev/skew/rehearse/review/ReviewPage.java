package dev.skew.rehearse.review;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.drill.HiddenFault;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A review as a page that needs nothing from elsewhere, and prints well. */
public final class ReviewPage {

  private static final int ROW_HEIGHT = 26;
  private static final int WIDTH = 1000;

  private ReviewPage() {}

  /** The whole page. */
  public static String of(Review review) {
    Report report = review.report();
    Map<String, Object> values =
        Map.of(
            "report", report,
            "score", review.score(),
            "summary", ReviewWords.summary(review.score()),
            "bars", bars(review.score(), (double) report.virtualNanos()),
            "barsHeight", ROW_HEIGHT * Math.max(1, review.score().faults().size()),
            "signs", review.signs().stream().map(ReviewPage::sign).toList(),
            "actions", review.worths().stream().map(ReviewPage::action).toList(),
            "criteria", report.criteria().stream().map(ReviewPage::criterion).toList(),
            "timeline", review.timeline().stream().map(ReviewPage::moment).toList());
    return HtmlPage.report(
        "Debrief of " + report.scenario(), ReviewPage.class, "review.mustache", values);
  }

  /** The duration and detection time of each fault, along the whole run. */
  private static List<Map<String, Object>> bars(Score score, double endNanos) {
    List<Map<String, Object>> bars = new ArrayList<>();
    for (Score.OfFault each : score.faults()) {
      HiddenFault fault = each.fault();
      double from = fault.beganNanos() / endNanos * WIDTH;
      double to = Math.min(1, fault.resolvedNanos() / endNanos) * WIDTH;
      double detectedNanos = fault.beganNanos() + each.detection().value() * SimTime.SECOND;
      bars.add(
          Map.of(
              "label", fault.what().label(),
              "x", coordinate(from),
              "y", bars.size() * ROW_HEIGHT,
              "width", coordinate(Math.max(2, to - from)),
              "isDetected", detectedNanos < endNanos,
              "detectedX", coordinate(detectedNanos / endNanos * WIDTH)));
    }
    return bars;
  }

  private static String coordinate(double value) {
    return String.format(Locale.ROOT, "%.1f", value);
  }

  private static Map<String, Object> sign(Sign sign) {
    return Map.of(
        "fault", sign.fault(), "delay", ReviewWords.delay(sign), "alert", ReviewWords.alert(sign));
  }

  private static Map<String, Object> action(Worth worth) {
    return Map.of(
        "time", ReviewWords.clock(worth.act().atNanos()),
        "command", worth.act().line(),
        "outcomes", ReviewWords.without(worth));
  }

  private static Map<String, Object> criterion(Criterion criterion) {
    String judgement = criterion.judgement().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return Map.of("title", criterion.title(), "judgement", judgement, "detail", criterion.detail());
  }

  private static Map<String, Object> moment(Review.Moment moment) {
    String time = ReviewWords.clock(moment.atNanos());
    return Map.of("time", time, "source", moment.source(), "text", moment.text());
  }
}
