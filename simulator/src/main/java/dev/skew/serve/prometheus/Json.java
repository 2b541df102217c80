package dev.skew.serve.prometheus;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;

/** Values that several answers have. */
final class Json {

  private Json() {}

  /** A list of strings, where there are any. */
  static void writeUnlessEmpty(String name, List<String> values, JsonGenerator json)
      throws IOException {
    if (!values.isEmpty()) {
      JsonText.strings(json, name, values);
    }
  }

  /** A span of time in seconds, without zeros that say nothing. */
  static void writeSeconds(String name, long nanos, JsonGenerator json) throws IOException {
    json.writeFieldName(name);
    json.writeNumber(BigDecimal.valueOf(nanos, 9).stripTrailingZeros().toPlainString());
  }
}
