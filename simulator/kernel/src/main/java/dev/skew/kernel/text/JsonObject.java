package dev.skew.kernel.text;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Iterator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object that {@link JsonText} is writing. Fields are streamed in the order of the calls, so
 * a nested object ends when its parent gets another field.
 */
public final class JsonObject {

  /** Writes the fields of an object. */
  @FunctionalInterface
  public interface Fields {
    void writeTo(JsonObject json);
  }

  /** A value that is already JSON. */
  public record Raw(String json) {}

  private final JsonGenerator out;
  private @Nullable JsonObject child;
  private boolean hasEnded;

  private JsonObject(JsonGenerator out) throws IOException {
    this.out = out;
    out.writeStartObject();
  }

  /**
   * Writes a field.
   *
   * @param value a scalar, {@link Fields}, {@link Raw}, a collection, stream or map of values, or a
   *     record
   */
  public JsonObject put(String name, @Nullable Object value) {
    try {
      startField(name);
      write(out, value);
      return this;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts a nested object, and returns it. */
  public JsonObject putObject(String name) {
    try {
      startField(name);
      child = new JsonObject(out);
      return child;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** An object, or null if the value is empty. */
  public <T> JsonObject putObject(
      String name, Optional<T> value, BiConsumer<JsonObject, T> fields) {
    return put(name, value.map(each -> of(each, fields)).orElse(null));
  }

  /** An array with one object per value. */
  public <T> JsonObject putObjects(
      String name, Collection<T> values, BiConsumer<JsonObject, T> fields) {
    return put(name, values.stream().map(each -> of(each, fields)));
  }

  public static <T> Fields of(T value, BiConsumer<JsonObject, T> fields) {
    return json -> fields.accept(json, value);
  }

  public JsonObject putIfPresent(String name, Optional<?> value) {
    return value.isPresent() ? put(name, value.get()) : this;
  }

  public JsonObject putUnlessEmpty(String name, String value) {
    return value.isEmpty() ? this : put(name, value);
  }

  public JsonObject putUnlessEmpty(String name, Collection<?> values) {
    return values.isEmpty() ? this : put(name, values);
  }

  /** A value that is already JSON. */
  public JsonObject putRaw(String name, @Nullable String json) {
    return put(name, json == null ? null : new Raw(json));
  }

  public JsonObject putLowerCase(String name, @Nullable Enum<?> value) {
    return put(name, value == null ? null : value.name().toLowerCase(Locale.ROOT));
  }

  public JsonObject putSeconds(String name, long nanos) {
    return put(name, JsonNumbers.seconds(nanos));
  }

  public JsonObject putSeconds(String name, OptionalLong nanos) {
    return nanos.isPresent() ? putSeconds(name, nanos.getAsLong()) : put(name, null);
  }

  /** A floating-point number, or null unless it is finite: JSON has no NaN. */
  public JsonObject putFinite(String name, @Nullable Number value) {
    double number = value == null ? Double.NaN : value.doubleValue();
    return put(name, Double.isFinite(number) ? number : null);
  }

  /** A number with at most six decimals, or null unless it is finite. */
  public JsonObject putRounded(String name, @Nullable Number value) {
    double number = value == null ? Double.NaN : Math.rint(value.doubleValue() * 1e6) / 1e6;
    return put(
        name, Double.isFinite(number) ? BigDecimal.valueOf(number).stripTrailingZeros() : null);
  }

  private void startField(String name) throws IOException {
    if (hasEnded) {
      throw new IllegalStateException("cannot add " + name + " to an object that has ended");
    }
    endChild();
    out.writeFieldName(name);
  }

  private void endChild() throws IOException {
    if (child != null) {
      child.end();
      child = null;
    }
  }

  private void end() throws IOException {
    endChild();
    out.writeEndObject();
    hasEnded = true;
  }

  static void write(JsonGenerator out, @Nullable Object value) throws IOException {
    if (value == null
        || value instanceof String
        || value instanceof Number
        || value instanceof Boolean) {
      out.writeObject(value);
    } else if (value instanceof Raw raw) {
      out.writeRawValue(raw.json());
    } else if (value instanceof Fields fields) {
      JsonObject object = new JsonObject(out);
      fields.writeTo(object);
      object.end();
    } else if (value instanceof Map<?, ?> map) {
      JsonObject object = new JsonObject(out);
      map.forEach((key, each) -> object.put(key.toString(), each));
      object.end();
    } else if (value instanceof Collection<?> values) {
      writeArray(out, values.iterator());
    } else if (value instanceof Stream<?> values) {
      writeArray(out, values.iterator());
    } else {
      JsonText.mapper().writeValue(out, value);
    }
  }

  private static void writeArray(JsonGenerator out, Iterator<?> values) throws IOException {
    out.writeStartArray();
    while (values.hasNext()) {
      write(out, values.next());
    }
    out.writeEndArray();
  }
}
