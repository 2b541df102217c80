package dev.skew.history.report;

import dev.skew.history.backtest.Backtest;
import dev.skew.history.backtest.BacktestDelivery;
import dev.skew.history.backtest.History;
import dev.skew.history.backtest.RecordedFirings;
import dev.skew.history.backtest.RuleResult;
import dev.skew.judge.ValidationStep;
import dev.skew.kernel.text.Listing;
import dev.skew.kernel.text.Opening;
import dev.skew.kernel.text.Paint;
import dev.skew.observe.alert.AlertTransition;
import dev.skew.observe.alert.Firing;
import dev.skew.observe.alert.SkippedRule;
import dev.skew.observe.pager.Page;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Figure;
import dev.skew.runs.document.Items;
import dev.skew.runs.document.Limit;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Describes a backtest: a plot of all rules, their firing intervals, and the notifications. */
public final class BacktestDocument {
  private static final Limit ITEMS = new Limit(10);
  private static final int MAX_NAMES = 3;
  private static final int MAX_NAME_COLUMNS = 44;
  private static final int STATUS_COLUMNS = 19;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final Backtest backtest;
  private final History history;
  private final List<RuleResult> results;
  private final Limit limit;

  public BacktestDocument(Backtest backtest, boolean showsAll) {
    this.backtest = backtest;
    this.history = backtest.history();
    this.results = backtest.results();
    this.limit = ITEMS.unless(showsAll);
  }

  public Document of(List<SkippedRule> skipped, Optional<BacktestDelivery> delivery) {
    List<Block> blocks = new ArrayList<>(List.of(Figure.drawn(this::plot)));
    results.forEach(each -> blocks.add(details(each)));
    blocks.add(spans("Gaps in the history", history.gaps()));
    blocks.add(spans("Possibly incomplete data", history.incomplete()));
    blocks.add(
        section(
            "Recording rules read from the history, which lacks their inputs",
            backtest.storedRecordings(),
            name -> name));
    delivery.map(this::notifications).ifPresent(blocks::addAll);
    return new Document(title(), opening(skipped, delivery), blocks);
  }

  private String title() {
    return "Backtest on " + history.source();
  }

  private Opening opening(List<SkippedRule> skipped, Optional<BacktestDelivery> delivery) {
    Opening opening = new Opening();
    opening.result(title());
    opening.result(
        "%s (UTC), PromQL %s, default interval %s"
            .formatted(
                span(history.range()),
                history.settings().mode() == Mode.V2 ? "2" : "3",
                Durations.format(history.settings().intervalMillis())));
    opening.result(Paint.STRONG, tally(skipped));
    delivery.map(BacktestDocument::pages).ifPresent(opening::result);
    List<String> blocked =
        delivery.stream()
            .flatMap(each -> each.undelivered().stream())
            .map(BacktestDelivery.Blocked::alert)
            .distinct()
            .toList();
    if (!blocked.isEmpty()) {
      opening.fix(
          "Check why some firings notified nobody: " + Listing.of(blocked, MAX_NAMES) + ".");
    }
    List<String> untested =
        results.stream()
            .filter(each -> each.tested().isEmpty() || !each.reasons().isEmpty())
            .map(this::name)
            .toList();
    if (!untested.isEmpty()) {
      opening.fix("See below what could not be tested of " + Listing.of(untested, MAX_NAMES) + ".");
    }
    results.stream()
        .filter(each -> !each.falsePositives().isEmpty())
        .sorted(Comparator.comparingInt(each -> -each.falsePositives().size()))
        .forEach(
            each ->
                opening.fix(
                    "Check whether %s was right to fire %s outside known incidents."
                        .formatted(
                            name(each), Sentences.count(each.falsePositives().size(), "time"))));
    if (!opening.hasActions()) {
      opening.step(
          results.stream().anyMatch(RuleResult::isEvidence)
              ? "No noise to fix: no tested rule fired outside a known incident."
              : "Choose another period: no rule was tested outside a known incident.");
    }
    ValidationStep.HISTORY.addTo(opening);
    return opening;
  }

  private static String pages(BacktestDelivery delivery) {
    return "The routing would have sent " + Sentences.count(delivery.pages(), "page") + ".";
  }

  private String tally(List<SkippedRule> skipped) {
    List<String> counts = new ArrayList<>();
    for (RuleResult.Status status : RuleResult.Status.values()) {
      long count = results.stream().filter(each -> each.status() == status).count();
      if (count > 0) {
        counts.add(count + " " + label(status));
      }
    }
    return Sentences.count(results.size(), "alerting rule")
        + ": "
        + String.join(", ", counts)
        + (skipped.isEmpty()
            ? ""
            : "; " + Sentences.count(skipped.size(), "unsupported rule") + " skipped");
  }

  private List<Text> plot(int columns) {
    int longest = results.stream().mapToInt(each -> name(each).length()).reduce(8, Math::max);
    int names = Math.min(longest, Math.min(MAX_NAME_COLUMNS, columns * 2 / 5));
    BacktestPlot plot = new BacktestPlot(history.range(), columns - names - 2 - STATUS_COLUMNS);
    List<Text> lines = new ArrayList<>(List.of(Text.of(column("", names) + plot.axis())));
    for (RuleResult each : results) {
      Text row = plot.row(each.firingTimes(), each.pending(), each.tested());
      lines.add(Text.of(column(name(each), names)).then(row).then("  " + status(each)));
    }
    if (!history.excluded().isEmpty()) {
      lines.add(Text.of(column("excluded", names) + plot.marks(history.excluded())));
    }
    lines.add(Text.of(column("", names) + BacktestPlot.LEGEND));
    return lines;
  }

  private static String column(String text, int width) {
    int tail = Math.min(12, width / 2);
    String cut =
        text.length() <= width
            ? text
            : text.substring(0, width - tail - 1) + "…" + text.substring(text.length() - tail);
    return cut + " ".repeat(width + 2 - cut.length());
  }

  /** Rules that share a name are distinguished by severity. */
  private String name(RuleResult result) {
    String name = result.rule().name();
    AlertTemplate severity = result.rule().labels().get("severity");
    boolean isShared = results.stream().filter(each -> each.rule().name().equals(name)).count() > 1;
    return isShared && severity != null ? name + " " + severity.text() : name;
  }

  private static String status(RuleResult result) {
    if (result.firings().isEmpty()) {
      return label(result.status());
    }
    return result.tested().isEmpty()
        ? "fired, not tested"
        : "fired " + Sentences.count(result.firings().size(), "time");
  }

  private static String label(RuleResult.Status status) {
    return status.name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  private Section details(RuleResult result) {
    int known = result.incidentFirings().size();
    String title =
        name(result)
            + ": "
            + status(result)
            + (known == 0 ? "" : " (" + known + " in known incidents)")
            + (result.firings().isEmpty()
                ? ""
                : ", firing for " + duration(result.firingTimes().millis()));
    List<String> remarks = new ArrayList<>(result.reasons());
    List<Firing> recorded = backtest.recorded(result.rule());
    if (!recorded.isEmpty()) {
      remarks.add("what really fired: ALERTS shows " + RecordedFirings.summary(recorded));
    }
    return Section.of(title, Paragraph.all(remarks.stream())).then(firings(result));
  }

  private List<Block> firings(RuleResult result) {
    Map<Labels, List<Firing>> byLabels =
        result.firings().stream()
            .collect(Collectors.groupingBy(Firing::labels, TreeMap::new, Collectors.toList()));
    List<Items.Item> alerts = new ArrayList<>();
    for (var alert : limit.shown(byLabels.entrySet())) {
      Labels labels = alert.getKey().without(List.of(AlertTransition.ALERT_NAME));
      List<String> periods = lines(alert.getValue(), each -> describe(each, result));
      alerts.add(new Items.Item(Text.code(labels.toString()), Text.all(periods)));
    }
    return List.of(
        new Items(Items.Style.LINES, alerts),
        limit.remainder(byLabels.keySet(), BacktestDocument::more));
  }

  private static String describe(Firing firing, RuleResult result) {
    return span(firing.range())
        + (firing.wasAlreadyFiring() ? ", already firing" : "")
        + (firing.end() == Firing.End.GAP ? ", cut off by a gap" : "")
        + (firing.end() == Firing.End.STILL_FIRING ? ", still firing" : "")
        + (result.episodes().excuse(firing) ? ", known incident" : "");
  }

  private List<Block> notifications(BacktestDelivery delivery) {
    Map<String, List<Page>> byReceiver =
        delivery.notifications().stream()
            .collect(Collectors.groupingBy(Page::receiver, TreeMap::new, Collectors.toList()));
    List<Block> blocks = new ArrayList<>();
    if (byReceiver.isEmpty()) {
      blocks.add(Paragraph.of(Tone.STRONG, "No notifications"));
    }
    for (var each : byReceiver.entrySet()) {
      String title =
          Sentences.count(each.getValue().size(), "notification") + " to " + each.getKey();
      blocks.add(section(title, each.getValue(), BacktestDocument::notification));
    }
    blocks.add(
        section(
            "Not delivered",
            delivery.undelivered(),
            each ->
                each.alert()
                    + ", "
                    + Sentences.count(each.count(), "time")
                    + ": "
                    + each.reason()));
    return blocks;
  }

  private static String notification(Page page) {
    return time(page.atMillis())
        + (page.isFiring() ? "  firing    " : "  resolved  ")
        + page.alerts().stream()
            .filter(each -> each.isFiring() == page.isFiring())
            .map(each -> each.labels().get(AlertTransition.ALERT_NAME))
            .distinct()
            .collect(Collectors.joining(", "));
  }

  private Section spans(String title, TimeRanges times) {
    return section(title, times.intersect(history.range()).list(), BacktestDocument::span);
  }

  private <T> Section section(String title, List<T> items, Function<T, String> text) {
    return Section.of(title, Items.of(Items.Style.LINES, lines(items, text)));
  }

  private <T> List<String> lines(List<T> items, Function<T, String> text) {
    return limit.shown(items.stream().map(text).toList(), BacktestDocument::more);
  }

  private static String more(int hidden) {
    return "and " + hidden + " more (use --all)";
  }

  private static String span(TimeRange range) {
    return "%s to %s  %s"
        .formatted(time(range.fromMillis()), time(range.toMillis()), duration(range.millis()));
  }

  private static String time(long millis) {
    return TIME.format(Instant.ofEpochMilli(millis));
  }

  private static String duration(long millis) {
    return Durations.format(millis < 1000 ? millis : (millis + 500) / 1000 * 1000);
  }
}
