package dev.skew.alerts.search;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonObject;
import java.util.List;

/** Writes a search result as JSON. */
public final class SearchJson {

  private SearchJson() {}

  /** Writes the fields of one object. */
  public static void write(JsonObject json, SearchResult result) {
    json.put("scenario", result.scenario())
        .put("runs", result.runs())
        .put("broken", result.failedRuns())
        .put("noise", result.noise())
        .putObjects("blind", result.blind(), SearchJson::writeSilentAlert)
        .putUnlessEmpty("warnings", result.warnings())
        .putUnlessEmpty("failure", result.failure())
        .putObjects("findings", result.findings(), SearchJson::writeFinding);
    json.putObjects(
        "tried",
        result.coverage(),
        (out, each) ->
            out.put("fault", each.kind())
                .put("target", each.target())
                .put("strength", each.strength())
                .put("runs", each.runs())
                .put("outages", each.outages())
                .put("breaches", each.violations()));
    json.putObjects(
        "pairs",
        result.pairs(),
        (out, each) ->
            out.put("faults", List.of(each.first(), each.second()))
                .put("runs", each.runs())
                .put("breaches", each.violations()));
  }

  private static void writeFinding(JsonObject json, Finding finding) {
    json.put("name", finding.name())
        .put("promise", finding.violation().description())
        .put("kinds", finding.kinds())
        .put("faults", finding.faults())
        .put("smallest", finding.isMinimal())
        .put("runs", finding.runs())
        .put("firstRun", finding.firstRun())
        .put("seed", finding.seed())
        .put("scenario", finding.scenario());
    json.putObjects(
        "timeline",
        finding.timeline(),
        (out, each) ->
            out.put("at", (double) each.atNanos() / SimTime.SECOND)
                .putLowerCase("level", each.level())
                .put("text", each.text()));
    json.putObjects("silent", finding.silent(), SearchJson::writeSilentAlert);
  }

  private static void writeSilentAlert(JsonObject json, SilentAlert alert) {
    json.put("alert", alert.name())
        .putLowerCase("cause", alert.cause())
        .put("reason", alert.reason());
  }
}
