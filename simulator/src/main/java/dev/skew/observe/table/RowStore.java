package dev.skew.observe.table;

import static dev.skew.kernel.Checks.check;

import dev.skew.observe.table.TableSchema.Column;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table of the latest rows, column by column: eight bytes for a value, and a reference for a
 * text. It grows as it is filled, up to its limit; then each row takes the place of the oldest.
 */
final class RowStore implements Table, RowSink {

  /** Of ten columns these are 40 MB. */
  static final int ROWS_MAX = 500_000;

  private static final int ROWS_MIN = 256;

  /** Stands for no value; as a real number it is the zero that is negative, which is never kept. */
  private static final long NONE = Long.MIN_VALUE;

  private final TableSchema schema;
  private final List<Column> columns;
  private final int rowsMax;
  private final long[][] values;
  private final List<@Nullable String[]> texts = new ArrayList<>();
  private int capacity;
  private long written;
  private int column;

  RowStore(TableSchema schema) {
    this(schema, ROWS_MAX);
  }

  RowStore(TableSchema schema, int rowsMax) {
    this.schema = schema;
    this.columns = schema.columns();
    this.rowsMax = rowsMax;
    this.values = new long[columns.size()][0];
    columns.forEach(each -> texts.add(new @Nullable String[0]));
    grow(Math.min(ROWS_MIN, rowsMax));
  }

  /** What a table holds now, for whoever asks it while the other is written to. */
  static Table copyOf(Table table) {
    RowStore copy = new RowStore(table.schema());
    table.writeTo(copy);
    return copy;
  }

  private void grow(int rows) {
    capacity = rows;
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).type() == TableSchema.Type.TEXT) {
        texts.set(i, Arrays.copyOf(texts.get(i), rows));
      } else {
        values[i] = Arrays.copyOf(values[i], rows);
      }
    }
  }

  @Override
  public RowSink text(@Nullable String value) {
    @Nullable String[] present = texts.get(next(TableSchema.Type.TEXT));
    present[place(written)] = value;
    return this;
  }

  @Override
  public RowSink number(long value) {
    values[next(TableSchema.Type.NUMBER)][place(written)] = value;
    return this;
  }

  @Override
  public RowSink real(double value) {
    values[next(TableSchema.Type.REAL)][place(written)] = Double.doubleToRawLongBits(value + 0.0);
    return this;
  }

  @Override
  public RowSink flag(boolean value) {
    values[next(TableSchema.Type.FLAG)][place(written)] = value ? 1 : 0;
    return this;
  }

  @Override
  public RowSink time(long epochNanos) {
    values[next(TableSchema.Type.TIME)][place(written)] = epochNanos;
    return this;
  }

  @Override
  public RowSink none() {
    TableSchema.Type type = columns.get(column).type();
    if (type == TableSchema.Type.TEXT) {
      return text(null);
    }
    values[next(type)][place(written)] = NONE;
    return this;
  }

  private int next(TableSchema.Type type) {
    Column expected = columns.get(column);
    check(expected.type() == type, "%s is no %s", expected.name(), type);
    return column++;
  }

  @Override
  public void endRow() {
    check(column == columns.size(), "%s: a row of %d values", schema.name(), column);
    column = 0;
    written++;
    if (written == capacity && capacity < rowsMax) {
      grow(Math.min(rowsMax, capacity * 2));
    }
  }

  /** Rows only go round once the store has all the room that it may have. */
  private int place(long row) {
    return (int) (row % capacity);
  }

  @Override
  public TableSchema schema() {
    return schema;
  }

  @Override
  public long dropped() {
    return Math.max(0, written - capacity);
  }

  @Override
  public void writeTo(RowSink sink) {
    for (long row = dropped(); row < written; row++) {
      for (int i = 0; i < columns.size(); i++) {
        write(columns.get(i).type(), i, place(row), sink);
      }
      sink.endRow();
    }
  }

  private void write(TableSchema.Type type, int at, int place, RowSink sink) {
    if (type == TableSchema.Type.TEXT) {
      sink.text(texts.get(at)[place]);
      return;
    }
    long value = values[at][place];
    if (value == NONE) {
      sink.none();
      return;
    }
    switch (type) {
      case NUMBER -> sink.number(value);
      case REAL -> sink.real(Double.longBitsToDouble(value));
      case FLAG -> sink.flag(value != 0);
      case TIME -> sink.time(value);
      case TEXT -> throw new AssertionError("texts are kept apart");
    }
  }

  @Override
  public long estimatedBytes() {
    return 8L * capacity * columns.size();
  }
}
