package dev.skew.history.report;

import dev.skew.observe.promql.Durations;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeRanges;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;

/** Draws states over time as rows of characters. A cell shows the most severe state in it. */
record BacktestPlot(TimeRange range, int width) {
  static final String LEGEND = "█ firing  ▒ pending  ─ inactive  · not tested";
  private static final char FIRING = '█';

  Text row(TimeRanges firing, TimeRanges pending, TimeRanges tested) {
    char[] cells = "─".repeat(width).toCharArray();
    fill(cells, TimeRanges.of(range).minus(tested), '·');
    fill(cells, pending, '▒');
    fill(cells, firing, FIRING);
    return toned(cells);
  }

  /** Highlights each run of firing cells. */
  private static Text toned(char[] cells) {
    Text text = Text.EMPTY;
    int start = 0;
    for (int end = 1; end <= cells.length; end++) {
      if (end == cells.length || cells[end] != cells[start]) {
        Tone tone = cells[start] == FIRING ? Tone.BAD : Tone.PLAIN;
        text = text.then(Text.of(tone, new String(cells, start, end - start)));
        start = end;
      }
    }
    return text;
  }

  String marks(TimeRanges times) {
    char[] cells = " ".repeat(width).toCharArray();
    fill(cells, times, 'x');
    return new String(cells);
  }

  private void fill(char[] cells, TimeRanges times, char symbol) {
    for (TimeRange each : times.intersect(range).list()) {
      Arrays.fill(cells, cell(each.fromMillis()), cell(each.toMillis() - 1) + 1, symbol);
    }
  }

  private int cell(long atMillis) {
    return (int) ((atMillis - range.fromMillis()) * width / range.millis());
  }

  /** Ticks at round times, each followed by its label. */
  String axis() {
    long day = Duration.ofDays(1).toMillis();
    long shortest = range.millis() * 10 / width;
    long step =
        Stream.of(
                "1s", "5s", "15s", "30s", "1m", "2m", "5m", "10m", "15m", "30m", "1h", "2h", "3h",
                "6h", "12h")
            .map(Durations::parse)
            .filter(each -> each >= shortest)
            .findFirst()
            .orElse((shortest / day + 1) * day);
    StringBuilder axis = new StringBuilder();
    for (long at = range.fromMillis() + Math.floorMod(-range.fromMillis(), step);
        at < range.toMillis();
        at += step) {
      String pattern = labelPattern(step, at, day);
      String label =
          "|"
              + DateTimeFormatter.ofPattern(pattern, Locale.ROOT)
                  .format(Instant.ofEpochMilli(at).atZone(ZoneOffset.UTC));
      if (cell(at) >= axis.length() && cell(at) + label.length() <= width) {
        axis.append(" ".repeat(cell(at) - axis.length())).append(label);
      }
    }
    return axis.toString();
  }

  private static String labelPattern(long step, long at, long day) {
    if (step < 60_000) {
      return "HH:mm:ss";
    }
    return at % day == 0 ? "MM-dd" : "HH:mm";
  }
}
