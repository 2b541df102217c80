package dev.skew.observe.dashboard;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Renders a dashboard for a terminal, showing severity in words as well as color. */
public final class DashboardText {

  private static final int BAR_LENGTH = 30;
  private static final String NO_VALUE = "-";

  private final Styler styler;

  private DashboardText(Styler styler) {
    this.styler = styler;
  }

  /** Applies terminal styles to text. The defaults leave it plain. */
  public interface Styler {
    Styler NONE = new Styler() {};

    default String title(String text) {
      return text;
    }

    default String remark(String text) {
      return text;
    }

    default String severity(Severity severity, String text) {
      return text;
    }
  }

  /**
   * Renders all panels.
   *
   * @param when the dashboard's time, already formatted
   */
  public static String of(DashboardView view, String when, Styler styler) {
    return new DashboardText(styler).text(view, when);
  }

  /**
   * The rows that exceed a threshold, for the end of the output. The worst come last, where a short
   * terminal still shows them. Empty if there are none.
   */
  public static String findings(DashboardView view) {
    List<Finding> findings =
        view.panels().stream()
            .flatMap(panel -> panel.rows().stream().map(row -> new Finding(panel, row)))
            .filter(each -> isUnhealthy(each.row().severity()))
            .sorted(Comparator.comparing(each -> each.row().severity()))
            .toList();
    if (findings.isEmpty()) {
      return "";
    }
    List<List<String>> table = findings.stream().map(Finding::cells).toList();
    int[] widths = widths(table);
    StringBuilder text = new StringBuilder("\nNeeds attention (worst last)\n");
    table.forEach(cells -> text.append("  ").append(aligned(cells, widths)).append('\n'));
    return text.toString();
  }

  private static boolean isUnhealthy(Severity severity) {
    return severity.compareTo(Severity.OK) > 0;
  }

  private record Finding(Panel panel, Row row) {

    /** The row's name, its worst figure and its severity. */
    List<String> cells() {
      int worst = row.figures().stream().map(Figure::severity).toList().lastIndexOf(row.severity());
      return List.of(
          panel.title() + ": " + row.label(),
          panel.columns().isEmpty() ? "" : panel.columns().get(worst),
          text(row.figures().get(worst)),
          row.severity().name().toLowerCase(Locale.ROOT));
    }
  }

  private String text(DashboardView view, String when) {
    StringBuilder text = new StringBuilder(styler.title(view.title()) + ", " + when + "\n");
    if (view.panels().isEmpty()) {
      text.append("\nThe scenario has none of the systems that this dashboard covers.\n");
    }
    for (Panel panel : view.panels()) {
      String target = panel.target().isEmpty() ? "" : "  (" + panel.target() + ")";
      text.append('\n')
          .append(styler.title(panel.title()))
          .append(styler.remark(target))
          .append('\n');
      if (panel.rows().isEmpty()) {
        text.append("  no data\n");
      } else {
        lines(panel).forEach(line -> text.append("  ").append(line).append('\n'));
      }
    }
    return text.toString();
  }

  private List<String> lines(Panel panel) {
    List<List<String>> table = new ArrayList<>();
    if (!panel.columns().isEmpty()) {
      List<String> heading = new ArrayList<>(List.of(""));
      heading.addAll(panel.columns());
      table.add(heading);
    }
    for (Row row : panel.rows()) {
      List<String> cells = new ArrayList<>(List.of(row.label()));
      row.figures().forEach(figure -> cells.add(text(figure)));
      table.add(cells);
    }
    int[] widths = widths(table);
    List<String> lines = new ArrayList<>();
    int headings = table.size() - panel.rows().size();
    for (int i = 0; i < table.size(); i++) {
      String line = aligned(table.get(i), widths);
      lines.add(i < headings ? line : line + remarks(panel, panel.rows().get(i - headings)));
    }
    return lines;
  }

  private static int[] widths(List<List<String>> table) {
    int[] widths = new int[table.get(table.size() - 1).size()];
    for (List<String> cells : table) {
      for (int i = 0; i < cells.size(); i++) {
        widths[i] = Math.max(widths[i], cells.get(i).length());
      }
    }
    return widths;
  }

  private static String aligned(List<String> cells, int[] widths) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < cells.size(); i++) {
      String padding = " ".repeat(widths[i] - cells.get(i).length());
      line.append(i == 0 ? cells.get(i) + padding : "  " + padding + cells.get(i));
    }
    return line.toString();
  }

  private String remarks(Panel panel, Row row) {
    StringBuilder remarks = new StringBuilder();
    if (panel.form() == Panel.Form.BARS && row.figures().get(0).isKnown()) {
      int length = (int) Math.round(BAR_LENGTH * Math.min(1, row.figures().get(0).value()));
      remarks.append("  ").append("#".repeat(length));
    }
    if (row.severity() != Severity.NONE) {
      String word = row.severity().name().toLowerCase(Locale.ROOT);
      remarks.append("  ").append(styler.severity(row.severity(), word));
    }
    if (!row.note().isEmpty()) {
      remarks.append("  ").append(row.note());
    }
    return remarks.toString();
  }

  /** Formats a figure with its unit, at a precision that is easy to compare. */
  private static String text(Figure figure) {
    double value = figure.value();
    if (!figure.isKnown()) {
      return NO_VALUE;
    }
    return switch (figure.unit()) {
      // Increases are extrapolated, so round up. Adding zero turns -0.0 into 0.0.
      case COUNT -> format("%,.0f", Math.ceil(value - 1e-6) + 0.0);
      case SHARE ->
          format(
              value < 0.1 || (value > 0.995 && value < 0.99995) ? "%.2f %%" : "%.1f %%",
              100 * value);
      case SECONDS -> seconds(value);
      case OFFSET_SECONDS -> (value < -5e-5 ? "" : "+") + seconds(value);
      case PER_SECOND -> format("%,.1f/s", value);
      case FACTOR -> format("%.1fx", value);
      case RATE -> format("%+,.1f ppm", 1e6 * value);
    };
  }

  private static String seconds(double value) {
    double hours = value / 3_600;
    if (Math.abs(hours) >= 2) {
      return Math.abs(hours) < 48 ? format("%.1f h", hours) : format("%,.1f d", hours / 24);
    }
    return Math.abs(value) < 1
        ? format("%.1f ms", Math.rint(1e4 * value) / 10 + 0.0)
        : format("%,.1f s", value);
  }

  private static String format(String format, double value) {
    return String.format(Locale.ROOT, format, value);
  }
}
