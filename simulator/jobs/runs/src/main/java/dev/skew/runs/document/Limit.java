package dev.skew.runs.document;

import dev.skew.rehearse.meter.Sentences;
import java.util.Collection;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** How much of a long list a report shows. */
public record Limit(int max) {

  /** No limit if the reader has asked for everything. */
  public Limit unless(boolean showsAll) {
    return showsAll ? new Limit(Integer.MAX_VALUE) : this;
  }

  public <T> List<T> shown(Collection<T> all) {
    return all.stream().limit(max).toList();
  }

  public int hidden(Collection<?> all) {
    return Math.max(0, all.size() - max);
  }

  /** The first entries and, if there are others, an entry made from their number. */
  public <T> List<T> shown(Collection<T> all, IntFunction<T> remainder) {
    return hidden(all) == 0
        ? shown(all)
        : Stream.concat(shown(all).stream(), Stream.of(remainder.apply(hidden(all)))).toList();
  }

  /** A sentence on the number of hidden entries; empty if there are none. */
  public Paragraph remainder(Collection<?> all, IntFunction<String> sentence) {
    return Paragraph.onlyIf(hidden(all) > 0, sentence.apply(hidden(all)));
  }

  /** The first rows of a table, and a sentence on the others. */
  public List<Block> table(
      List<String> columns, List<Table.Row> rows, IntFunction<String> sentence) {
    return List.of(new Table(columns, shown(rows)), remainder(rows, sentence));
  }

  public List<Block> table(List<String> columns, List<Table.Row> rows) {
    return table(columns, rows, hidden -> "And " + Sentences.count(hidden, "more row") + ".");
  }
}
