package dev.skew.rehearse.shell.text.jq;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.rehearse.shell.text.Budget;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Prints JSON as jq does.
 *
 * @param indent the indent of one level; empty for one line
 */
record JsonText(String indent, boolean sortsKeys, boolean isAscii) {

  static final JsonText COMPACT = new JsonText("", /* sortsKeys= */ false, /* isAscii= */ false);

  String of(JsonNode value) {
    StringBuilder out = new StringBuilder();
    append(out, value, 0);
    return out.toString();
  }

  private void append(StringBuilder out, JsonNode value, int depth) {
    if (value.isTextual()) {
      quote(out, value.asText());
    } else if (value.isFloatingPointNumber()) {
      out.append(number(value.asDouble()));
    } else if (value.isEmpty()) {
      out.append(compactText(value));
    } else if (value.isArray()) {
      for (int i = 0; i < value.size(); i++) {
        breakLine(out.append(i == 0 ? '[' : ','), depth + 1);
        append(out, value.get(i), depth + 1);
      }
      breakLine(out, depth).append(']');
    } else {
      appendObject(out, value, depth);
    }
    Budget.requireLength(out.length());
  }

  private static String compactText(JsonNode value) {
    if (value.isArray()) {
      return "[]";
    }
    return value.isObject() ? "{}" : value.asText();
  }

  private void appendObject(StringBuilder out, JsonNode object, int depth) {
    List<Map.Entry<String, JsonNode>> fields = new ArrayList<>(object.properties());
    if (sortsKeys) {
      fields.sort(Map.Entry.comparingByKey());
    }
    for (int i = 0; i < fields.size(); i++) {
      quote(breakLine(out.append(i == 0 ? '{' : ','), depth + 1), fields.get(i).getKey());
      append(out.append(indent.isEmpty() ? ":" : ": "), fields.get(i).getValue(), depth + 1);
    }
    breakLine(out, depth).append('}');
  }

  private StringBuilder breakLine(StringBuilder out, int depth) {
    return indent.isEmpty() ? out : out.append('\n').append(indent.repeat(depth));
  }

  private void quote(StringBuilder out, String text) {
    out.append('"');
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      int escape = "\"\\\b\f\n\r\t".indexOf(c);
      if (escape >= 0) {
        out.append('\\').append("\"\\bfnrt".charAt(escape));
      } else if (c < ' ' || c == 0x7f || (isAscii && c > 0x7f)) {
        out.append("\\u%04x".formatted((int) c));
      } else {
        out.append(c);
      }
    }
    out.append('"');
  }

  private static String number(double value) {
    if (Double.isNaN(value)) {
      return "null";
    }
    BigDecimal decimal =
        BigDecimal.valueOf(Math.max(-Double.MAX_VALUE, Math.min(Double.MAX_VALUE, value)))
            .stripTrailingZeros();
    int exponent = decimal.precision() - decimal.scale() - 1;
    if (exponent >= -4 && decimal.scale() >= -15) {
      return decimal.toPlainString();
    }
    return FloatText.scientific(decimal, decimal.precision() - 1);
  }
}
