package dev.skew.history.report;

import dev.skew.history.threshold.ThresholdChart;
import dev.skew.history.threshold.ThresholdChart.Outcome;
import dev.skew.history.threshold.ThresholdChart.Position;
import dev.skew.history.threshold.ThresholdChart.Shade;
import dev.skew.judge.statistics.ScoreText;
import dev.skew.observe.promql.Durations;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Figure;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Table.Row;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Draws a rule's recorded values with its current and recommended settings. Below the values, each
 * setting has a lane with its false pages, and the incidents that it catches and misses.
 */
final class ThresholdPlot {

  static final Paragraph LEGEND =
      new Paragraph(
          Text.of("Incidents are shaded: ")
              .then(Text.of(Tone.GOOD, "✓ caught"))
              .then(" or ")
              .then(Text.of(Tone.BAD, "✕ missed"))
              .then(". ")
              .then(Text.of(Tone.WARNING, "▲"))
              .then(" marks other notifications, or a sample if they are many.")
              .then(" The current threshold is dashed, and the recommended one is solid.")
              .then(" Figures cover the whole history, and times are in UTC."));

  // Coordinates in threshold.mustache.
  private static final int LEFT = 100;
  private static final int RIGHT = 980;
  private static final int HIGHEST = 24;
  private static final int LOWEST = 172;
  private static final int FIRST_LANE = 180;
  private static final int LANE_HEIGHT = 26;
  private static final int TIME_AXIS_HEIGHT = 22;

  /** Keeps a short incident visible behind its spike. */
  private static final int MIN_INCIDENT_WIDTH = 12;

  private static final int MAX_TIME_LABELS = 10;
  private static final long DAY_MILLIS = Duration.ofDays(1).toMillis();
  private static final DateTimeFormatter DAY = utc("MMM d");
  private static final DateTimeFormatter TIME = utc("HH:mm");
  private static final DateTimeFormatter DAY_AND_TIME = utc("yyyy-MM-dd HH:mm");

  record Drawing(
      String title, Frame frame, Series series, List<Period> incidents, List<Lane> lanes) {}

  record Frame(
      int bottom, int height, List<Label> values, List<Label> times, @Nullable Period later) {}

  /** SVG paths of each bucket's range, and of the extreme that the rule compares. */
  record Series(String band, String line, String caption) {}

  record Label(double at, String text) {}

  record Period(double x, double width, String text) {}

  record Lane(String name, int y, @Nullable Label threshold, Marks marks) {}

  /** Horizontal positions. */
  record Marks(List<Double> caught, List<Double> missed, List<Double> pages) {}

  private record Setting(String name, Position position) {}

  private final ThresholdChart chart;
  private final List<Setting> settings = new ArrayList<>();
  private final boolean hasThreshold;
  private final long spanMillis;
  private final ValueAxis axis;

  private ThresholdPlot(ThresholdChart chart) {
    this.chart = chart;
    if (chart.current() != null) {
      settings.add(new Setting("current", chart.current()));
    }
    if (chart.recommended() != null) {
      settings.add(new Setting("recommended", chart.recommended()));
    }
    this.hasThreshold = chart.thresholds().size() > 1;
    this.spanMillis = Math.max(1, chart.high().size() * chart.bucketMillis());
    this.axis =
        ValueAxis.of(
            chart, hasThreshold ? settings.stream().map(this::threshold).toList() : List.of());
  }

  /** The chart, and a table with the results of its settings. */
  static List<Block> of(ThresholdChart chart) {
    ThresholdPlot plot = new ThresholdPlot(chart);
    List<String> columns =
        List.of(
            "Setting",
            "expr",
            "for",
            "Incidents caught",
            "Time to detect",
            "Other notifications per week");
    return List.of(
        Figure.graphic(ThresholdPlot.class, "threshold.mustache", "threshold.css", plot.draw()),
        Table.of(columns, plot.settings, plot::row));
  }

  private Drawing draw() {
    return new Drawing(
        chart.title(),
        frame(),
        series(),
        chart.incidents().stream().map(this::incident).toList(),
        settings.stream().map(this::lane).toList());
  }

  private Frame frame() {
    int bottom = FIRST_LANE + settings.size() * LANE_HEIGHT;
    Long laterMillis = chart.laterFromMillis();
    Period later =
        laterMillis == null
            ? null
            : new Period(x(laterMillis), rounded(RIGHT - x(laterMillis)), "later period");
    return new Frame(
        bottom,
        bottom + TIME_AXIS_HEIGHT,
        axis.ticks().stream().map(this::level).toList(),
        times(),
        later);
  }

  private List<Label> times() {
    long leastMillis = spanMillis / MAX_TIME_LABELS;
    long stepMillis =
        LongStream.of(1, 5, 15, 60, 180, 360, 720)
            .map(minutes -> Duration.ofMinutes(minutes).toMillis())
            .filter(step -> step >= leastMillis)
            .findFirst()
            .orElse((leastMillis / DAY_MILLIS + 1) * DAY_MILLIS);
    long first = chart.fromMillis() + Math.floorMod(-chart.fromMillis(), stepMillis);
    List<Label> labels = new ArrayList<>();
    for (long at = first; at <= chart.fromMillis() + spanMillis; at += stepMillis) {
      DateTimeFormatter format = at % DAY_MILLIS == 0 ? DAY : TIME;
      labels.add(new Label(x(at), format.format(Instant.ofEpochMilli(at))));
    }
    return labels;
  }

  private Series series() {
    StringBuilder band = new StringBuilder();
    StringBuilder line = new StringBuilder();
    boolean isAfterGap = true;
    for (int bucket = 0; bucket < chart.high().size(); bucket++) {
      Float low = chart.low().get(bucket);
      Float high = chart.high().get(bucket);
      if (low == null || high == null || !Float.isFinite(low) || !Float.isFinite(high)) {
        isAfterGap = true;
        continue;
      }
      double from = x(startMillis(bucket));
      double to = x(startMillis(bucket + 1));
      if (y(high) < y(low)) {
        band.append("M%s %sH%sV%sH%sz".formatted(from, y(high), to, y(low), from));
      }
      double edge = y(chart.upper() ? high : low);
      line.append(
          isAfterGap ? "M%s %sH%s".formatted(from, edge, to) : "V%sH%s".formatted(edge, to));
      isAfterGap = false;
    }
    return new Series(band.toString(), line.toString(), caption());
  }

  private String caption() {
    return "%s value%s in each %s%s"
        .formatted(
            chart.upper() ? "highest" : "lowest",
            chart.series() > 1 ? " of " + chart.series() + " series" : "",
            Durations.format(chart.bucketMillis()),
            axis.isCompressed() ? "; the axis is compressed far from the usual value" : "");
  }

  private Period incident(Shade shade) {
    double width = Math.max(MIN_INCIDENT_WIDTH, x(shade.toMillis()) - x(shade.fromMillis()));
    String text =
        "%s to %s %s"
            .formatted(
                DAY_AND_TIME.format(Instant.ofEpochMilli(shade.fromMillis())),
                DAY_AND_TIME.format(Instant.ofEpochMilli(shade.toMillis())),
                shade.title());
    return new Period(rounded(middle(shade) - width / 2), rounded(width), text.strip());
  }

  private Lane lane(Setting setting) {
    return new Lane(
        setting.name(),
        FIRST_LANE + settings.indexOf(setting) * LANE_HEIGHT,
        hasThreshold ? level(threshold(setting)) : null,
        marks(chart.outcomeAt(setting.position())));
  }

  private Marks marks(Outcome outcome) {
    List<Double> caught = new ArrayList<>();
    List<Double> missed = new ArrayList<>();
    for (int i = 0; i < chart.incidents().size(); i++) {
      List<Double> marks = outcome.caught().contains(i) ? caught : missed;
      marks.add(middle(chart.incidents().get(i)));
    }
    List<Double> pages =
        outcome.pageBuckets().stream()
            .map(bucket -> x(startMillis(bucket) + chart.bucketMillis() / 2))
            .toList();
    return new Marks(caught, missed, pages);
  }

  private Row row(Setting setting) {
    Position position = setting.position();
    Outcome outcome = chart.outcomeAt(position);
    Double medianSeconds = outcome.medianSeconds();
    int incidents = chart.incidents().size();
    return Row.of(
        Text.of(setting.name()),
        Text.code(chart.expressions().get(position.threshold())),
        Text.of(Durations.format(Math.round(1000 * chart.forSeconds().get(position.duration())))),
        Text.of(incidents == 0 ? "-" : outcome.caught().size() + " of " + incidents),
        Text.of(medianSeconds == null ? "-" : Durations.format(1000 * Math.round(medianSeconds))),
        Text.of(ScoreText.number(outcome.falsePagesPerWeek())));
  }

  private double threshold(Setting setting) {
    return chart.thresholds().get(setting.position().threshold());
  }

  private Label level(double value) {
    return new Label(y(value), ValueAxis.label(value, chart.unit()));
  }

  private long startMillis(int bucket) {
    return chart.fromMillis() + bucket * chart.bucketMillis();
  }

  private double middle(Shade shade) {
    return rounded((x(shade.fromMillis()) + x(shade.toMillis())) / 2);
  }

  private double x(long millis) {
    double fraction = (double) (millis - chart.fromMillis()) / spanMillis;
    return rounded(LEFT + Math.min(Math.max(fraction, 0), 1) * (RIGHT - LEFT));
  }

  private double y(double value) {
    return rounded(LOWEST - axis.fraction(value) * (LOWEST - HIGHEST));
  }

  private static double rounded(double coordinate) {
    return Math.rint(10 * coordinate) / 10;
  }

  private static DateTimeFormatter utc(String pattern) {
    return DateTimeFormatter.ofPattern(pattern, Locale.US).withZone(ZoneOffset.UTC);
  }
}
