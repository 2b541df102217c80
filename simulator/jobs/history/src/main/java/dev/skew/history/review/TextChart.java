package dev.skew.history.review;

import dev.skew.history.episode.Question;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeText;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Draws the example of a question. A column spans all of its values, so no spike is lost. */
public final class TextChart {

  private static final int ROWS = 7;
  private static final int COLUMNS = 60;
  private static final int LABEL_DIGITS = 4;

  private final Question.Example example;
  private final DoubleSummaryStatistics scale;

  private TextChart(Question.Example example) {
    this.example = example;
    this.scale = valuesBetween(0, example.values().size());
    if (example.threshold() != null) {
      scale.accept(example.threshold());
    }
  }

  /** No lines if there is no value. */
  public static List<String> lines(Question.Example example) {
    return example.values().stream().allMatch(Objects::isNull)
        ? List.of()
        : new TextChart(example).draw();
  }

  private List<String> draw() {
    int width = IntStream.range(0, ROWS).map(row -> label(row).length()).max().orElseThrow();
    List<String> lines = new ArrayList<>();
    for (int row = ROWS - 1; row >= 0; row--) {
      String label = label(row);
      lines.add((" ".repeat(width - label.length()) + label + " |" + cells(row)).stripTrailing());
    }
    String margin = " ".repeat(width + 1);
    lines.add(margin + "+" + timeAxis());
    boolean hasIncidents = !example.incidents().isEmpty();
    if (hasIncidents) {
      lines.add((margin + " " + incidentMarks()).stripTrailing());
    }
    lines.add(
        "%s %s to %s UTC   ^ firing%s%s"
            .formatted(
                margin,
                TimeText.minute(example.fromMillis()),
                TimeText.minute(millisAt(example.values().size() - 1)),
                example.threshold() == null ? "" : "   . threshold",
                hasIncidents ? "   = incident" : ""));
    return lines;
  }

  private String label(int row) {
    Double threshold = example.threshold();
    if (threshold != null && row == rowOf(threshold)) {
      return example.unit().text(threshold, LABEL_DIGITS);
    }
    if (row == rowOf(scale.getMax())) {
      return example.unit().text(scale.getMax(), LABEL_DIGITS);
    }
    return row == 0 ? example.unit().text(scale.getMin(), LABEL_DIGITS) : "";
  }

  private String cells(int row) {
    Double threshold = example.threshold();
    String background = threshold != null && row == rowOf(threshold) ? "." : " ";
    return IntStream.range(0, COLUMNS)
        .mapToObj(column -> reaches(column, row) ? "*" : background)
        .collect(Collectors.joining());
  }

  private boolean reaches(int column, int row) {
    DoubleSummaryStatistics values = valuesBetween(firstIndex(column), endIndex(column));
    return values.getCount() > 0 && rowOf(values.getMin()) <= row && row <= rowOf(values.getMax());
  }

  private String timeAxis() {
    return IntStream.range(0, COLUMNS)
        .mapToObj(
            column ->
                overlaps(column, example.firingFromMillis(), example.firingToMillis()) ? "^" : "-")
        .collect(Collectors.joining());
  }

  private String incidentMarks() {
    return IntStream.range(0, COLUMNS)
        .mapToObj(column -> isInIncident(column) ? "=" : " ")
        .collect(Collectors.joining());
  }

  private boolean isInIncident(int column) {
    return example.incidents().stream()
        .anyMatch(each -> overlaps(column, each.fromMillis(), each.toMillis()));
  }

  private boolean overlaps(int column, long fromMillis, long toMillis) {
    TimeRange times = new TimeRange(millisAt(firstIndex(column)), millisAt(endIndex(column)));
    return times.includes(fromMillis)
        || times.millisWithin(new TimeRange(fromMillis, toMillis)) > 0;
  }

  private int firstIndex(int column) {
    return column * example.values().size() / COLUMNS;
  }

  /** If there are few values, neighboring columns show the same one. */
  private int endIndex(int column) {
    return Math.max(firstIndex(column + 1), firstIndex(column) + 1);
  }

  private long millisAt(int index) {
    return example.fromMillis() + index * example.stepMillis();
  }

  private DoubleSummaryStatistics valuesBetween(int from, int to) {
    DoubleSummaryStatistics values = new DoubleSummaryStatistics();
    for (Double each : example.values().subList(from, to)) {
      if (each != null) {
        values.accept(each);
      }
    }
    return values;
  }

  private int rowOf(double value) {
    double span = scale.getMax() - scale.getMin();
    return span == 0 ? 0 : (int) Math.round((value - scale.getMin()) / span * (ROWS - 1));
  }
}
