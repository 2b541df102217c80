package dev.skew.serve.http.routing;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Suggestions;
import dev.skew.runs.input.FileParser;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.jspecify.annotations.Nullable;

/** An error response in the problem details format (RFC 9457). */
public final class HttpProblem extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final transient StatusCode status;
  private final transient Map<String, Object> extensions = new TreeMap<>();

  /**
   * @param detail describes the error and how to fix it
   */
  public HttpProblem(StatusCode status, String detail) {
    super(detail, null, false, false);
    this.status = status;
  }

  public static HttpProblem badRequest(String detail) {
    return new HttpProblem(StatusCodes.BAD_REQUEST, detail);
  }

  public static HttpProblem tooLarge(String detail) {
    return new HttpProblem(StatusCodes.CONTENT_TOO_LARGE, detail);
  }

  public static HttpProblem notFound(String detail) {
    return new HttpProblem(StatusCodes.NOT_FOUND, detail);
  }

  public static HttpProblem forbidden(String detail) {
    return new HttpProblem(StatusCodes.FORBIDDEN, detail);
  }

  public static HttpProblem conflict(String detail) {
    return new HttpProblem(StatusCodes.CONFLICT, detail);
  }

  public static HttpProblem tooMany(String detail) {
    return new HttpProblem(StatusCodes.TOO_MANY_REQUESTS, detail);
  }

  public static HttpProblem unavailable(String detail) {
    return new HttpProblem(StatusCodes.SERVICE_UNAVAILABLE, detail);
  }

  /** A 404 response that suggests one of the known names. */
  public static HttpProblem unknown(String kind, String name, Collection<String> known) {
    return notFound("unknown " + kind + " '" + name + "'" + Suggestions.hint(name, known));
  }

  /** A bad request that an exception's message explains. */
  public static HttpProblem badRequest(Exception cause) {
    return badRequest(String.valueOf(cause.getMessage()));
  }

  /** Reads a field of a request, and responds with 400 if the reader rejects its value. */
  public static <T> T parse(String field, Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException e) {
      throw badRequest(field + ": " + e.getMessage());
    }
  }

  /** The same for a reader whose message needs no name of a field. */
  public static <T> T parse(Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException e) {
      throw badRequest(e);
    }
  }

  /** Reads the file in a field, and responds with 400 and all its problems if it is invalid. */
  public static <T> T parseFile(String field, FileParser<T> parser) {
    try {
      return parser.parse();
    } catch (BadFileException e) {
      throw invalid(
          field,
          Stream.concat(
                  Stream.of(e), Stream.of(e.getSuppressed()).map(BadFileException.class::cast))
              .flatMap(each -> each.problems().stream())
              .toList());
    }
  }

  /** Reads the name of a constant, in any case, and responds with 400 and all names otherwise. */
  public static <E extends Enum<E>> E choice(String field, String text, E[] constants) {
    List<String> names =
        Stream.of(constants).map(each -> each.name().toLowerCase(Locale.ROOT)).toList();
    int index = names.indexOf(text.toLowerCase(Locale.ROOT));
    if (index < 0) {
      int last = names.size() - 1;
      throw badRequest(
          "%s must be %s or %s, got %s"
              .formatted(field, String.join(", ", names.subList(0, last)), names.get(last), text));
    }
    return constants[index];
  }

  /** A 400 response that lists the problems of a file or a field. */
  public static HttpProblem invalid(String description, List<?> problems) {
    return badRequest("invalid " + description)
        .with("problems", problems.stream().map(Object::toString).toList());
  }

  public static <T> T required(@Nullable T value, String name, String description) {
    if (value == null) {
      throw badRequest(name + " is required: " + description);
    }
    return value;
  }

  /** Adds an extension member, such as the limit that was exceeded. */
  public HttpProblem with(String field, Object value) {
    extensions.put(field, value);
    return this;
  }

  public StatusCode status() {
    return status;
  }

  Map<String, Object> extensions() {
    return extensions;
  }
}
