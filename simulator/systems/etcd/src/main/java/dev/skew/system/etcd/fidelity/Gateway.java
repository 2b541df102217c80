package dev.skew.system.etcd.fidelity;

/** The statuses of etcd's JSON gateway, in the short form of the recordings. */
final class Gateway {

  static final String OK = "ok";
  static final String CLIENT_TIMEOUT = "client-timeout";
  static final String REFUSED = "ConnectionRefusedError";
  static final String TIMED_OUT = "503 etcdserver: request timed out";
  static final String DEADLINE = "500 context deadline exceeded";

  private Gateway() {}

  /** The HTTP status to which the gateway maps an error, followed by the error. */
  static String statusOf(String error) {
    return (isUnavailable(error) ? "503 " : "500 ") + error;
  }

  /** gRPC code 14, which etcd uses for retryable errors ({@code v3rpc/util.go}). */
  private static boolean isUnavailable(String error) {
    return error.startsWith("etcdserver: request timed out")
        || error.equals("etcdserver: leader changed")
        || error.equals("etcdserver: no leader");
  }
}
