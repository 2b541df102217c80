package dev.skew.observe.table;

import static dev.skew.kernel.Checks.check;

import dev.skew.observe.table.TableSchema.Column;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A columnar table of the most recent rows. Rows collect in a buffer, which is compressed into an
 * immutable block when it is full. Copies share the blocks.
 */
public final class RowStore implements Table, RowSink {

  static final int MAX_ROWS = 500_000;

  private static final int INITIAL_ROWS = 16;
  private static final int BLOCK_ROWS = 2_048;

  /** Represents NULL; as a double it is negative zero, which is never stored. */
  private static final long NULL_VALUE = Long.MIN_VALUE;

  private final TableSchema schema;
  private final List<Column> columns;
  private final int maxRows;
  private final long[][] values;
  private final List<@Nullable String[]> texts = new ArrayList<>();
  private final ArrayDeque<List<PackedColumn>> blocks = new ArrayDeque<>();
  private long blockBytes;

  /** Rows that the original table had already dropped when it was copied. */
  private long droppedBefore;

  private int capacity;
  private long written;
  private int column;

  public RowStore(TableSchema schema) {
    this(schema, MAX_ROWS);
  }

  RowStore(TableSchema schema, int maxRows) {
    this.schema = schema;
    this.columns = schema.columns();
    this.maxRows = maxRows;
    this.values = new long[columns.size()][0];
    columns.forEach(each -> texts.add(new @Nullable String[0]));
    grow(INITIAL_ROWS);
  }

  /** Returns a snapshot that can be read while the table is written to. */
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
    RowStore copy = new RowStore(schema, maxRows);
    writeBuffer(0, bufferIndex(written), copy);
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
    @Nullable String[] buffer = texts.get(next(TableSchema.Type.TEXT));
    buffer[bufferIndex(written)] = value;
    return this;
  }

  @Override
  public RowSink number(long value) {
    values[next(TableSchema.Type.NUMBER)][bufferIndex(written)] = value;
    return this;
  }

  @Override
  public RowSink real(double value) {
    values[next(TableSchema.Type.REAL)][bufferIndex(written)] =
        Double.doubleToRawLongBits(value + 0.0);
    return this;
  }

  @Override
  public RowSink flag(boolean value) {
    values[next(TableSchema.Type.FLAG)][bufferIndex(written)] = value ? 1 : 0;
    return this;
  }

  @Override
  public RowSink time(long epochNanos) {
    values[next(TableSchema.Type.TIME)][bufferIndex(written)] = epochNanos;
    return this;
  }

  @Override
  public RowSink none() {
    TableSchema.Type type = columns.get(column).type();
    if (type == TableSchema.Type.TEXT) {
      return text(null);
    }
    values[next(type)][bufferIndex(written)] = NULL_VALUE;
    return this;
  }

  private int next(TableSchema.Type type) {
    Column expected = columns.get(column);
    check(expected.type() == type, "%s is not a %s", expected.name(), type);
    return column++;
  }

  @Override
  public void endRow() {
    check(column == columns.size(), "%s: a row of %d values", schema.name(), column);
    column = 0;
    written++;
    if (bufferIndex(written) == 0) {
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
    if ((blocks.size() - 1L) * BLOCK_ROWS >= maxRows) {
      blockBytes -= bytesOf(blocks.removeFirst());
    }
  }

  private static long bytesOf(List<PackedColumn> block) {
    return block.stream().mapToLong(PackedColumn::estimatedBytes).sum();
  }

  /** The position of a row in the buffer. */
  private static int bufferIndex(long row) {
    return (int) (row % BLOCK_ROWS);
  }

  @Override
  public TableSchema schema() {
    return schema;
  }

  @Override
  public long dropped() {
    return droppedBefore + Math.max(0, written - maxRows);
  }

  @Override
  public void writeTo(RowSink sink) {
    int expired = Math.max(0, blocks.size() * BLOCK_ROWS + bufferIndex(written) - maxRows);
    for (List<PackedColumn> block : blocks) {
      unpack(block).writeBuffer(expired, BLOCK_ROWS, sink);
      expired = Math.max(0, expired - BLOCK_ROWS);
    }
    writeBuffer(expired, bufferIndex(written), sink);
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

  private void write(TableSchema.Type type, int columnIndex, int row, RowSink sink) {
    if (type == TableSchema.Type.TEXT) {
      sink.text(texts.get(columnIndex)[row]);
      return;
    }
    long value = values[columnIndex][row];
    if (value == NULL_VALUE) {
      sink.none();
      return;
    }
    switch (type) {
      case NUMBER -> sink.number(value);
      case REAL -> sink.real(Double.longBitsToDouble(value));
      case FLAG -> sink.flag(value != 0);
      case TIME -> sink.time(value);
      case TEXT -> throw new AssertionError("texts are stored separately");
    }
  }

  @Override
  public long estimatedBytes() {
    return blockBytes + 8L * capacity * columns.size();
  }
}
