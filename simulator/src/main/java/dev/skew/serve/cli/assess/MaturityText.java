package dev.skew.serve.cli.assess;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.console.Console.Paint;
import java.util.Locale;

/** Prints a maturity score with each item's evidence and next step. */
record MaturityText(Console console) {

  /**
   * @param score in the server's JSON format
   */
  void write(JsonNode score) {
    console
        .out()
        .println(
            console.paint(
                    Paint.STRONG,
                    "%d of %d points"
                        .formatted(score.path("points").asInt(), score.path("most").asInt()))
                + ": "
                + score.path("words").asText());
    String area = "";
    for (JsonNode item : score.path("items")) {
      if (!item.path("area").asText().equals(area)) {
        area = item.path("area").asText();
        console.out().println();
        console.out().println(console.paint(Paint.STRONG, capitalized(area)));
      }
      item(item);
    }
    history(score.path("history"));
  }

  private void item(JsonNode item) {
    console
        .out()
        .printf(
            Locale.ROOT,
            "  %d  %-20s %s%n",
            item.path("points").asInt(),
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
    console.out().println("     " + console.paint(Paint.FAINT, text));
  }

  private void history(JsonNode points) {
    if (points.size() > 1) {
      console.out().println();
      for (JsonNode each : points) {
        console.out().println(each.path("day").asText() + "  " + each.path("points").asInt());
      }
    }
  }

  private static String capitalized(String word) {
    return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
  }
}
