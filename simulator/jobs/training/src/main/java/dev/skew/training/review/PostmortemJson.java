package dev.skew.training.review;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.drill.ScoreJson;

/** Writes a postmortem as JSON. Times are in seconds since the start of the run. */
public final class PostmortemJson {

  private PostmortemJson() {}

  /** One object, followed by a line feed. */
  public static String of(Postmortem postmortem) {
    return JsonText.indented(JsonObject.of(postmortem, PostmortemJson::write));
  }

  private static void write(JsonObject json, Postmortem postmortem) {
    Review review = postmortem.review();
    json.put("scenario", review.report().scenario())
        .put("seed", review.report().seed())
        .put("traceHash", review.report().traceHash())
        .put("responders", postmortem.responders())
        .put("summary", postmortem.summary())
        .put("explanation", review.explanation())
        .put("stakeholderNotes", review.score().communication().stakeholderNotes())
        .put("remaining", ReviewText.remaining(review.score()))
        .putObjects("omissions", ReviewText.omissions(review.score()), ScoreJson::writeOmission)
        .putObjects("timeline", postmortem.timeline(), PostmortemJson::writeEntry)
        .putObjects("marks", postmortem.marks(), PostmortemJson::writeMark);
  }

  private static void writeEntry(JsonObject json, Postmortem.Entry entry) {
    json.putSeconds("at", entry.atNanos())
        .put("kind", entry.kind().label())
        .putUnlessEmpty("who", entry.who())
        .put("text", entry.text())
        .put("notes", entry.notes());
  }

  private static void writeMark(JsonObject json, Mark mark) {
    json.put("kind", mark.kind().label())
        .putSeconds("from", mark.fromNanos())
        .putSeconds("to", mark.toNanos())
        .put("text", mark.text())
        .put("question", mark.question());
  }
}
