package dev.skew.benchmarks;

import dev.skew.benchmarks.Table.Cell;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Plots a table as SVG: one line per row, a larger dot for each further column, and color for
 * Skew's results. It has its own background, so that it suits any page theme.
 */
final class DotPlot {

  private static final int WIDTH = 800;
  private static final int HEADING = 52;
  private static final int ROW_HEIGHT = 27;
  private static final int BOTTOM = 56;
  private static final int MARGIN = 16;
  private static final int RIGHT = 96;
  private static final double LETTER_WIDTH = 7.4;

  private static final String STYLE =
      """
      <style>
        text { font: 13px system-ui, Helvetica, Arial, sans-serif; fill: #1f2328 }
        .title { font-size: 15px; font-weight: 600 }
        .quiet { font-size: 12px; fill: #59636e }
        .quiet { stroke: #ffffff; stroke-width: 4; paint-order: stroke }
        .middle { text-anchor: middle }
        .end { text-anchor: end }
        .ground { fill: #ffffff; stroke: #d1d9e0 }
        .grid { stroke: #e3e7eb }
        .span { stroke: #b6bfc8; stroke-width: 2 }
        circle { fill: #818b98; stroke: #ffffff; stroke-width: 1.5 }
        circle.ours { fill: #0969da }
        text.ours { font-weight: 600 }
        @media (prefers-color-scheme: dark) {
          text { fill: #f0f6fc }
          .quiet { fill: #9198a1; stroke: #0d1117 }
          .ground { fill: #0d1117; stroke: #3d444d }
          .grid { stroke: #262c34 }
          .span { stroke: #4a525c }
          circle { fill: #818b98; stroke: #0d1117 }
          circle.ours { fill: #58a6ff }
        }
      </style>
      """;

  private final List<Cell> cells;
  private final List<String> rows;
  private final List<String> columns;
  private final Predicate<String> isHighlighted;
  private final Scale scale;
  private final double labels;
  private final double left;
  private final int top;
  private final int bottom;
  private final StringBuilder svg = new StringBuilder();

  /**
   * @param isHighlighted whether to highlight the row or column of that name
   */
  private DotPlot(
      List<Cell> cells, Function<List<Double>, Scale> scale, Predicate<String> isHighlighted) {
    this.cells = cells;
    this.isHighlighted = isHighlighted;
    this.scale = scale.apply(cells.stream().map(DotPlot::value).toList());
    rows = cells.stream().map(Cell::row).distinct().toList();
    columns = cells.stream().map(Cell::column).distinct().toList();
    labels = MARGIN + LETTER_WIDTH * rows.stream().mapToInt(String::length).max().orElse(0);
    // With several dots per row, reserves space for a legend above and a value on the left.
    left = labels + (columns.size() > 1 ? 50 : MARGIN);
    top = HEADING + (columns.size() > 1 ? 26 : 0);
    bottom = top + ROW_HEIGHT * rows.size();
  }

  /**
   * Draws the cells that have a value.
   *
   * @param axis the axis label, with its unit
   * @param isHighlighted whether to highlight the row or column of that name
   */
  static String draw(
      Table table,
      String title,
      String axis,
      Function<List<Double>, Scale> scale,
      Predicate<String> isHighlighted) {
    List<Cell> cells = table.cells().stream().filter(cell -> cell.value() != null).toList();
    return new DotPlot(cells, scale, isHighlighted).draw(title, axis);
  }

  private String draw(String title, String axis) {
    int height = bottom + BOTTOM;
    add(
        "<svg xmlns='http://www.w3.org/2000/svg' width='%1$d' height='%2$d'"
            + " viewBox='0 0 %1$d %2$d' role='img'>",
        WIDTH, height);
    add("<title>%s</title>", escaped(title));
    svg.append(STYLE);
    add(
        "<rect class='ground' x='0.5' y='0.5' width='%d' height='%d' rx='6'/>",
        WIDTH - 1, height - 1);
    text(MARGIN, 28, "title", title);
    if (columns.size() > 1) {
      legend();
    }
    for (double mark : scale.ticks()) {
      add(
          "<line class='grid' x1='%1$.1f' x2='%1$.1f' y1='%2$d' y2='%3$d'/>",
          x(mark), top - 6, bottom);
      text(x(mark), bottom + 18, "quiet middle", number(mark));
    }
    text((left + WIDTH - RIGHT) / 2, bottom + 40, "quiet middle", axis);
    rows.forEach(this::row);
    return svg.append("</svg>\n").toString();
  }

  private void legend() {
    double x = MARGIN + 8;
    for (String column : columns) {
      dot(x, 50, column, isHighlighted.test(column));
      text(x + 12, 54, "quiet", column);
      x += 34 + LETTER_WIDTH * column.length();
    }
  }

  private void row(String row) {
    double y = top + ROW_HEIGHT * (rows.indexOf(row) + 0.5);
    List<Cell> dots =
        cells.stream()
            .filter(cell -> cell.row().equals(row))
            .sorted(Comparator.comparing(DotPlot::value))
            .toList();
    Cell first = dots.get(0);
    Cell last = dots.get(dots.size() - 1);
    text(labels, y + 4, isHighlighted.test(row) ? "end ours" : "end", row.replace("`", ""));
    add(
        "<line class='span' x1='%.1f' x2='%.1f' y1='%3$.1f' y2='%3$.1f'/>",
        dots.size() > 1 ? x(value(first)) : left, x(value(last)), y);
    // Draws the smaller dots last, so that none is hidden.
    dots.stream()
        .sorted(Comparator.comparing((Cell cell) -> columns.indexOf(cell.column())).reversed())
        .forEach(
            cell ->
                dot(
                    x(value(cell)),
                    y,
                    cell.column(),
                    isHighlighted.test(row) || isHighlighted.test(cell.column())));
    text(x(value(last)) + 13, y + 4, "quiet", last.text());
    if (dots.size() > 1) {
      text(x(value(first)) - 13, y + 4, "quiet end", first.text());
    }
  }

  private void dot(double x, double y, String column, boolean isHighlighted) {
    add(
        "<circle%s cx='%.1f' cy='%.1f' r='%.1f'/>",
        isHighlighted ? " class='ours'" : "", x, y, 5 + 1.5 * columns.indexOf(column));
  }

  private void text(double x, double y, String style, String text) {
    add("<text class='%s' x='%.1f' y='%.1f'>%s</text>", style, x, y, escaped(text));
  }

  private void add(String format, Object... values) {
    svg.append(String.format(Locale.ROOT, format, values)).append('\n');
  }

  private double x(double value) {
    return left + scale.position(value) * (WIDTH - RIGHT - left);
  }

  private static double value(Cell cell) {
    return Objects.requireNonNull(cell.value());
  }

  private static String number(double value) {
    return value < 1e6
        ? new DecimalFormat("#,##0.##", DecimalFormatSymbols.getInstance(Locale.ROOT)).format(value)
        : String.format(Locale.ROOT, "%,.0f million", value / 1e6);
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }
}
