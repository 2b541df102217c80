package dev.skew.observe.table;

import static dev.skew.kernel.Checks.check;

import dev.skew.observe.table.TableSchema.Column;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A table of the latest rows, column by column. Rows collect in a buffer, which is compressed into
 * an immutable block when it is full. Copies share the blocks.
 */
public final class RowStore implements Table, RowSink {

  static final int ROWS_MAX = 500_000;

  private static final int ROWS_MIN = 16;
  private static final int BLOCK_ROWS = 2_048;

  /** Stands for no value; as a real number it is the zero that is negative, which is never kept. */
  private static final long NONE = Long.MIN_VALUE;

  private final TableSchema schema;
  private final List<Column> columns;
  private final int rowsMax;
  private final long[][] values;
  private final List<@Nullable String[]> texts = new ArrayList<>();
  private final ArrayDeque<List<PackedColumn>> blocks = new ArrayDeque<>();
  private long blockBytes;

  /** Rows that the table which this is a copy of had dropped already. */
  private long droppedBefore;

  private int capacity;
  private long written;
  private int column;

  public RowStore(TableSchema schema) {
    this(schema, ROWS_MAX);
  }

  RowStore(TableSchema schema, int rowsMax) {
    this.schema = schema;
    this.columns = schema.columns();
    this.rowsMax = rowsMax;
    this.values = new long[columns.size()][0];
    columns.forEach(each -> texts.add(new @Nullable String[0]));
    grow(ROWS_MIN);
  }

  /** What a table holds now, for whoever asks it while the other is written to. */
  static Table copyOf(Table table) {
    if (table instanceof RowStore store) {
      return store.copy();
    }
    RowStore copy = new RowStore(table.schema());
    table.writeTo(copy);
    copy.droppedBefore = table.dropped();
    return copy;
  }

  private RowStore copy() {
    RowStore copy = new RowStore(schema, rowsMax);
    writeBuffer(0, place(written), copy);
    copy.blocks.addAll(blocks);
    copy.blockBytes = blockBytes;
    copy.written = written;
    copy.droppedBefore = droppedBefore;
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
    if (place(written) == 0) {
      seal();
    } else if (written == capacity) {
      grow(capacity * 2);
    }
  }

  private void seal() {
    List<PackedColumn> block = new ArrayList<>(columns.size());
    for (int i = 0; i < columns.size(); i++) {
      block.add(
          columns.get(i).type() == TableSchema.Type.TEXT
              ? PackedColumn.ofTexts(texts.get(i), BLOCK_ROWS)
              : PackedColumn.ofNumbers(values[i], BLOCK_ROWS));
    }
    blocks.addLast(block);
    blockBytes += bytesOf(block);
    if ((blocks.size() - 1L) * BLOCK_ROWS >= rowsMax) {
      blockBytes -= bytesOf(blocks.removeFirst());
    }
  }

  private static long bytesOf(List<PackedColumn> block) {
    return block.stream().mapToLong(PackedColumn::estimatedBytes).sum();
  }

  /** The position of a row in the buffer. */
  private static int place(long row) {
    return (int) (row % BLOCK_ROWS);
  }

  @Override
  public TableSchema schema() {
    return schema;
  }

  @Override
  public long dropped() {
    return droppedBefore + Math.max(0, written - rowsMax);
  }

  @Override
  public void writeTo(RowSink sink) {
    int expired = Math.max(0, blocks.size() * BLOCK_ROWS + place(written) - rowsMax);
    for (List<PackedColumn> block : blocks) {
      unpack(block).writeBuffer(expired, BLOCK_ROWS, sink);
      expired = Math.max(0, expired - BLOCK_ROWS);
    }
    writeBuffer(expired, place(written), sink);
  }

  /** A store whose buffer holds the rows of a block. */
  private RowStore unpack(List<PackedColumn> block) {
    RowStore rows = new RowStore(schema);
    for (int i = 0; i < columns.size(); i++) {
      if (columns.get(i).type() == TableSchema.Type.TEXT) {
        rows.texts.set(i, block.get(i).texts());
      } else {
        rows.values[i] = block.get(i).numbers();
      }
    }
    return rows;
  }

  private void writeBuffer(int from, int to, RowSink sink) {
    for (int row = from; row < to; row++) {
      for (int i = 0; i < columns.size(); i++) {
        write(columns.get(i).type(), i, row, sink);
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
    return blockBytes + 8L * capacity * columns.size();
  }
}
