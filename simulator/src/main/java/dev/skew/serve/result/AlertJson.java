package dev.skew.serve.result;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.pager.Page;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.simulation.AlertHistory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/** Writes alerts and pages as JSON. */
public final class AlertJson {

  private static final long FNV_OFFSET = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;
  private static final char SEPARATOR = 0xff;

  private AlertJson() {}

  /**
   * Writes the fields {@code alerts} and {@code pages}; times are seconds since the start of the
   * run.
   */
  public static void write(JsonGenerator json, AlertHistory alerts) throws IOException {
    json.writeArrayFieldStart("alerts");
    for (AlertEpisode each : alerts.episodes()) {
      json.writeStartObject();
      json.writeStringField("fingerprint", fingerprint(each.labels()));
      json.writeStringField("alertname", each.alertName());
      JsonText.strings(json, "labels", each.labels().toMap());
      json.writeStringField("state", each.state().label());
      writeTime(json, "activeAt", alerts, OptionalLong.of(each.activeAtMillis()));
      writeTime(json, "firedAt", alerts, each.firedAtMillis());
      writeTime(json, "resolvedAt", alerts, each.endedAtMillis());
      double value = each.value();
      json.writeNumberField("value", Double.isFinite(value) ? JsonNumbers.number(value) : null);
      JsonText.strings(json, "annotations", each.annotations());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeArrayFieldStart("pages");
    for (Page page : alerts.pages()) {
      json.writeStartObject();
      writeTime(json, "at", alerts, OptionalLong.of(page.atMillis()));
      json.writeStringField("receiver", page.receiver());
      json.writeStringField("status", page.isFiring() ? "firing" : "resolved");
      JsonText.strings(
          json, "alerts", page.alerts().stream().map(alert -> alert.labels().toString()).toList());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  /** Writes seconds since the start of the run, or null if there is no time. */
  private static void writeTime(
      JsonGenerator json, String field, AlertHistory alerts, OptionalLong millis)
      throws IOException {
    json.writeNumberField(
        field, millis.isPresent() ? JsonNumbers.seconds(alerts.nanosAt(millis.getAsLong())) : null);
  }

  /** The Alertmanager fingerprint: FNV-1a of the labels, as 16 hexadecimal digits. */
  public static String fingerprint(Labels labels) {
    long hash = FNV_OFFSET;
    for (Map.Entry<String, String> label : labels.toMap().entrySet()) {
      for (String text : new String[] {label.getKey(), label.getValue()}) {
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
          hash = (hash ^ (each & 0xff)) * FNV_PRIME;
        }
        hash = (hash ^ SEPARATOR) * FNV_PRIME;
      }
    }
    return String.format(Locale.ROOT, "%016x", hash);
  }
}
