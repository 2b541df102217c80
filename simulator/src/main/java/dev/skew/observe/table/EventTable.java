package dev.skew.observe.table;

import static dev.skew.observe.table.TableSchema.text;
import static dev.skew.observe.table.TableSchema.time;

import dev.skew.observe.log.EventLog;
import dev.skew.observe.log.LogLine;
import dev.skew.observe.log.LogRecord;

/** The event log, line by line. */
record EventTable(EventLog log) implements Table {

  private static final TableSchema SCHEMA =
      TableSchema.of(
          "events",
          "What servers, services, clients and operators' tools wrote to their logs.",
          time("time", "when the log pipeline took the line in"),
          time("timestamp", "the line's own, by the clock of the node that wrote it"),
          text("node_id", "who wrote it; operator for operators' tools"),
          text("level", "debug, info, warn or error"),
          text(
              "component",
              "the program: etcd, store, mysqld, client, audit, ntpd, systemd-resolved, or a"
                  + " service's name"),
          text("kind", "what happened, as role-changed"),
          text("message", "the line"),
          text("fields", "its structured fields, as JSON"));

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
