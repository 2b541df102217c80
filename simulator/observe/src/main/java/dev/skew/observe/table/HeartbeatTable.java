package dev.skew.observe.table;

import static dev.skew.observe.table.TableSchema.text;
import static dev.skew.observe.table.TableSchema.time;

import dev.skew.world.version.Version;
import java.util.LinkedHashMap;
import java.util.Map;

/** The period during which each node ran each version, with one row per node and version. */
final class HeartbeatTable implements Table {

  private static final TableSchema SCHEMA =
      TableSchema.of(
          "node_heartbeats",
          "Application versions reported by heartbeats, one row per node and version.",
          text("app_version", "version, such as v2.1.0"),
          text("node_id", "node that sent the heartbeats"),
          time("first_seen", "time of the first heartbeat with this version"),
          time("last_seen", "time of the latest heartbeat with this version"),
          text("role", "role of the node"),
          text("region", "region of the node"));

  private record NodeVersion(Machine machine, Version version) {}

  private record Span(long firstNanos, long lastNanos) {}

  private final Map<NodeVersion, Span> spans = new LinkedHashMap<>();

  void sample(Machine machine, long nowNanos) {
    if (machine.answers()) {
      spans.merge(
          new NodeVersion(machine, machine.runningVersion()),
          new Span(nowNanos, nowNanos),
          (seen, now) -> new Span(seen.firstNanos(), now.lastNanos()));
    }
  }

  @Override
  public TableSchema schema() {
    return SCHEMA;
  }

  /** Nothing is dropped, because the number of deploys bounds the rows. */
  @Override
  public long dropped() {
    return 0;
  }

  @Override
  public void writeTo(RowSink sink) {
    spans.forEach(
        (key, span) ->
            sink.text(key.version().toString())
                .text(key.machine().id().name())
                .time(span.firstNanos())
                .time(span.lastNanos())
                .text(key.machine().role())
                .text(key.machine().region().name())
                .endRow());
  }
}
