package dev.skew.training.lesson;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;

/**
 * A lesson as a course lists it.
 *
 * @param drill the drill that practices it; may be empty
 */
public record Outline(String name, String title, String summary, String drill) {

  public static Outline of(Lesson lesson) {
    return new Outline(lesson.name(), lesson.title(), lesson.summary(), lesson.drill());
  }

  /** Reads what {@link #writeTo} writes. */
  public static Outline read(JsonNode json) {
    return new Outline(
        json.path("name").asText(),
        json.path("title").asText(),
        json.path("summary").asText(),
        json.path("drill").asText());
  }

  public void writeTo(JsonObject json) {
    json.put("name", name)
        .put("title", title)
        .put("summary", summary)
        .putUnlessEmpty("drill", drill);
  }
}
