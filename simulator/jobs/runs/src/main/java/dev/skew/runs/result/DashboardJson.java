package dev.skew.runs.result;

import dev.skew.kernel.text.JsonObject;
import dev.skew.observe.dashboard.DashboardView;
import dev.skew.observe.dashboard.Figure;
import dev.skew.observe.dashboard.Limits;
import dev.skew.observe.dashboard.Panel;
import java.util.Locale;

/** Writes a dashboard as JSON, with values in base units and the query of each. */
public final class DashboardJson {

  private DashboardJson() {}

  /** Writes the fields of one object. */
  public static void write(JsonObject json, DashboardView view) {
    json.put("name", view.name())
        .put("title", view.title())
        .put("atMillis", view.atMillis())
        .put("severity", label(view.severity()))
        .putObjects("panels", view.panels(), DashboardJson::panel);
  }

  private static void panel(JsonObject json, Panel panel) {
    json.put("id", panel.id())
        .put("title", panel.title())
        .put("form", label(panel.form()))
        .put("target", panel.target())
        .put("severity", label(panel.severity()))
        .put("columns", panel.columns());
    json.putObjects(
        "rows",
        panel.rows(),
        (out, row) ->
            out.put("label", row.label())
                .put("note", row.note())
                .putObjects("figures", row.figures(), DashboardJson::figure));
  }

  private static void figure(JsonObject json, Figure figure) {
    json.putFinite("value", figure.value())
        .put("unit", label(figure.unit()))
        .put("severity", label(figure.severity()))
        .put("query", figure.query());
    if (figure.limits().areSet()) {
      limits(json.putObject("limits"), figure.limits());
    }
  }

  private static void limits(JsonObject json, Limits limits) {
    json.put("side", label(limits.side())).put("warn", limits.warn());
    if (Double.isFinite(limits.alert())) {
      json.put("alert", limits.alert());
    }
    if (Double.isFinite(limits.page())) {
      json.put("page", limits.page());
    }
  }

  /** The spelling that the web UI expects, such as {@code offset-seconds}. */
  private static String label(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
