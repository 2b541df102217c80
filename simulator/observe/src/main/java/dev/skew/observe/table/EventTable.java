package dev.skew.observe.table;

import static dev.skew.observe.table.TableSchema.text;
import static dev.skew.observe.table.TableSchema.time;

import dev.skew.observe.log.EventLog;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogRecord;

/** The event log as a table, with one row per line. */
record EventTable(EventLog log) implements Table {

  private static final TableSchema SCHEMA =
      TableSchema.of(
          "events",
          "Log lines from servers, services, clients and operator tools.",
          time("time", "ingestion time"),
          time("timestamp", "timestamp in the log line, from the clock of the node that wrote it"),
          text("node_id", "node that wrote the line; operator for operator tools"),
          text("level", "debug, info, warn or error"),
          text(
              "component", "program or service that wrote the line, such as ntpd, client or audit"),
          text("kind", "event type, such as role-changed"),
          text("message", "log message"),
          text("fields", "structured fields, as JSON"));

  @Override
  public TableSchema schema() {
    return SCHEMA;
  }

  @Override
  public long dropped() {
    return log.dropped().values().stream().mapToLong(Long::longValue).sum();
  }

  @Override
  public void writeTo(RowSink sink) {
    for (LogRecord each : log.records()) {
      LogLine line = each.line();
      sink.time(each.ingestedNanos())
          .time(each.writtenNanos())
          .text(each.node())
          .text(line.level().label())
          .text(line.component())
          .text(line.kind())
          .text(line.message())
          .text(line.fields())
          .endRow();
    }
  }

  @Override
  public long estimatedBytes() {
    return log.estimatedBytes();
  }
}
