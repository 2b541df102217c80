package dev.skew.world.service;

import dev.skew.kernel.TraceFields;
import dev.skew.world.network.WireMessage;

/** A message between a caller and a service instance. */
public sealed interface ServiceMessage extends WireMessage {

  /** The id of the call, unique per caller. */
  long id();

  /**
   * A call.
   *
   * @param attempt from 1
   * @param remainingNanos the remaining time, as in gRPC's {@code grpc-timeout} header; 0 if
   *     deadlines are not propagated
   */
  record Call(long id, ServiceRequest request, int attempt, long remainingNanos)
      implements ServiceMessage {

    @Override
    public String kind() {
      return "service-call";
    }

    @Override
    public int sizeBytes() {
      return 600;
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("call", id).put("request", request.id()).put("attempt", attempt);
      fields.put("write", request.write()).put("critical", request.critical());
    }
  }

  /** The response to a {@link Call}. */
  record Reply(long id, Status status) implements ServiceMessage {

    @Override
    public String kind() {
      return "service-reply";
    }

    @Override
    public int sizeBytes() {
      return 600;
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("call", id).put("status", status.label());
    }
  }

  /** The caller cancels a call, like an HTTP/2 stream reset. */
  record Cancel(long id) implements ServiceMessage {

    @Override
    public String kind() {
      return "service-cancel";
    }

    @Override
    public int sizeBytes() {
      return 60;
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("call", id);
    }
  }
}
