package dev.skew.observe.dashboard;

import java.util.List;

/**
 * A row of a panel: its label, and its figures in column order.
 *
 * @param note an explanation or advice; usually empty
 */
public record Row(String label, List<Figure> figures, String note) {

  public Row {
    figures = List.copyOf(figures);
  }

  Row(String label, Figure figure) {
    this(label, List.of(figure), "");
  }

  public Severity severity() {
    return figures.stream().map(Figure::severity).reduce(Severity.NONE, Severity::worse);
  }
}
