package dev.skew.kernel.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.skew.kernel.text.JsonObject.Fields;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;

/**
 * Writes JSON documents from the values that {@link JsonObject#put} accepts. Decimals are written
 * without an exponent.
 */
public final class JsonText {
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .enable(StreamWriteFeature.WRITE_BIGDECIMAL_AS_PLAIN)
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .build();

  private JsonText() {}

  /** Loaded on first use, because a mapper is slow to start. */
  private static final class Mapper {
    static final ObjectMapper JSON = new ObjectMapper();
  }

  /** The shared mapper with Jackson's default settings, which must not be changed. */
  public static ObjectMapper mapper() {
    return Mapper.JSON;
  }

  public static String object(Fields fields) {
    return of(fields);
  }

  public static String of(Object value) {
    StringWriter text = new StringWriter();
    write(() -> FACTORY.createGenerator(text), value);
    return text.toString();
  }

  /** An indented document that ends with a line feed. */
  public static String indented(Object value) {
    StringWriter text = new StringWriter();
    write(() -> FACTORY.createGenerator(text).useDefaultPrettyPrinter(), value);
    return text + "\n";
  }

  public static byte[] utf8(Object value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    write(bytes, value, /* isIndented= */ false);
    return bytes.toByteArray();
  }

  /** Streams a document in UTF-8. */
  public static void write(OutputStream out, Object value, boolean isIndented) {
    write(
        () ->
            FACTORY
                .createGenerator(out)
                .setPrettyPrinter(isIndented ? new DefaultPrettyPrinter() : null),
        value);
  }

  /** The object as a client would read it. */
  public static JsonNode tree(Fields fields) {
    return parse(of(fields));
  }

  /** Parses a document that is known to be valid. */
  public static JsonNode parse(String text) {
    try {
      return mapper().readTree(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private interface Output {
    JsonGenerator open() throws IOException;
  }

  private static void write(Output output, Object value) {
    try (JsonGenerator json = output.open()) {
      JsonObject.write(json, value);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
