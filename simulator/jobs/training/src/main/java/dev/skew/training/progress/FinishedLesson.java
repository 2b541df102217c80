package dev.skew.training.progress;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;

/**
 * A lesson that a trainee has finished. Field names are part of the journal format.
 *
 * @param course the name of a team's course; empty for the built-in one
 */
public record FinishedLesson(String trainee, String course, String lesson) {

  public FinishedLesson {
    if (trainee.isBlank() || lesson.isBlank()) {
      throw new IllegalArgumentException("a finished lesson needs a trainee and a name");
    }
  }

  /** Reads what {@link #writeTo} writes. */
  static FinishedLesson read(JsonNode json) {
    return new FinishedLesson(
        json.path("trainee").asText(""),
        json.path("course").asText(""),
        json.path("lesson").asText(""));
  }

  public void writeTo(JsonObject json) {
    json.put("trainee", trainee).putUnlessEmpty("course", course).put("lesson", lesson);
  }
}
