package dev.skew.observe.sql;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.TreeMap;

/** Thrown when a query fails; the message gives the position, the cause and a suggested fix. */
public final class SqlQueryException extends Exception {

  private static final long serialVersionUID = 1L;

  private final TreeMap<String, String> details = new TreeMap<>();

  SqlQueryException(String message) {
    super(message);
  }

  SqlQueryException(String message, JsonNode error) {
    super(message);
    error.properties().forEach(field -> details.put(field.getKey(), field.getValue().asText()));
  }

  /** A field of DuckDB's error, such as {@code error_subtype}; empty if it has none. */
  public String detail(String name) {
    return details.getOrDefault(name, "");
  }
}
