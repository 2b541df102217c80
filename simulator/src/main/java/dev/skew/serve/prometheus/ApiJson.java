package dev.skew.serve.prometheus;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;

/** Writes JSON fields that several responses share. */
final class ApiJson {

  private ApiJson() {}

  static void writeUnlessEmpty(String name, List<String> values, JsonGenerator json)
      throws IOException {
    if (!values.isEmpty()) {
      JsonText.strings(json, name, values);
    }
  }

  /** Writes a duration in seconds, without trailing zeros. */
  static void writeSeconds(String name, long nanos, JsonGenerator json) throws IOException {
    json.writeFieldName(name);
    json.writeNumber(BigDecimal.valueOf(nanos, 9).stripTrailingZeros().toPlainString());
  }
}
