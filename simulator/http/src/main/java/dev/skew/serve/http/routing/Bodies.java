package dev.skew.serve.http.routing;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.skew.kernel.text.JsonObject.Fields;
import dev.skew.kernel.text.JsonText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpCharsets;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.StatusCode;
import org.apache.pekko.http.javadsl.model.StatusCodes;

/** Reads and writes JSON bodies. */
public final class Bodies {

  private static final ObjectMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .build();

  private static final ContentType PROBLEM =
      MediaTypes.applicationWithFixedCharset("problem+json", HttpCharsets.UTF_8).toContentType();

  private Bodies() {}

  public static HttpResponse json(StatusCode status, Fields fields) {
    return HttpResponse.create()
        .withStatus(status)
        .withEntity(ContentTypes.APPLICATION_JSON, JsonText.utf8(fields));
  }

  public static HttpResponse json(Fields fields) {
    return json(StatusCodes.OK, fields);
  }

  public static HttpResponse problem(HttpProblem problem) {
    Fields body =
        json -> {
          json.put("title", problem.status().reason())
              .put("status", problem.status().intValue())
              .put("detail", problem.getMessage());
          problem.extensions().forEach(json::put);
        };
    return HttpResponse.create()
        .withStatus(problem.status())
        .withEntity(PROBLEM, JsonText.utf8(body));
  }

  /**
   * Reads an object.
   *
   * @throws HttpProblem with the position of the error and the expected value
   */
  public static <T> T read(byte[] body, Class<T> type) {
    try {
      T read = JSON.readValue(body, type);
      if (read == null) {
        throw HttpProblem.badRequest("the body must be a JSON object, got null");
      }
      return read;
    } catch (UnrecognizedPropertyException e) {
      throw malformed(
          e,
          "unknown field '%s'; expected one of %s"
              .formatted(e.getPropertyName(), names(e.getKnownPropertyIds())));
    } catch (JsonMappingException e) {
      String field =
          e.getPath().stream()
              .map(
                  each ->
                      each.getFieldName() == null
                          ? "[" + each.getIndex() + "]"
                          : each.getFieldName())
              .collect(Collectors.joining("."));
      throw malformed(e, field.isEmpty() ? reason(e) : field + ": " + reason(e));
    } catch (IOException e) {
      throw e instanceof JsonProcessingException syntaxError
          ? malformed(syntaxError, reason(syntaxError))
          : new UncheckedIOException(e);
    }
  }

  /** Replaces Jackson's message, which names Java classes, with one that describes the value. */
  private static String reason(JsonProcessingException e) {
    if (e.getCause() instanceof IllegalArgumentException invalid) {
      return String.valueOf(invalid.getMessage());
    }
    if (e instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null) {
      return e.getOriginalMessage().startsWith("Trailing token")
          ? "unexpected content after the JSON object"
          : "must be " + describeType(mismatch.getTargetType());
    }
    return e.getOriginalMessage()
        .replaceAll("(, from|: enable) `[^`]*`( to allow)?", "")
        .replaceAll(" \\(start marker[^)]*\\)", "")
        .replaceAll("\\s+", " ");
  }

  private static String describeType(Class<?> type) {
    if (type == Long.class || type == Integer.class) {
      return "an integer";
    }
    if (type == Double.class) {
      return "a number";
    }
    if (type == boolean.class || type == Boolean.class) {
      return "true or false";
    }
    if (type == String.class) {
      return "a string";
    }
    if (type.isEnum()) {
      return Stream.of(type.getEnumConstants())
          .map(constant -> JSON.convertValue(constant, String.class))
          .collect(Collectors.joining(", ", "one of ", ""));
    }
    return Collection.class.isAssignableFrom(type) ? "a list" : "an object";
  }

  private static String names(Collection<?> known) {
    return known.stream().map(String::valueOf).sorted().collect(Collectors.joining(", "));
  }

  private static HttpProblem malformed(JsonProcessingException e, String reason) {
    JsonLocation at = e.getLocation();
    HttpProblem problem = HttpProblem.badRequest("invalid request body: " + reason);
    return at == null || at.getLineNr() < 1
        ? problem
        : problem.with("line", at.getLineNr()).with("column", at.getColumnNr());
  }
}
