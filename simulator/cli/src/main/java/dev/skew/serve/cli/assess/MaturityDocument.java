package dev.skew.serve.cli.assess;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.Opening;
import dev.skew.kernel.text.Paint;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;

/** A maturity score with each item's evidence and next step. */
final class MaturityDocument {

  private MaturityDocument() {}

  /**
   * @param score in the server's JSON format
   */
  static Document of(JsonNode score) {
    List<Block> blocks = new ArrayList<>();
    score
        .path("items")
        .valueStream()
        .collect(groupingBy(item -> item.path("area").asText(), LinkedHashMap::new, toList()))
        .forEach((area, items) -> blocks.add(area(area, items)));
    blocks.add(history(score.path("history")));
    return new Document("Maturity", opening(score), blocks);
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
    long open = score.path("items").valueStream().filter(MaturityDocument::isOpen).count();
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

  private static Section area(String name, List<JsonNode> items) {
    return Section.of(capitalized(name), Table.of(List.of(), items, MaturityDocument::row));
  }

  /** The name has a fixed width, so that the tables of all areas line up. */
  private static Table.Row row(JsonNode item) {
    String next = item.path("next").asText();
    return Table.Row.of(
            isOpen(item) ? "-" : item.path("points").asText(),
            "%-19s".formatted(item.path("item").asText()),
            item.path("title").asText())
        .withNotes(
            List.of(
                Text.of(Tone.FAINT, evidence(item)),
                Text.of(Tone.FAINT, next.isEmpty() ? "" : "next point: " + next)));
  }

  private static String evidence(JsonNode item) {
    String evidence = item.path("evidence").asText();
    return switch (item.path("source").asText()) {
      case "measured" -> evidence;
      case "answered" -> "self-assessed: " + evidence;
      default -> "not assessed";
    };
  }

  /** Empty until there are two days to compare. */
  private static Table history(JsonNode days) {
    return Table.of(
        List.of(),
        days.size() > 1 ? days.valueStream().toList() : List.<JsonNode>of(),
        each -> Table.Row.of(each.path("day").asText(), each.path("points").asText()));
  }

  private static String capitalized(String word) {
    return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
  }
}
