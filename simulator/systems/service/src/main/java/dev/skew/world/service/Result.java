package dev.skew.world.service;

import java.util.stream.IntStream;

/**
 * How some requests or calls ended.
 *
 * @param code the HTTP status of the response, or the one that a proxy generates in its absence; 0
 *     if the connection could not be established
 * @param cause why there was no response; empty if there was one
 */
record Result(Status status, int code, String cause) {
  static final Result OK = of(Status.OK);
  static final Result ERROR = of(Status.ERROR);
  static final Result OVERLOADED = of(Status.OVERLOADED);
  static final Result EXPIRED = of(Status.EXPIRED);

  /** A valid answer that something is absent, such as a cache entry. */
  static final Result ABSENT = new Result(Status.OK, 404, "");

  /** The callee closed the connection instead of answering. Its code is no HTTP status. */
  static final Result CLOSED = new Result(Status.ERROR, 1, "");

  static final Result TIMEOUT = new Result(Status.ERROR, 504, "timeout");
  static final Result UNREACHABLE = new Result(Status.ERROR, 502, "unreachable");
  static final Result UNRESOLVED = new Result(Status.ERROR, 502, "unresolved");

  private static final String[] CODES =
      IntStream.range(0, 600).mapToObj(Integer::toString).toArray(String[]::new);

  static Result of(Status status) {
    return new Result(status, status.code(), "");
  }

  /** A request that was wrongly answered with an error. A 4xx does not count against the callee. */
  static Result failure(int code) {
    return new Result(statusOf(code), code, "");
  }

  private static Status statusOf(int code) {
    if (code >= 500) {
      return Status.ERROR;
    }
    return code == 429 ? Status.OVERLOADED : Status.INVALID;
  }

  /** The failure of a call that its caller did not send. */
  static Result withheld(String cause) {
    return new Result(Status.ERROR, 503, cause);
  }

  boolean isResponse() {
    return cause.isEmpty();
  }

  boolean isConnectionFailure() {
    return equals(UNREACHABLE) || equals(UNRESOLVED);
  }

  /** Whether the work that needed it can go on. */
  boolean isSuccess() {
    return status == Status.OK && code < 400;
  }

  /** Whether it counts against the callee, which an invalid response does not. */
  boolean isFailure() {
    return status != Status.OK && status != Status.INVALID;
  }

  String codeText() {
    return CODES[code];
  }

  /** Its name in traces. */
  String outcome() {
    return isResponse() ? status.label() : cause;
  }
}
