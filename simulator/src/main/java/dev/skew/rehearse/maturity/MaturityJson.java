package dev.skew.rehearse.maturity;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.Locale;

/** Writes a maturity score as JSON. */
public final class MaturityJson {

  private MaturityJson() {}

  /** Writes the fields of one object. */
  public static void write(JsonGenerator json, Maturity maturity) throws IOException {
    json.writeNumberField("points", maturity.points());
    json.writeNumberField("most", Maturity.MAX_POINTS);
    json.writeStringField("band", label(maturity.band()));
    json.writeStringField("words", maturity.band().description());
    json.writeArrayFieldStart("items");
    for (ItemScore each : maturity.findings()) {
      json.writeStartObject();
      json.writeStringField("item", each.item().label());
      json.writeStringField("area", label(each.item().area()));
      json.writeStringField("title", each.item().title());
      json.writeNumberField("points", each.points());
      json.writeStringField("source", label(each.source()));
      json.writeStringField("evidence", each.evidence());
      json.writeStringField("next", each.next());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static String label(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
