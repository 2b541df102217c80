package dev.skew.observe.sql;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.skew.kernel.text.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Converts DuckDB errors to one-sentence messages, prefixed with line and column. */
final class QueryErrors {

  private final List<String> tables;
  private final SqlLimits limits;

  /**
   * @param tables the names that a query may use
   */
  QueryErrors(List<String> tables, SqlLimits limits) {
    this.tables = tables;
    this.limits = limits;
  }

  /**
   * Converts an execution error.
   *
   * @param prefixBytes the length of the text that was prepended to the query
   */
  SqlQueryException of(EngineException e, String query, int prefixBytes) {
    String text = String.valueOf(e.getMessage());
    return switch (e.kind()) {
      case REJECTED -> rejected(text, query, prefixBytes);
      case TIME -> new SqlQueryException(timedOut());
      case MEMORY -> new SqlQueryException(outOfMemory());
      case OTHER -> new SqlQueryException(text);
    };
  }

  private SqlQueryException rejected(String text, String query, int prefixBytes) {
    JsonNode error = MissingNode.getInstance();
    try {
      error = JsonText.mapper().readTree(text.substring(Math.max(0, text.indexOf('{'))));
    } catch (JsonProcessingException plain) {
      return new SqlQueryException(firstLine(text));
    }
    String position = position(error, query, prefixBytes);
    return new SqlQueryException(
        position + describe(error, error.path("exception_message").asText()), error);
  }

  SqlQueryException ofParseError(JsonNode error, String query) {
    String message = error.path("error_message").asText();
    return new SqlQueryException(
        message.startsWith("Only SELECT")
            ? "only read-only statements are supported: SELECT, SHOW TABLES, DESCRIBE,"
                + " SHOW REPLICA STATUS"
            : position(error, query, 0) + firstLine(message),
        error);
  }

  private String describe(JsonNode error, String message) {
    return switch (error.path("exception_type").asText()) {
      case "INTERRUPT" -> timedOut();
      case "Permission" -> "file and network access is disabled";
      default -> describeUnknownName(error, message);
    };
  }

  private String timedOut() {
    return "query timed out after " + limits.seconds() + " s; narrow the query";
  }

  private String outOfMemory() {
    return "query exceeded the memory limit of "
        + limits.memoryMegabytes()
        + " MB; narrow the query";
  }

  private String describeUnknownName(JsonNode error, String message) {
    String name = error.path("name").asText();
    if (error.path("type").asText().equals("Table")) {
      return "unknown table " + name + "; expected one of " + String.join(", ", tables);
    }
    if (error.path("error_subtype").asText().equals("COLUMN_NOT_FOUND")) {
      String near = error.path("candidates").asText().replace(",", ", ");
      return "unknown column " + name + (near.isEmpty() ? "" : "; did you mean " + near + "?");
    }
    return firstLine(message);
  }

  private static String firstLine(String message) {
    return message.lines().findFirst().orElse("unknown DuckDB error");
  }

  /** Returns the line and column, from 1; empty if the error has no position. */
  private static String position(JsonNode error, String query, int prefixBytes) {
    if (!error.has("position")) {
      return "";
    }
    byte[] bytes = query.getBytes(StandardCharsets.UTF_8);
    int offset = Math.max(0, error.path("position").asInt() - prefixBytes);
    String before = new String(bytes, 0, Math.min(offset, bytes.length), StandardCharsets.UTF_8);
    long line = before.chars().filter(each -> each == '\n').count() + 1;
    return line + ":" + (before.length() - before.lastIndexOf('\n')) + ": ";
  }
}
