package dev.skew.observe.table;

/** A schema and its rows. */
public interface Table {

  TableSchema schema();

  /** Returns the number of rows dropped by retention. */
  long dropped();

  /** Writes all retained rows in insertion order. */
  void writeTo(RowSink sink);

  /** Estimated heap of the rows, from counts. */
  default long estimatedBytes() {
    return 0;
  }
}
