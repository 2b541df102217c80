package dev.skew.serve.cli.assess;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.Paint;
import dev.skew.serve.cli.console.Console;
import java.util.Locale;

/** Prints a maturity score with each item's evidence and next step. */
record MaturityText(Console console) {

  /**
   * @param score in the server's JSON format
   */
  void write(JsonNode score) {
    String points = score.path("points").asInt() + " of " + score.path("most").asInt() + " points";
    console.println(console.paint(Paint.STRONG, points) + ": " + score.path("words").asText());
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

  private void item(JsonNode item) {
    console.printf(
        "  %s  %-20s %s%n",
        item.path("source").asText().equals("open") ? "-" : item.path("points").asText(),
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
    console.println("     " + console.paint(Paint.FAINT, text));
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
