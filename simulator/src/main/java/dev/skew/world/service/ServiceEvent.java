package dev.skew.world.service;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.world.topology.NodeId;

/** An event that a service instance records. */
public sealed interface ServiceEvent extends TraceEvent {

  /** The instance that recorded it. */
  NodeId node();

  /**
   * An attempt was sent to an instance of the callee.
   *
   * @param edge caller and callee, as {@code svc-order:database}
   * @param request the originating user request
   * @param attempt from 1
   */
  record AttemptSent(NodeId node, EdgeName edge, long request, int attempt)
      implements ServiceEvent {

    @Override
    public String kind() {
      return "service-attempt-sent";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("edge", edge.toString()).put("request", request);
      fields.put("attempt", attempt);
    }
  }

  /**
   * An attempt has completed or timed out.
   *
   * @param attempt from 1
   * @param outcome a {@link Status}, {@code timeout} or {@code unreachable}
   */
  record AttemptEnded(NodeId node, EdgeName edge, long request, int attempt, String outcome)
      implements ServiceEvent {

    @Override
    public String kind() {
      return "service-attempt-ended";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("edge", edge.toString()).put("request", request);
      fields.put("attempt", attempt).put("outcome", outcome);
    }
  }

  /**
   * The caller did not send an attempt.
   *
   * @param reason {@code breaker}, {@code bulkhead}, {@code budget} or {@code panic}
   */
  record CallWithheld(NodeId node, EdgeName edge, long request, String reason)
      implements ServiceEvent {

    @Override
    public String kind() {
      return "service-call-withheld";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("edge", edge.toString()).put("request", request);
      fields.put("reason", reason);
    }
  }

  /**
   * The callee rejected a call.
   *
   * @param reason {@code gate}, {@code shed}, {@code queue-full} or {@code expired}
   */
  record CallRefused(NodeId node, String service, long request, String reason)
      implements ServiceEvent {

    @Override
    public String kind() {
      return "service-call-refused";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("service", service).put("request", request);
      fields.put("reason", reason);
    }
  }

  /**
   * An instance has finished its own work for a request, even if the caller has given up.
   *
   * @param workNanos how long a worker was busy with it
   */
  record WorkDone(NodeId node, String service, long request, long workNanos)
      implements ServiceEvent {

    @Override
    public String kind() {
      return "service-work-done";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("service", service).put("request", request);
      fields.put("work-nanos", workNanos);
    }
  }

  /** A write took effect. */
  record EffectApplied(NodeId node, String service, long request) implements ServiceEvent {

    @Override
    public String kind() {
      return "service-effect-applied";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("service", service).put("request", request);
    }
  }

  /** A circuit breaker changed its state. */
  record BreakerChanged(
      NodeId node, EdgeName edge, CircuitBreaker.State from, CircuitBreaker.State to)
      implements ServiceEvent {

    @Override
    public String kind() {
      return "service-breaker-changed";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("node", node.name()).put("edge", edge.toString());
      fields.put("from", from.label()).put("to", to.label());
    }
  }
}
