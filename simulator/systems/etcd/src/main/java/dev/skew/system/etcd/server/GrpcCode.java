package dev.skew.system.etcd.server;

import dev.skew.kernel.text.Keyword;

/**
 * The gRPC status codes to which etcd maps its errors ({@code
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

  /** The value of the {@code grpc_code} label. */
  @Override
  public String label() {
    return label;
  }

  /** The code for an error message, or {@code UNKNOWN} if etcd has none for it. */
  public static GrpcCode of(String error) {
    return switch (error) {
      // A transaction whose comparison fails is still a successful call.
      case "", KvStore.COMPARE_FAILED -> OK;
      case KvStore.COMPACTED, KvStore.FUTURE_REVISION -> OUT_OF_RANGE;
      case "context deadline exceeded" -> DEADLINE_EXCEEDED;
      case KvStore.NO_LEASE, "etcdserver: member not found" -> NOT_FOUND;
      case "etcdserver: too many requests", KvStore.NO_SPACE -> RESOURCE_EXHAUSTED;
      case "etcdserver: not leader",
          LEARNER_NOT_READY,
          TOO_MANY_LEARNERS,
          "etcdserver: can only promote a learner member",
          "etcdserver: Peer URLs already exists",
          "etcdserver: bad leader transferee",
          KvStore.LEASE_EXISTS,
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
