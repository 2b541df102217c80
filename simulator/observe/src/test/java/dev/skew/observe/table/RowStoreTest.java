package dev.skew.observe.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RowStoreTest {

  private static final TableSchema SCHEMA =
      TableSchema.of(
          "things",
          "",
          TableSchema.text("name", ""),
          TableSchema.number("count", ""),
          TableSchema.real("share", ""),
          TableSchema.flag("good", ""),
          TableSchema.time("seen", ""));

  @Test
  void rowsRoundTrip() {
    RowStore store = new RowStore(SCHEMA, 10);

    store.text("one").number(-1).real(-0.0).flag(true).time(7).endRow();
    store.text(null).none().none().none().none().endRow();

    assertThat(read(store)).containsExactly("one -1 0.0 true @7", "null - - - -");
    assertThat(store.dropped()).isZero();
  }

  @Test
  void aFullStoreKeepsTheLatestRowsAndCountsDroppedOnes() {
    RowStore store = new RowStore(SCHEMA, 300);

    for (int i = 0; i < 1000; i++) {
      store.text("row").number(i).real(0).flag(false).time(i).endRow();
    }

    assertThat(store.dropped()).isEqualTo(700);
    assertThat(read(store)).hasSize(300).startsWith("row 700 0.0 false @700");
    assertThat(read(store)).endsWith("row 999 0.0 false @999");
  }

  @Test
  void aValueOfTheWrongTypeFailsAnAssertion() {
    RowStore store = new RowStore(SCHEMA, 10);

    assertThatThrownBy(() -> store.number(1)).hasMessage("name is not a NUMBER");
    assertThatThrownBy(() -> store.text("one").endRow()).hasMessage("things: a row of 1 values");
  }

  private static List<String> read(Table table) {
    List<String> rows = new ArrayList<>();
    table.writeTo(new Reader(rows));
    return rows;
  }

  /** Writes each row as a line. */
  private static final class Reader implements RowSink {

    private final List<String> rows;
    private final List<String> row = new ArrayList<>();

    Reader(List<String> rows) {
      this.rows = rows;
    }

    private RowSink add(String value) {
      row.add(value);
      return this;
    }

    @Override
    public RowSink text(@Nullable String value) {
      return add(String.valueOf(value));
    }

    @Override
    public RowSink number(long value) {
      return add(Long.toString(value));
    }

    @Override
    public RowSink real(double value) {
      return add(Double.toString(value));
    }

    @Override
    public RowSink flag(boolean value) {
      return add(Boolean.toString(value));
    }

    @Override
    public RowSink time(long epochNanos) {
      return add("@" + epochNanos);
    }

    @Override
    public RowSink none() {
      return add("-");
    }

    @Override
    public void endRow() {
      rows.add(String.join(" ", row));
      row.clear();
    }
  }
}
