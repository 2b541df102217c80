package dev.skew.observe.table;

import static dev.skew.observe.table.TableSchema.flag;
import static dev.skew.observe.table.TableSchema.number;
import static dev.skew.observe.table.TableSchema.real;
import static dev.skew.observe.table.TableSchema.text;
import static dev.skew.observe.table.TableSchema.time;

import dev.skew.observe.log.SiteClocks;
import dev.skew.world.kv.Outcome;
import dev.skew.world.topology.NodeId;
import dev.skew.world.workload.Completion;
import dev.skew.world.workload.Invocation;

/**
 * Fills {@code requests} and {@code writes} with the outcomes that clients and services observed.
 */
public final class RequestLog {

  private static final double MILLIS_PER_NANO = 1e-6;

  private static final TableSchema REQUESTS =
      TableSchema.of(
          "requests",
          "Client requests and calls between services, one row per completed request.",
          time("time", "completion time"),
          text("status", "ok, failed, timeout or unknown (may have been applied)"),
          number("retry_count", "number of earlier attempts"),
          text("layer", "target: consensus, store, replicas or a service name"),
          text("caller", "client or service instance that sent the request"),
          text("node_id", "first server contacted; NULL for calls between services"),
          text("operation", "read, write or call"),
          text("entity_id", "first key; NULL for calls between services"),
          real("duration_ms", "duration including retries; NULL for calls between services"),
          flag("is_critical", "whether the request is marked critical"),
          text("error", "error message from the server or the client"));

  private static final TableSchema WRITES =
      TableSchema.of(
          "writes",
          "Client writes that succeeded or have an unknown outcome, one row per key.",
          text("entity_id", "key"),
          number("value_hash", "hash of the value; NULL for a deletion"),
          text("node_id", "first server contacted"),
          time("time", "time of the response or timeout"),
          time("timestamp", "request time, from the client's clock"),
          text("client_id", "client that sent the write"),
          text("layer", "consensus, store, replicas or a service name"),
          text("status", "ok or unknown (may have been applied)"));

  private final SiteClocks clocks;
  private final RowStore requests = new RowStore(REQUESTS);
  private final RowStore writes = new RowStore(WRITES);

  RequestLog(SiteClocks clocks) {
    this.clocks = clocks;
  }

  Table requests() {
    return requests;
  }

  Table writes() {
    return writes;
  }

  /** Records a completed client request. */
  void onCompleted(TrackedRequest request, Completion completion) {
    Invocation invocation = request.invocation();
    long endedNanos = clocks.rightNanos(completion.atNanos());
    boolean isWrite = invocation.operation().isWrite();
    requests
        .time(endedNanos)
        .text(status(completion))
        .number(request.retries())
        .text(request.layer())
        .text(invocation.client().name())
        .text(invocation.node().name())
        .text(isWrite ? "write" : "read")
        .text(invocation.operation().keys().get(0))
        .real((completion.atNanos() - invocation.invokedNanos()) * MILLIS_PER_NANO)
        .flag(invocation.critical())
        .text(completion.error().isEmpty() ? null : completion.error())
        .endRow();
    if (isWrite && completion.outcome() != Outcome.FAILED) {
      write(request, completion, endedNanos);
    }
  }

  private void write(TrackedRequest request, Completion completion, long endedNanos) {
    Invocation invocation = request.invocation();
    for (WrittenValue written : WrittenValue.of(invocation.operation())) {
      WrittenValue.hashTo(writes.text(written.key()), written.hash());
      writes
          .text(invocation.node().name())
          .time(endedNanos)
          .time(request.writtenNanos())
          .text(invocation.client().name())
          .text(request.layer())
          .text(completion.outcome().label())
          .endRow();
    }
  }

  /** Records a completed attempt of a call between services. */
  public void onCallEnded(long atNanos, NodeId caller, String callee, int attempt, String outcome) {
    requests
        .time(clocks.rightNanos(atNanos))
        .text(status(outcome))
        .number(attempt - 1L)
        .text(callee)
        .text(caller.name())
        .none()
        .text("call")
        .none()
        .none()
        .none()
        .text(outcome.equals("ok") ? null : outcome)
        .endRow();
  }

  private static String status(Completion completion) {
    return completion.error().equals(Completion.TIMED_OUT)
        ? "timeout"
        : completion.outcome().label();
  }

  private static String status(String outcome) {
    return outcome.equals("ok") || outcome.equals("timeout") ? outcome : "failed";
  }
}
