package dev.skew.alerts.search;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.rehearse.writes.WriteSummary;
import dev.skew.world.check.LostUpdate;
import java.util.List;

/** Writes a search result as JSON. */
public final class SearchJson {

  private SearchJson() {}

  /** Writes the fields of one object. */
  public static void write(JsonObject json, SearchResult result) {
    json.put("scenario", result.scenario())
        .put("runs", result.runs())
        .put("broken", result.failedRuns())
        .putObjects("gaps", result.exposure().gaps(), SearchJson::writeGap)
        .put("noise", result.noise())
        .putObjects("blind", result.blind(), SearchJson::writeSilentAlert)
        .putUnlessEmpty("warnings", result.warnings())
        .putUnlessEmpty("failure", result.failure())
        .putObjects("findings", result.findings(), SearchJson::writeFinding);
    json.put("disturbed", result.exposure().disturbedRuns())
        .putObjects(
            "failovers",
            result.exposure().failovers(),
            (out, each) -> out.put("role", each.role()).put("runs", each.runs()));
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

  private static void writeGap(JsonObject json, Exposure.Gap gap) {
    json.put("subject", gap.subject().label())
        .putIfPresent("role", gap.role())
        .put("text", gap.text())
        .put("advice", gap.advice());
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
    json.putObjects("timeline", finding.timeline(), SearchJson::writeEvent);
    json.putObjects("silent", finding.silent(), SearchJson::writeSilentAlert);
    finding.story().ifPresent(story -> writeStory(json.putObject("story"), story, finding));
  }

  private static void writeEvent(JsonObject json, TimelineEntry event) {
    json.put("at", (double) event.atNanos() / SimTime.SECOND)
        .putLowerCase("level", event.level())
        .put("text", event.text());
  }

  private static void writeStory(JsonObject json, FindingStory story, Finding finding) {
    json.putObjects("events", story.events(), SearchJson::writeEvent)
        .put("needsEveryFault", finding.needsEveryFault())
        .put("evidence", story.evidence())
        .put("losses", story.losses());
    story.write().ifPresent(write -> writeHarmedWrite(json.putObject("write"), write));
    story.update().ifPresent(update -> writeLostUpdate(json.putObject("update"), update));
  }

  private static void writeLostUpdate(JsonObject json, FindingStory.HarmedUpdate harmed) {
    LostUpdate update = harmed.loss();
    json.put("key", update.write().key())
        .put("value", update.value())
        .put("client", update.write().client().name())
        .putSeconds("acknowledgedAt", update.write().acknowledgedNanos())
        .putSeconds("lostAt", update.atNanos())
        .put("cause", update.cause().label())
        .put("remedy", harmed.remedy());
    update
        .overwrite()
        .ifPresent(
            each ->
                json.putObject("replacedBy")
                    .put("client", each.client().name())
                    .put("value", each.value())
                    .putSeconds("readAt", each.readNanos())
                    .putSeconds("writtenAt", each.writeNanos()));
  }

  private static void writeHarmedWrite(JsonObject json, FindingStory.HarmedWrite write) {
    WriteSummary summary = write.summary();
    json.put("key", summary.id().key())
        .putIfPresent("value", summary.value())
        .put("fate", summary.fate().label())
        .put("client", summary.origin().client().name())
        .put("server", summary.origin().server().name())
        .putSeconds("acknowledgedAt", write.acknowledgedNanos())
        .put("headline", write.headline())
        .put("explanation", write.explanation())
        .putObjects(
            "replicas",
            write.replicas(),
            (out, each) -> out.put("node", each.node().name()).put("values", each.values()));
  }

  private static void writeSilentAlert(JsonObject json, SilentAlert alert) {
    json.put("alert", alert.name())
        .putLowerCase("cause", alert.cause())
        .put("reason", alert.reason());
  }
}
