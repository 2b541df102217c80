package dev.skew.observe.sql;

import dev.skew.kernel.SimTime;
import dev.skew.observe.table.RowSink;
import java.sql.SQLException;
import org.duckdb.DuckDBAppender;
import org.jspecify.annotations.Nullable;

/** Puts rows into a table of DuckDB. */
final class AppenderSink implements RowSink {

  /** What goes wrong here is no fault of a question. */
  @FunctionalInterface
  private interface Step {
    void run() throws SQLException;
  }

  private final DuckDBAppender appender;
  private boolean isRowBegun;

  AppenderSink(DuckDBAppender appender) {
    this.appender = appender;
  }

  @Override
  public RowSink text(@Nullable String value) {
    return add(() -> appender.append(value));
  }

  @Override
  public RowSink number(long value) {
    return add(() -> appender.append(value));
  }

  @Override
  public RowSink real(double value) {
    return add(() -> appender.append(value));
  }

  @Override
  public RowSink flag(boolean value) {
    return add(() -> appender.append(value));
  }

  @Override
  public RowSink time(long epochNanos) {
    return add(() -> appender.appendEpochMicros(Math.floorDiv(epochNanos, SimTime.MICROSECOND)));
  }

  @Override
  public RowSink none() {
    return add(appender::appendNull);
  }

  @Override
  public void endRow() {
    perform(appender::endRow);
    isRowBegun = false;
  }

  private RowSink add(Step value) {
    if (!isRowBegun) {
      isRowBegun = true;
      perform(appender::beginRow);
    }
    perform(value);
    return this;
  }

  private static void perform(Step step) {
    try {
      step.run();
    } catch (SQLException e) {
      throw new IllegalStateException("cannot load table: " + e.getMessage(), e);
    }
  }
}
