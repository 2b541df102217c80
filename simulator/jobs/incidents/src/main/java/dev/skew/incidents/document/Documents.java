package dev.skew.incidents.document;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.UncheckedIOException;

/** Records as JSON. Their component names are part of the HTTP API and of the stored format. */
public final class Documents {

  private static final ObjectMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  private Documents() {}

  public static <T> T read(String text, Class<T> type) {
    try {
      return JSON.readValue(text, type);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Converts virtual time to seconds, rounded to the millisecond. */
  public static double seconds(long nanos) {
    return Math.round(nanos / 1e6) / 1e3;
  }

  public static long nanos(double seconds) {
    return Math.round(seconds * 1e3) * 1_000_000;
  }
}
