package dev.skew.rehearse.search;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** Writes a search result as JSON. */
public final class SearchJson {

  private SearchJson() {}

  /** Writes the fields of one object. */
  public static void write(JsonGenerator json, SearchResult result) throws IOException {
    json.writeStringField("scenario", result.scenario());
    json.writeNumberField("runs", result.runs());
    json.writeNumberField("broken", result.failedRuns());
    JsonText.strings(json, "noise", result.noise());
    writeSilentAlerts(json, "blind", result.blind());
    if (!result.warnings().isEmpty()) {
      JsonText.strings(json, "warnings", result.warnings());
    }
    if (!result.failure().isEmpty()) {
      json.writeStringField("failure", result.failure());
    }
    JsonText.objects(json, "findings", result.findings(), SearchJson::writeFinding);
    writeCoverage(json, result);
  }

  private static void writeCoverage(JsonGenerator json, SearchResult result) throws IOException {
    json.writeArrayFieldStart("tried");
    for (FaultCoverage each : result.coverage()) {
      json.writeStartObject();
      json.writeStringField("fault", each.kind());
      json.writeStringField("target", each.target());
      json.writeStringField("strength", each.strength());
      json.writeNumberField("runs", each.runs());
      json.writeNumberField("outages", each.outages());
      json.writeNumberField("breaches", each.violations());
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeArrayFieldStart("pairs");
    for (PairCoverage each : result.pairs()) {
      json.writeStartObject();
      JsonText.strings(json, "faults", List.of(each.first(), each.second()));
      json.writeNumberField("runs", each.runs());
      json.writeNumberField("breaches", each.violations());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void writeFinding(JsonGenerator json, Finding finding) throws IOException {
    json.writeStringField("name", finding.name());
    json.writeStringField("promise", finding.violation().description());
    JsonText.strings(json, "kinds", finding.kinds());
    JsonText.strings(json, "faults", finding.faults());
    json.writeBooleanField("smallest", finding.isMinimal());
    json.writeNumberField("runs", finding.runs());
    json.writeNumberField("firstRun", finding.firstRun());
    json.writeNumberField("seed", finding.seed());
    json.writeStringField("scenario", finding.scenario());
    json.writeArrayFieldStart("timeline");
    for (TimelineEntry each : finding.timeline()) {
      json.writeStartObject();
      json.writeNumberField("at", (double) each.atNanos() / SimTime.SECOND);
      json.writeStringField("level", each.level().name().toLowerCase(Locale.ROOT));
      json.writeStringField("text", each.text());
      json.writeEndObject();
    }
    json.writeEndArray();
    writeSilentAlerts(json, "silent", finding.silent());
  }

  private static void writeSilentAlerts(JsonGenerator json, String field, List<SilentAlert> alerts)
      throws IOException {
    json.writeArrayFieldStart(field);
    for (SilentAlert each : alerts) {
      json.writeStartObject();
      json.writeStringField("alert", each.name());
      json.writeStringField("cause", each.cause().name().toLowerCase(Locale.ROOT));
      json.writeStringField("reason", each.reason());
      json.writeEndObject();
    }
    json.writeEndArray();
  }
}
