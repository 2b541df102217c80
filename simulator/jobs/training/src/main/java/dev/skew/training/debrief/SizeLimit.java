package dev.skew.training.debrief;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Shortens a debrief: first its long texts, and then the middle of its largest lists. */
final class SizeLimit {

  /** In code points. Only a pasted file or a very long briefing has more. */
  private static final int MAX_TEXT_LENGTH = 2_000;

  private SizeLimit() {}

  static boolean exceeds(JsonNode value, int maxBytes) {
    return bytes(value) > maxBytes;
  }

  static void shorten(ObjectNode debrief, int maxBytes) {
    JsonTexts.replace(debrief, SizeLimit::shortened);
    while (exceeds(debrief, maxBytes)) {
      Optional<ArrayNode> largest = largestList(debrief);
      if (largest.isEmpty()) {
        throw new IllegalStateException("a debrief without lists has " + bytes(debrief) + " bytes");
      }
      removeMiddle(largest.get());
    }
  }

  private static String shortened(String text) {
    return text.codePointCount(0, text.length()) <= MAX_TEXT_LENGTH
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_TEXT_LENGTH - 1)) + "…";
  }

  private static Optional<ArrayNode> largestList(JsonNode debrief) {
    record Measured(ArrayNode list, int bytes) {}

    return JsonTexts.all(debrief)
        .filter(each -> each.isArray() && !each.isEmpty())
        .map(each -> new Measured((ArrayNode) each, bytes(each)))
        .max(Comparator.comparingInt(Measured::bytes))
        .map(Measured::list);
  }

  /** Keeps the first and the last third, which have the page and the repair. */
  private static void removeMiddle(ArrayNode list) {
    List<JsonNode> entries = list.valueStream().toList();
    int third = entries.size() / 3;
    list.removeAll()
        .addAll(entries.subList(0, third))
        .addAll(entries.subList(entries.size() - third, entries.size()));
  }

  private static int bytes(JsonNode value) {
    return value.toString().getBytes(UTF_8).length;
  }
}
