package dev.skew.training.review;

import static java.util.Map.entry;

import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.Drills;
import dev.skew.rehearse.drill.HiddenFault;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.meter.Units;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Report;
import dev.skew.runs.page.HtmlPage;
import dev.skew.runs.page.TextSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Renders a review as a self-contained, printable HTML page. */
public final class ReviewPage {

  private static final int ROW_HEIGHT = 26;
  private static final int WIDTH = 1000;

  private ReviewPage() {}

  public static String of(Review review) {
    Report report = review.report();
    Score score = review.score();
    Map<String, Object> values =
        Map.ofEntries(
            entry("report", report),
            entry("score", score),
            entry("summary", ReviewText.summary(score)),
            entry("todo", HtmlPage.actions(ReviewText.improvements(score))),
            entry("figures", ReviewText.figures(score)),
            entry("communication", ReviewText.communication(score)),
            entry("remaining", ReviewText.remaining(score)),
            entry("explanation", review.explanation().stream().map(ReviewPage::spans).toList()),
            entry("paths", paths(review)),
            entry("bars", bars(review.signals(), (double) report.virtualNanos())),
            entry("barsHeight", ROW_HEIGHT * Math.max(1, score.faults().size())),
            entry("signs", review.signals().stream().map(ReviewPage::signal).toList()),
            entry("actions", review.impacts().stream().map(it -> action(it, review)).toList()),
            entry("criteria", criteria(review)),
            entry(
                "timeline", ReviewText.timeline(review).stream().map(ReviewPage::event).toList()));
    return HtmlPage.report(
        "Debrief of " + report.scenario(), ReviewPage.class, "review.mustache", values);
  }

  private static Map<String, Object> spans(String paragraph) {
    return Map.of("spans", TextSpan.of(paragraph));
  }

  private static List<Map<String, Object>> paths(Review review) {
    if (review.reference().isEmpty()) {
      return review.path().isEmpty() ? List.of() : List.of(path("Trainee", review.path()));
    }
    return List.of(path("Trainee", review.path()), path("Reference responder", review.reference()));
  }

  private static Map<String, Object> path(String title, List<ShellLine> path) {
    return Map.of("title", title, "steps", path.stream().map(each -> step(each, path)).toList());
  }

  private static Map<String, String> step(ShellLine step, List<ShellLine> path) {
    return Map.of(
        "time", Units.stopwatch(step.atNanos()),
        "who", ReviewText.participantPrefix(step, path),
        "command", step.line());
  }

  /** The duration and detection time of each fault, along the whole run. */
  private static List<Map<String, Object>> bars(List<EarliestSignal> signals, double endNanos) {
    List<Map<String, Object>> bars = new ArrayList<>();
    for (EarliestSignal each : signals) {
      HiddenFault fault = each.fault();
      double from = fault.startNanos() / endNanos * WIDTH;
      double to = Math.min(1, fault.resolvedNanos() / endNanos) * WIDTH;
      long detectedNanos = each.claimedNanos().orElse(0);
      bars.add(
          Map.of(
              "label",
              fault.what().label(),
              "x",
              coordinate(from),
              "y",
              bars.size() * ROW_HEIGHT,
              "width",
              coordinate(Math.max(2, to - from)),
              "isDetected",
              each.claimedNanos().isPresent(),
              "detectedAt",
              Units.stopwatch(detectedNanos),
              "detectedX",
              coordinate(detectedNanos / endNanos * WIDTH)));
    }
    return bars;
  }

  private static String coordinate(double value) {
    return String.format(Locale.ROOT, "%.1f", value);
  }

  private static Map<String, Object> signal(EarliestSignal signal) {
    return Map.of(
        "fault",
        signal.fault(),
        "delay",
        ReviewText.delay(signal),
        "alert",
        ReviewText.alert(signal));
  }

  private static Map<String, Object> action(ActionImpact impact, Review review) {
    return Map.of(
        "time", Units.stopwatch(impact.action().atNanos()),
        "command", ReviewText.action(impact.action(), review),
        "outcomes", ReviewText.without(impact));
  }

  /** They judge a system that is left alone, which says nothing about a trainee of a course. */
  private static List<Map<String, Object>> criteria(Review review) {
    return Drills.scoresJudgment(review.request().scenario())
        ? List.of()
        : review.report().criteria().stream().map(ReviewPage::criterion).toList();
  }

  private static Map<String, Object> criterion(Criterion criterion) {
    String judgement = criterion.judgement().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return Map.of("title", criterion.title(), "judgement", judgement, "detail", criterion.detail());
  }

  private static Map<String, Object> event(Review.Event event) {
    String time = Units.stopwatch(event.atNanos());
    return Map.of("time", time, "source", event.source(), "text", event.text());
  }
}
