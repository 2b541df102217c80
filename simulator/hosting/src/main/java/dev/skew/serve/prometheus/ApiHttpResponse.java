package dev.skew.serve.prometheus;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * An uncompressed HTTP response.
 *
 * @param allowedMethods the {@code Allow} header of a 405; empty otherwise
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ApiHttpResponse(
    int status, String contentType, byte[] body, List<String> allowedMethods) {

  private static final String PLAIN_TEXT = "text/plain; charset=utf-8";

  static final ApiHttpResponse NOT_FOUND = text(404, "404 page not found\n", List.of());

  static ApiHttpResponse methodNotAllowed(List<String> allowed) {
    return text(405, "Method Not Allowed\n", allowed);
  }

  static ApiHttpResponse json(int status, byte[] body) {
    return new ApiHttpResponse(status, "application/json", body, List.of());
  }

  private static ApiHttpResponse text(int status, String text, List<String> allowed) {
    return new ApiHttpResponse(status, PLAIN_TEXT, text.getBytes(StandardCharsets.UTF_8), allowed);
  }
}
