package dev.skew.runs.result;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.sql.SqlAnswer;
import dev.skew.observe.sql.SqlAnswer.Column;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Converts SQL results to and from JSON. */
public final class SqlJson {

  private SqlJson() {}

  /** Writes the fields of one object. */
  public static void write(JsonObject json, SqlAnswer result) {
    json.putObjects(
        "columns",
        result.columns(),
        (out, column) -> out.put("name", column.name()).put("type", column.type()));
    json.put("rows", result.rows())
        .put("vertical", result.isVertical())
        .put("cut", result.isCut())
        .put("hints", result.hints());
  }

  /** Reads what {@link #write} writes. */
  @SuppressWarnings("NullAway") // JDK 17 hides the nullable type arguments of other modules
  public static SqlAnswer read(JsonNode json) {
    List<Column> columns =
        json.path("columns")
            .valueStream()
            .map(each -> new Column(each.path("name").asText(), each.path("type").asText()))
            .toList();
    List<List<@Nullable Object>> rows = new ArrayList<>();
    for (JsonNode each : json.path("rows")) {
      List<@Nullable Object> row = new ArrayList<>();
      each.forEach(value -> row.add(value(value)));
      rows.add(row);
    }
    List<String> hints = json.path("hints").valueStream().map(JsonNode::asText).toList();
    return new SqlAnswer(
        columns, rows, json.path("cut").asBoolean(), json.path("vertical").asBoolean(), hints);
  }

  private static @Nullable Object value(JsonNode value) {
    if (value.isNull()) {
      return null;
    }
    return value.isNumber() ? value.numberValue() : value.asText();
  }
}
