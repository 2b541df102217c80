package dev.skew.system.etcd.server;

import dev.skew.kernel.text.Keyword;

/**
 * How a call ended in the words of gRPC, of which etcd has one for each of its errors ({@code
 * etcdserver/api/v3rpc/rpctypes/error.go}).
 */
public enum GrpcCode implements Keyword {
  OK("OK"),
  CANCELED("Canceled"),
  UNKNOWN("Unknown"),
  DEADLINE_EXCEEDED("DeadlineExceeded"),
  NOT_FOUND("NotFound"),
  FAILED_PRECONDITION("FailedPrecondition"),
  RESOURCE_EXHAUSTED("ResourceExhausted"),
  OUT_OF_RANGE("OutOfRange"),
  UNAVAILABLE("Unavailable");

  static final String LEARNER_NOT_READY =
      "etcdserver: can only promote a learner member which is in sync with leader";
  static final String TOO_MANY_LEARNERS = "etcdserver: too many learner members in cluster";

  private final String label;

  GrpcCode(String label) {
    this.label = label;
  }

  /** The name as {@code grpc_code} has it. */
  @Override
  public String label() {
    return label;
  }

  /** The code that goes with an error's text; an error that etcd has no code for is unknown. */
  public static GrpcCode of(String error) {
    return switch (error) {
      // A transaction whose comparison does not hold has done what it was asked to.
      case "", KvStore.COMPARE_FAILED -> OK;
      case KvStore.COMPACTED, KvStore.FUTURE_REVISION -> OUT_OF_RANGE;
      case "context deadline exceeded" -> DEADLINE_EXCEEDED;
      case "etcdserver: requested lease not found", "etcdserver: member not found" -> NOT_FOUND;
      case "etcdserver: too many requests", KvStore.NO_SPACE -> RESOURCE_EXHAUSTED;
      case "etcdserver: not leader",
          LEARNER_NOT_READY,
          TOO_MANY_LEARNERS,
          "etcdserver: can only promote a learner member",
          "etcdserver: Peer URLs already exists",
          "etcdserver: bad leader transferee",
          "etcdserver: lease already exists",
          "etcdserver: member ID already exist",
          "etcdserver: re-configuration failed due to not enough started members" ->
          FAILED_PRECONDITION;
      case "etcdserver: request timed out",
          "etcdserver: request timed out, leader transfer took too long",
          "etcdserver: leader changed",
          "etcdserver: unhealthy cluster",
          "etcdserver: rpc not supported for learner",
          "etcdserver: server stopped" ->
          UNAVAILABLE;
      default -> UNKNOWN;
    };
  }
}
