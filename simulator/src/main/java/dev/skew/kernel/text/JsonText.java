package dev.skew.kernel.text;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes JSON with Jackson's streaming API. Decimals are written without an exponent. */
public final class JsonText {

  private JsonText() {}

  /** Loaded on first use: a mapper is slow to start, and commands bring their own generator. */
  private static final class Mapper {
    static final JsonMapper JSON =
        JsonMapper.builder().enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN).build();
  }

  /** Writes part of a document, usually the fields of an object. */
  @FunctionalInterface
  public interface Content {
    void writeTo(JsonGenerator json) throws IOException;
  }

  /** Writes a value as the fields of an object. */
  @FunctionalInterface
  public interface FieldWriter<T> {
    void write(JsonGenerator json, T value) throws IOException;
  }

  /** A whole document as text. */
  public static String of(Content document) {
    StringWriter text = new StringWriter();
    try (JsonGenerator json = Mapper.JSON.createGenerator(text)) {
      document.writeTo(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  /** An object as text. */
  public static String object(Content fields) {
    return of(json -> object(json, fields));
  }

  /** Writes an object in UTF-8, and closes the stream. */
  public static void object(OutputStream out, Content fields) {
    try (JsonGenerator json = Mapper.JSON.createGenerator(out)) {
      object(json, fields);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static void object(JsonGenerator json, Content fields) throws IOException {
    json.writeStartObject();
    fields.writeTo(json);
    json.writeEndObject();
  }

  /** Writes a field with a number of at most six decimals; null unless it is finite. */
  public static void number(JsonGenerator json, String field, @Nullable Number value)
      throws IOException {
    json.writeFieldName(field);
    if (value == null || !Double.isFinite(value.doubleValue())) {
      json.writeNull();
    } else {
      json.writeNumber(
          BigDecimal.valueOf(Math.rint(value.doubleValue() * 1e6) / 1e6)
              .stripTrailingZeros()
              .toPlainString());
    }
  }

  /** Writes a field with an array of objects. */
  public static <T> void objects(
      JsonGenerator json, String field, Iterable<T> values, FieldWriter<T> fields)
      throws IOException {
    json.writeArrayFieldStart(field);
    for (T value : values) {
      json.writeStartObject();
      fields.write(json, value);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  /** Writes a field with an array of strings. */
  public static void strings(JsonGenerator json, String field, Iterable<String> values)
      throws IOException {
    json.writeArrayFieldStart(field);
    for (String value : values) {
      json.writeString(value);
    }
    json.writeEndArray();
  }

  /** Writes a field with an object of strings, such as labels. */
  public static void strings(JsonGenerator json, String field, Map<String, String> values)
      throws IOException {
    json.writeObjectFieldStart(field);
    for (Map.Entry<String, String> each : values.entrySet()) {
      json.writeStringField(each.getKey(), each.getValue());
    }
    json.writeEndObject();
  }
}
