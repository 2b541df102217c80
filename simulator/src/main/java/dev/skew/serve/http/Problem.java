package dev.skew.serve.http;

import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/** Why a request was not answered, as RFC 9457 has it. */
final class Problem extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final transient StatusCode status;
  private final transient Map<String, Object> more = new TreeMap<>();

  /**
   * @param detail what is wrong, and what would be right
   */
  Problem(StatusCode status, String detail) {
    super(detail, null, false, false);
    this.status = status;
  }

  static Problem badRequest(String detail) {
    return new Problem(StatusCodes.BAD_REQUEST, detail);
  }

  /** A bad request that an exception's message explains. */
  static Problem badRequest(Exception cause) {
    return badRequest(String.valueOf(cause.getMessage()));
  }

  /** Says more to programs, such as the limit that was passed. */
  Problem with(String field, Object value) {
    more.put(field, value);
    return this;
  }

  StatusCode status() {
    return status;
  }

  Map<String, Object> more() {
    return more;
  }
}
