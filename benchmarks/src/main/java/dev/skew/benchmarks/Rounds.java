package dev.skew.benchmarks;

import dev.skew.benchmarks.Table.Cell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Repeats a measurement that gives a whole table, and reports the median of each figure. */
final class Rounds {

  private static final Pattern FIGURE = Pattern.compile("\\d+(,\\d{3})*(\\.\\d+)?");

  /** One round. Every round has the same rows and columns. */
  interface Measurement {
    Table measure() throws Exception;
  }

  private Rounds() {}

  /** Publishes nothing if a round fails, or is skipped and therefore empty. */
  static void publish(String name, Measurement measurement) throws Exception {
    int count = Statistics.rounds(3);
    List<Table> rounds = new ArrayList<>();
    while (rounds.size() < count) {
      Table table = measurement.measure();
      if (table.cells().isEmpty()) {
        return;
      }
      rounds.add(table);
      System.err.printf("%s, round %d of %d%n%s", name, rounds.size(), count, table.markdown());
    }
    median(rounds).publish(name, count);
  }

  static Table median(List<Table> rounds) {
    Table table = new Table();
    for (Cell cell : rounds.get(0).cells()) {
      List<String> texts =
          rounds.stream().map(each -> each.text(cell.row(), cell.column())).toList();
      table.putText(cell.row(), cell.column(), "%s", medianText(texts));
    }
    return table;
  }

  /** Texts that differ in more than their figures are all shown, so that no failure is hidden. */
  private static String medianText(List<String> texts) {
    if (texts.stream().map(each -> FIGURE.matcher(each).replaceAll("0")).distinct().count() > 1) {
      return texts.stream().distinct().collect(Collectors.joining(" / "));
    }
    var figures =
        texts.stream()
            .map(each -> FIGURE.matcher(each).results().map(MatchResult::group).iterator())
            .toList();
    return FIGURE
        .matcher(texts.get(0))
        .replaceAll(
            unused ->
                figures.stream()
                    .map(each -> each.next())
                    .sorted(
                        Comparator.comparingDouble(
                            each -> Double.parseDouble(each.replace(",", ""))))
                    .toList()
                    .get(texts.size() / 2));
  }
}
