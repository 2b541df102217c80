package dev.skew.serve.cli.assess;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.LineWrap;
import dev.skew.kernel.text.Opening;
import dev.skew.kernel.text.Paint;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.serve.cli.console.Console;
import java.util.Comparator;
import java.util.Locale;

/** Prints a maturity score with each item's evidence and next step. */
record MaturityText(Console console) {

  /**
   * @param score in the server's JSON format
   */
  void write(JsonNode score) {
    console.print(opening(score));
    String area = "";
    for (JsonNode item : score.path("items")) {
      if (!item.path("area").asText().equals(area)) {
        area = item.path("area").asText();
        console.paragraph(console.paint(Paint.STRONG, capitalized(area)));
      }
      item(item);
    }
    history(score.path("history"));
  }

  private static Opening opening(JsonNode score) {
    Opening opening = new Opening();
    opening.result(
        Paint.STRONG,
        "%d of %d points: %s"
            .formatted(
                score.path("points").asInt(),
                score.path("most").asInt(),
                score.path("words").asText()));
    long open = score.path("items").valueStream().filter(MaturityText::isOpen).count();
    if (open > 0) {
      opening.step(
          "Assess the %s marked with a dash below; --answers FILE takes your answers."
              .formatted(Sentences.count(open, "item")));
    }
    score
        .path("items")
        .valueStream()
        .filter(item -> !isOpen(item) && !item.path("next").asText().isEmpty())
        .sorted(Comparator.comparingInt(item -> item.path("points").asInt()))
        .forEach(
            item ->
                opening.fix(
                    "Improve " + item.path("item").asText() + ": " + item.path("next").asText()));
    if (!opening.hasActions()) {
      opening.step("Nothing to improve on this scale.");
    }
    return opening;
  }

  private static boolean isOpen(JsonNode item) {
    return item.path("source").asText().equals("open");
  }

  private void item(JsonNode item) {
    console.printf(
        "  %s  %-20s %s%n",
        isOpen(item) ? "-" : item.path("points").asText(),
        item.path("item").asText(),
        item.path("title").asText());
    String evidence = item.path("evidence").asText();
    switch (item.path("source").asText()) {
      case "measured" -> remark(evidence);
      case "answered" -> remark("self-assessed: " + evidence);
      default -> remark("not assessed");
    }
    String next = item.path("next").asText();
    if (!next.isEmpty()) {
      remark("next point: " + next);
    }
  }

  private void remark(String text) {
    LineWrap.lines("     " + text)
        .forEach(line -> console.println(console.paint(Paint.FAINT, line)));
  }

  private void history(JsonNode points) {
    if (points.size() > 1) {
      console.println();
      for (JsonNode each : points) {
        console.println(each.path("day").asText() + "  " + each.path("points").asInt());
      }
    }
  }

  private static String capitalized(String word) {
    return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
  }
}
