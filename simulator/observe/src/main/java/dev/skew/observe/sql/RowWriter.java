package dev.skew.observe.sql;

import dev.skew.kernel.SimTime;
import dev.skew.observe.sql.Wire.Cell;
import dev.skew.observe.table.RowSink;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Sends the rows of a table in batches. A broken pipe is an {@link UncheckedIOException}. */
final class RowWriter implements RowSink {

  private static final int BATCH_BYTES = 1 << 15;

  private final DataOutputStream out;
  private ByteBuffer batch = ByteBuffer.allocate(2 * BATCH_BYTES);
  private long rows;

  RowWriter(DataOutputStream out) {
    this.out = out;
  }

  @Override
  public RowSink text(@Nullable String value) {
    if (value == null) {
      return none();
    }
    byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
    begin(Cell.TEXT, Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes);
    return this;
  }

  @Override
  public RowSink number(long value) {
    begin(Cell.NUMBER, Long.BYTES).putLong(value);
    return this;
  }

  @Override
  public RowSink real(double value) {
    begin(Cell.REAL, Double.BYTES).putDouble(value);
    return this;
  }

  @Override
  public RowSink flag(boolean value) {
    begin(value ? Cell.TRUE : Cell.FALSE, 0);
    return this;
  }

  @Override
  public RowSink time(long epochNanos) {
    begin(Cell.TIME, Long.BYTES).putLong(Math.floorDiv(epochNanos, SimTime.MICROSECOND));
    return this;
  }

  @Override
  public RowSink none() {
    begin(Cell.NULL, 0);
    return this;
  }

  @Override
  public void endRow() {
    begin(Cell.END_OF_ROW, 0);
    rows++;
    if (batch.position() >= BATCH_BYTES) {
      send();
    }
  }

  /** Sends the remaining rows, and the empty batch that ends the table. */
  void finish() {
    if (batch.position() > 0) {
      send();
    }
    send();
  }

  long rows() {
    return rows;
  }

  private ByteBuffer begin(Cell cell, int bytes) {
    if (batch.remaining() <= bytes) {
      batch = ByteBuffer.allocate(2 * (batch.capacity() + bytes)).put(batch.flip());
    }
    return batch.put(Wire.tag(cell));
  }

  @SuppressWarnings("ByteBufferBackingArray") // It comes from allocate().
  private void send() {
    try {
      out.writeInt(batch.position());
      out.write(batch.array(), 0, batch.position());
      batch.clear();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
