package dev.skew.observe.table;

/** Rows under a schema, wherever they are kept. */
public interface Table {

  TableSchema schema();

  /** How many rows had to make room for later ones. */
  long dropped();

  /** Says every row that is there, in the order in which they came. */
  void writeTo(RowSink sink);

  /** Estimated heap of the rows, from counts. */
  default long estimatedBytes() {
    return 0;
  }
}
