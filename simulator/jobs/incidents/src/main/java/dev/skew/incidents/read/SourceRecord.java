package dev.skew.incidents.read;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One record of a file, with the positions of its fields.
 *
 * @param context the date and zone from headers and headings
 */
record SourceRecord(int line, int column, Map<String, Field> byName, TimeContext context) {

  /** A value and its position, counted from 1. */
  record Field(int line, int column, JsonNode value) {
    Field(int line, int column, String text) {
      this(line, column, TextNode.valueOf(text));
    }

    boolean isBlank() {
      return value.isNull() || (value.isTextual() && value.asText().isBlank());
    }
  }

  SourceRecord(int line, int column, TimeContext context) {
    this(line, column, new LinkedHashMap<>(), context);
  }

  /** The field, or null if it is missing or blank. */
  @Nullable Field get(String name) {
    Field field = byName.get(name);
    return field == null || field.isBlank() ? null : field;
  }

  /** The value, or a missing node if there is none. */
  JsonNode value(String name) {
    Field field = get(name);
    return field == null ? MissingNode.getInstance() : field.value();
  }

  /** The text of a scalar, or the empty string. Numbers have no exponent. */
  String text(String name) {
    JsonNode value = value(name);
    boolean isPlain = value.isBigDecimal() && Math.abs(value.decimalValue().scale()) < 40;
    return isPlain ? value.decimalValue().toPlainString() : value.asText().strip();
  }

  JsonNode json() {
    ObjectNode object = JsonNodeFactory.instance.objectNode();
    byName.forEach((name, field) -> object.set(name, field.value()));
    return object;
  }

  boolean hasTime() {
    return get(Columns.DATETIME) != null || get(Columns.OFFSET) != null;
  }

  boolean hasContent() {
    return get(Columns.MESSAGE) != null || get("fault") != null || get("metric") != null;
  }

  /** An empty record at the same position. */
  SourceRecord blank() {
    return new SourceRecord(line, column, context);
  }

  /** Sets a field, at the position of the record. */
  @CanIgnoreReturnValue
  SourceRecord put(String name, String text) {
    byName.put(name, new Field(line, column, text));
    return this;
  }
}
