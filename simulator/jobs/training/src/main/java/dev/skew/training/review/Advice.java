package dev.skew.training.review;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.Keyword;

/**
 * One thing to do better in the next drill.
 *
 * @param text one or two sentences
 * @param command a shell line that shows how; empty if there is none
 */
public record Advice(Topic topic, String text, String command) {

  /** The part of the response that the advice is about. */
  public enum Topic implements Keyword {
    DETECTION,
    RESOLUTION,
    DATA_LOSS,
    HARM,
    /** A step of a careful repair was left out. */
    PROCEDURE,
    COMMUNICATION,
    /** The pass needed a hint or another person. */
    ASSISTANCE,
    /** There is nothing to improve. */
    NONE
  }

  Advice(Topic topic, String text) {
    this(topic, text, "");
  }

  void writeTo(JsonObject json) {
    json.put("topic", topic.label()).put("text", text).putUnlessEmpty("command", command);
  }
}
