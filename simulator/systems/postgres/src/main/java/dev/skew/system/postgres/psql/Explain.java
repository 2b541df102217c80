package dev.skew.system.postgres.psql;

import dev.skew.rehearse.shell.Turn;
import dev.skew.system.postgres.engine.Database;
import dev.skew.system.postgres.engine.Postgres;
import dev.skew.system.postgres.engine.StatementTotals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;

/** EXPLAIN of the application's statements. */
final class Explain {

  private enum Option {
    ANALYZE,
    BUFFERS,
    COSTS
  }

  private static final String CHILD_ARROW = "  ->  ";

  private final Session session;
  private final Statement sql;
  private final Set<Option> options = EnumSet.of(Option.COSTS);

  Explain(Session session, Statement sql) {
    this.session = session;
    this.sql = sql;
  }

  Turn run(Function<Result, Turn> output) {
    readOptions();
    OrdersStatement statement =
        OrdersStatement.parse(sql.rest()).orElseThrow(Explain::notSimulated);
    if (statement.verb() != OrdersStatement.Verb.SELECT && options.contains(Option.ANALYZE)) {
      throw new SqlError("EXPLAIN ANALYZE of a write is not simulated")
          .hint("It would change rows. Omit ANALYZE, or explain a SELECT with the same condition.");
    }
    if (!session.connection().hasOrders()) {
      throw new SqlError("relation \"orders\" does not exist").at(sql.offsetOf(Database.TABLE));
    }
    return session.awaitTable(
        () ->
            options.contains(Option.ANALYZE)
                ? analyze(statement, output)
                : output.apply(result(plan(statement))));
  }

  private static SqlError notSimulated() {
    return new SqlError("EXPLAIN of this statement is not simulated")
        .hint("Use a statement of the application, such as SELECT * FROM orders WHERE id = 'a'.");
  }

  private void readOptions() {
    if (sql.accept("analyze")) {
      options.add(Option.ANALYZE);
    }
    if (sql.accept("(")) {
      do {
        readOption();
      } while (sql.accept(","));
      sql.expect(")");
    }
  }

  /** An option without a value is on. */
  private void readOption() {
    String name = sql.name();
    Option option =
        switch (name) {
          case "analyze" -> Option.ANALYZE;
          case "buffers" -> Option.BUFFERS;
          case "costs" -> Option.COSTS;
          default -> throw SqlError.notSimulated("the EXPLAIN option \"" + name + "\"");
        };
    if (sql.accept("on", "true") || !sql.accept("off", "false")) {
      options.add(option);
    } else {
      options.remove(option);
    }
  }

  private List<String> plan(OrdersStatement statement) {
    return switch (statement.verb()) {
      case SELECT -> scanLines(scanOf(statement), statement, "");
      case INSERT -> insertLines(statement);
      case UPDATE -> writeLines("Update", statement);
      case DELETE -> writeLines("Delete", statement);
    };
  }

  /** Adds what running the statement shows. A sequential scan also takes its time. */
  private Turn analyze(OrdersStatement statement, Function<Result, Turn> output) {
    ScanPlan scan = scanOf(statement);
    List<String> lines = scanLines(scan, statement, "");
    if (scan.rowsRemovedByFilter() > 0) {
      lines.add("  Rows Removed by Filter: " + scan.rowsRemovedByFilter());
    }
    if (options.contains(Option.BUFFERS)) {
      StatementTotals.Blocks blocks = scan.blocks();
      String read = blocks.read() > 0 ? " read=" + blocks.read() : "";
      lines.add("  Buffers: shared hit=" + blocks.hit() + read);
    }
    long nanos = scan.durationNanos();
    lines.add("Planning Time: " + millis(StatementTotals.LOOKUP_NANOS) + " ms");
    lines.add("Execution Time: " + millis(nanos) + " ms");
    return nanos > StatementTotals.LOOKUP_NANOS
        ? session.sleep(Duration.ofNanos(nanos), () -> output.apply(result(lines)))
        : output.apply(result(lines));
  }

  private ScanPlan scanOf(OrdersStatement statement) {
    Postgres server = session.connection().server();
    return new ScanPlan(
        server, new Snapshot(session, sql, server).heapBytes(), statement.conditions());
  }

  private List<String> insertLines(OrdersStatement statement) {
    ScanPlan.Cost oneRow = new ScanPlan.Cost(0, ScanPlan.CPU_TUPLE_COST);
    return List.of(
        "Insert on orders" + estimate(oneRow, 0, 0),
        "  Conflict Resolution: UPDATE",
        "  Conflict Arbiter Indexes: orders_pkey",
        CHILD_ARROW + "Result" + estimate(oneRow, 1, statement.rowBytes()));
  }

  private List<String> writeLines(String title, OrdersStatement statement) {
    ScanPlan scan = scanOf(statement);
    List<String> lines = new ArrayList<>();
    lines.add(title + " on orders" + estimate(scan.cost(), 0, 0));
    lines.addAll(scanLines(scan, statement, CHILD_ARROW));
    return lines;
  }

  private List<String> scanLines(ScanPlan scan, OrdersStatement statement, String prefix) {
    String title =
        scan.usesIndex() ? "Index Scan using orders_pkey on orders" : "Seq Scan on orders";
    String estimate = estimate(scan.cost(), scan.estimatedRows(), statement.rowBytes());
    String indent = " ".repeat(prefix.length() + 2);
    List<String> lines = new ArrayList<>();
    lines.add(prefix + title + estimate + actual(scan));
    if (scan.usesIndex()) {
      lines.add(indent + "Index Cond: " + condition(scan.indexConditions()));
    }
    if (!scan.filter().isEmpty()) {
      lines.add(indent + "Filter: " + condition(scan.filter()));
    }
    return lines;
  }

  private static String condition(Map<String, String> wanted) {
    StringJoiner text = new StringJoiner(" AND ");
    wanted.forEach((name, value) -> text.add("(" + name + " = " + Row.literal(value) + "::text)"));
    return wanted.size() > 1 ? "(" + text + ")" : text.toString();
  }

  private String estimate(ScanPlan.Cost cost, long rows, int rowBytes) {
    if (!options.contains(Option.COSTS)) {
      return "";
    }
    return String.format(
        Locale.ROOT,
        "  (cost=%.2f..%.2f rows=%d width=%d)",
        cost.startup(),
        cost.total(),
        rows,
        rowBytes);
  }

  private String actual(ScanPlan scan) {
    if (!options.contains(Option.ANALYZE)) {
      return "";
    }
    return " (actual time=%s..%s rows=%d loops=1)"
        .formatted(millis(scan.firstRowNanos()), millis(scan.durationNanos()), scan.actualRows());
  }

  private static String millis(long nanos) {
    return String.format(Locale.ROOT, "%.3f", nanos / 1e6);
  }

  private static Result result(List<String> lines) {
    return Result.of(List.of("QUERY PLAN"), lines.stream().map(List::of).toList());
  }
}
