package dev.skew.world.service;

import dev.skew.kernel.TraceFields;
import dev.skew.world.application.Span;
import dev.skew.world.network.WireMessage;
import org.jspecify.annotations.Nullable;

/** A message between a caller and a service instance. */
public sealed interface ServiceMessage extends WireMessage {

  /** The id of the call, unique per caller. */
  long id();

  /**
   * A call.
   *
   * @param attempt the attempt, counted from 1
   * @param remainingNanos the remaining time, as in gRPC's {@code grpc-timeout} header; 0 if
   *     deadlines are not propagated
   * @param context null unless the caller is traced
   */
  record Call(
      long id,
      ServiceRequest request,
      int attempt,
      long remainingNanos,
      Envelope envelope,
      Span.@Nullable Context context)
      implements ServiceMessage {

    /** Creates a call from a caller that is not traced. */
    public Call(
        long id, ServiceRequest request, int attempt, long remainingNanos, Envelope envelope) {
      this(id, request, attempt, remainingNanos, envelope, null);
    }

    /** One request to any endpoint. */
    public Call(long id, ServiceRequest request, int attempt, long remainingNanos) {
      this(id, request, attempt, remainingNanos, Envelope.PLAIN);
    }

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
      if (!envelope.equals(Envelope.PLAIN)) { // absent from the traces of frozen models
        fields.put("purpose", envelope.purpose().name()).put("endpoint", envelope.endpoint());
        fields.put("count", envelope.count());
      }
    }
  }

  /**
   * The response to a {@link Call}, or to some of the requests that it stands for.
   *
   * @param code the HTTP status code; 0 if the request did not reach the HTTP layer
   * @param count the number of requests that it answers
   */
  record Reply(long id, Status status, int code, int count) implements ServiceMessage {

    /** The response to one request, with the usual code of its status. */
    public Reply(long id, Status status) {
      this(id, status, status.code(), 1);
    }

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
      if (code != status.code() || count != 1) { // absent from the traces of frozen models
        fields.put("code", code).put("count", count);
      }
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
