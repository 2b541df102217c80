package dev.skew.serve.http;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.jspecify.annotations.Nullable;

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

  /** Reads a field of a request, and responds with 400 if the reader rejects its value. */
  static <T> T parse(String field, Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException e) {
      throw badRequest(field + ": " + e.getMessage());
    }
  }

  /** A 400 response that lists the problems of a file or a field. */
  static Problem invalid(String what, List<?> problems) {
    return badRequest("invalid " + what)
        .with("problems", problems.stream().map(Object::toString).toList());
  }

  static <T> T required(@Nullable T value, String name, String what) {
    if (value == null) {
      throw badRequest(name + " is required: " + what);
    }
    return value;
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
