package dev.skew.training.lesson;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a learner sees of a lesson.
 *
 * @param steps the titles of all steps
 * @param step the number of the current one, from 1
 * @param feedback the response to the last move, what remains of the step's actions, or why the
 *     step cannot be checked; may be empty
 * @param slip what the learner has done that the lesson does not expect
 */
public record LessonStatus(
    Outline lesson,
    List<String> steps,
    int step,
    Stage stage,
    Page page,
    String feedback,
    Optional<Slip> slip,
    int rewinds) {

  /**
   * The texts of the current step, as in {@link LessonStep}.
   *
   * @param ask empty until the goal is reached, as are the choices
   * @param conclusion empty until the step has passed
   */
  public record Page(
      String text,
      String view,
      String run,
      String explain,
      String ask,
      List<Option> choices,
      String conclusion) {}

  /** A choice without its verdict. */
  public record Option(String letter, String text) {}

  /** Reads what {@link #writeTo} writes. */
  public static LessonStatus read(JsonNode json) {
    return new LessonStatus(
        Outline.read(json.path("lesson")),
        json.path("steps").valueStream().map(JsonNode::asText).toList(),
        json.path("step").asInt(),
        Stage.valueOf(json.path("stage").asText().toUpperCase(Locale.ROOT)),
        JsonText.mapper().convertValue(json.path("page"), Page.class),
        json.path("feedback").asText(),
        Optional.ofNullable(json.get("slip"))
            .map(each -> new Slip(each.path("text").asText(), each.path("step").asInt())),
        json.path("rewinds").asInt());
  }

  public LessonStatus withFeedback(String text) {
    return text.isEmpty()
        ? this
        : new LessonStatus(lesson, steps, step, stage, page, text, slip, rewinds);
  }

  public void writeTo(JsonObject json) {
    lesson.writeTo(json.putObject("lesson"));
    json.put("steps", steps)
        .put("step", step)
        .put("stage", stage.label())
        .putRaw("page", JsonText.of(page))
        .put("feedback", feedback)
        .put("rewinds", rewinds);
    slip.ifPresent(
        each -> json.putObject("slip").put("text", each.text()).put("step", each.step()));
  }
}
