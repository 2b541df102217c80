package dev.skew.system.postgres.psql;

import dev.skew.system.postgres.engine.Database;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.StatementTotals;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a server finds the rows of a statement, with the default costs of PostgreSQL's planner. It
 * uses the primary key if the statement names an ID, unless a bad plan forces a sequential scan.
 *
 * @param conditions the value that each column must have
 */
record ScanPlan(Postgres server, long heapBytes, Map<String, String> conditions) {

  /** The planner's estimate of the work before the first row, and for all rows. */
  record Cost(double startup, double total) {}

  static final double CPU_TUPLE_COST = 0.01;

  private static final double CPU_OPERATOR_COST = 0.0025;
  private static final double SEQ_PAGE_COST = 1;
  private static final Cost INDEX_LOOKUP_COST = new Cost(0.42, 8.44);

  /** A scan reads about 100 MB/s, unless a bad plan sets its time. */
  private static final long SCAN_NANOS_PER_BYTE = 10;

  /** The rows from before the run are numbered from 1, and have no values. */
  private static final Pattern OLD_ID = Pattern.compile("old-([1-9]\\d{0,17})");

  boolean usesIndex() {
    return server.statements().scanNanos() == 0 && conditions.containsKey("id");
  }

  /** The conditions that the index resolves. */
  Map<String, String> indexConditions() {
    return usesIndex() ? Map.of("id", Objects.requireNonNull(conditions.get("id"))) : Map.of();
  }

  /** The conditions that are tested on each row that is read. */
  Map<String, String> filter() {
    Map<String, String> filter = new LinkedHashMap<>(conditions);
    filter.keySet().removeAll(indexConditions().keySet());
    return filter;
  }

  Cost cost() {
    if (usesIndex()) {
      return INDEX_LOOKUP_COST;
    }
    long pages = heapBytes / Database.PAGE_BYTES;
    double costPerRow = CPU_TUPLE_COST + CPU_OPERATOR_COST * conditions.size();
    return new Cost(0, pages * SEQ_PAGE_COST + database().liveRows() * costPerRow);
  }

  long durationNanos() {
    if (usesIndex()) {
      return StatementTotals.LOOKUP_NANOS;
    }
    long badPlanNanos = server.statements().scanNanos();
    long scanNanos = badPlanNanos > 0 ? badPlanNanos : heapBytes * SCAN_NANOS_PER_BYTE;
    return Math.max(scanNanos, StatementTotals.LOOKUP_NANOS);
  }

  long firstRowNanos() {
    return conditions.isEmpty() ? StatementTotals.LOOKUP_NANOS : durationNanos();
  }

  long estimatedRows() {
    return conditions.isEmpty() ? database().liveRows() : 1;
  }

  long actualRows() {
    return countRows(conditions);
  }

  long rowsRemovedByFilter() {
    return countRows(indexConditions()) - actualRows();
  }

  StatementTotals.Blocks blocks() {
    return server.statements().blocksOf(usesIndex());
  }

  private long countRows(Map<String, String> wanted) {
    String id = wanted.get("id");
    String value = wanted.get("value");
    Map<String, String> written = database().rows();
    if (id == null) {
      return value == null
          ? database().liveRows()
          : written.values().stream().filter(value::equals).count();
    }
    boolean isFound =
        value == null ? written.containsKey(id) || isOldRow(id) : value.equals(written.get(id));
    return isFound ? 1 : 0;
  }

  private boolean isOldRow(String id) {
    long oldRows = database().liveRows() - database().rows().size();
    Matcher old = OLD_ID.matcher(id);
    return old.matches() && Long.parseLong(old.group(1)) <= oldRows;
  }

  private Database database() {
    return server.data().database();
  }
}
