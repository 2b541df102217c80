package dev.skew.setup;

import dev.skew.kernel.text.JsonObject;
import dev.skew.rehearse.init.Decision;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.SourceLine;
import dev.skew.setup.draft.Corrections;
import dev.skew.setup.draft.DraftGraph;

/** The objects in the JSON of a {@link DraftReport}. */
public final class DraftJson {
  private DraftJson() {}

  public static void part(JsonObject json, DraftGraph.Part part) {
    json.put("name", part.name())
        .put("ownName", part.ownName())
        .put("role", part.role())
        .put("product", part.product())
        .put("instances", part.instances())
        .put("reached", part.isReached())
        .put("job", part.isJob());
  }

  public static void edge(JsonObject json, DraftGraph.Edge edge) {
    json.put("from", edge.from())
        .put("to", edge.to())
        .put("ownFrom", edge.ownFrom())
        .put("ownTo", edge.ownTo())
        .put("optional", edge.isOptional())
        .put("share", edge.share())
        .put("evidence", edge.evidence())
        .putObject("source", edge.source(), DraftJson::source)
        .put("corrected", edge.isCorrected())
        .putObjects("answers", edge.answers(), DraftJson::stated);
  }

  public static void question(JsonObject json, Notes.Question question) {
    json.put("weight", question.weight())
        .put("text", question.text())
        .put("remedy", question.remedy())
        .putObjects("decisions", question.decisions(), DraftJson::decision);
  }

  private static void decision(JsonObject json, Decision decision) {
    json.putLowerCase("kind", decision.kind())
        .put("subject", decision.subject())
        .put("prompt", decision.prompt())
        .putObjects(
            "choices",
            decision.choices(),
            (out, each) -> out.put("label", each.label()).put("corrections", each.corrections()));
  }

  public static void stated(JsonObject json, Corrections.Stated stated) {
    json.put("subject", stated.subject())
        .put("statement", stated.statement())
        .putObject("source", stated.citation().source(), DraftJson::source)
        .put("reason", stated.citation().reason());
  }

  private static void source(JsonObject json, SourceLine source) {
    json.put("file", source.file()).put("line", source.line() == 0 ? null : source.line());
  }
}
