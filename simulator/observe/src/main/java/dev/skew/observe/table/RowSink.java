package dev.skew.observe.table;

import org.jspecify.annotations.Nullable;

/** Receives rows value by value, in column order. {@link #endRow} completes each row. */
public interface RowSink {

  /** Writes a text, or NULL. */
  RowSink text(@Nullable String value);

  RowSink number(long value);

  RowSink real(double value);

  RowSink flag(boolean value);

  /**
   * Writes a timestamp.
   *
   * @param epochNanos the time since the Unix epoch
   */
  RowSink time(long epochNanos);

  /** Writes NULL to a column of any type. */
  RowSink none();

  void endRow();
}
