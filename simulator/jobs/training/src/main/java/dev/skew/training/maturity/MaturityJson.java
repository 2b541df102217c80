package dev.skew.training.maturity;

import dev.skew.kernel.text.JsonObject;

/** Writes a maturity score as JSON. */
public final class MaturityJson {

  private MaturityJson() {}

  /** Writes the fields of one object. */
  public static void write(JsonObject json, Maturity maturity) {
    json.put("points", maturity.points())
        .put("most", Maturity.MAX_POINTS)
        .putLowerCase("band", maturity.band())
        .put("words", maturity.band().description());
    json.putObjects(
        "items",
        maturity.findings(),
        (out, each) ->
            out.put("item", each.item().label())
                .putLowerCase("area", each.item().area())
                .put("title", each.item().title())
                .put("points", each.points())
                .putLowerCase("source", each.source())
                .put("evidence", each.evidence())
                .put("next", each.next()));
  }
}
