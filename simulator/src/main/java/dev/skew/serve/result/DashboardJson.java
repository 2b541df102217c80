package dev.skew.serve.result;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.dashboard.DashboardView;
import dev.skew.observe.dashboard.Figure;
import dev.skew.observe.dashboard.Limits;
import dev.skew.observe.dashboard.Panel;
import dev.skew.observe.dashboard.Row;
import java.io.IOException;
import java.util.Locale;

/** Writes a dashboard as JSON, with values in base units and the query of each. */
public final class DashboardJson {

  private DashboardJson() {}

  /** Writes the fields of one object. */
  public static void write(JsonGenerator json, DashboardView view) throws IOException {
    json.writeStringField("name", view.name());
    json.writeStringField("title", view.title());
    json.writeNumberField("atMillis", view.atMillis());
    json.writeStringField("severity", label(view.severity()));
    JsonText.objects(json, "panels", view.panels(), DashboardJson::panel);
  }

  private static void panel(JsonGenerator json, Panel panel) throws IOException {
    json.writeStringField("id", panel.id());
    json.writeStringField("title", panel.title());
    json.writeStringField("form", label(panel.form()));
    json.writeStringField("target", panel.target());
    json.writeStringField("severity", label(panel.severity()));
    JsonText.strings(json, "columns", panel.columns());
    json.writeArrayFieldStart("rows");
    for (Row row : panel.rows()) {
      json.writeStartObject();
      json.writeStringField("label", row.label());
      json.writeStringField("note", row.note());
      JsonText.objects(json, "figures", row.figures(), DashboardJson::figure);
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  /** Writes a non-finite value as null, because JSON has no NaN. */
  private static void figure(JsonGenerator json, Figure figure) throws IOException {
    if (Double.isFinite(figure.value())) {
      json.writeNumberField("value", figure.value());
    } else {
      json.writeNullField("value");
    }
    json.writeStringField("unit", label(figure.unit()));
    json.writeStringField("severity", label(figure.severity()));
    json.writeStringField("query", figure.query());
    if (figure.limits().areSet()) {
      limits(json, figure.limits());
    }
  }

  private static void limits(JsonGenerator json, Limits limits) throws IOException {
    json.writeObjectFieldStart("limits");
    json.writeStringField("side", label(limits.side()));
    json.writeNumberField("warn", limits.warn());
    if (Double.isFinite(limits.alert())) {
      json.writeNumberField("alert", limits.alert());
    }
    if (Double.isFinite(limits.page())) {
      json.writeNumberField("page", limits.page());
    }
    json.writeEndObject();
  }

  /** The spelling that the web UI expects, such as {@code offset-seconds}. */
  private static String label(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
