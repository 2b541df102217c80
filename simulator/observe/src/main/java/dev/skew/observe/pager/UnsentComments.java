package dev.skew.observe.pager;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.kernel.text.Problems;
import dev.skew.observe.pager.UnsentRules.Definition;
import dev.skew.observe.pager.UnsentRules.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@link UnsentRules} in the text of a routing, which is the form in which drills, sandboxes
 * and recordings store it. Alertmanager refuses unknown keys, so each entry is a comment with JSON.
 */
public final class UnsentComments {
  private static final String PREFIX = "# skew unsent: ";

  record Stored(String alert, @Nullable Definition definition, @Nullable String reason) {}

  private UnsentComments() {}

  /** The text of a routing with the comments at its end, so that no line moves. */
  public static String addTo(String text, UnsentRules unsent) {
    return unsent.entries().isEmpty()
        ? text
        : text
            + (text.endsWith("\n") ? "" : "\n")
            + unsent.entries().stream().map(UnsentComments::line).collect(Collectors.joining());
  }

  private static String line(Entry entry) {
    Stored stored =
        new Stored(entry.name(), entry.definition().orElse(null), entry.whyUnsent().orElse(null));
    // YAML ends a comment at further characters than JSON escapes.
    return PREFIX + JsonText.of(stored).replaceAll("[\\v\\p{Cc}]", " ") + "\n";
  }

  /**
   * Reads the comments of a routing.
   *
   * @throws BadFileException if one has been damaged
   */
  public static UnsentRules in(String file, String text) throws BadFileException {
    List<Entry> entries = new ArrayList<>();
    Problems problems = new Problems(file);
    List<String> lines = text.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).startsWith(PREFIX)) {
        Optional<Entry> entry = parse(lines.get(i).substring(PREFIX.length()));
        entry.ifPresent(entries::add);
        if (entry.isEmpty()) {
          problems.add(i + 1, 1, "", "this comment of Skew's is damaged; remove it");
        }
      }
    }
    problems.throwIfAny();
    return new UnsentRules(entries);
  }

  private static Optional<Entry> parse(String json) {
    try {
      return Optional.ofNullable(JsonText.mapper().readValue(json, Stored.class))
          .filter(UnsentComments::isComplete)
          .map(
              stored ->
                  new Entry(
                      stored.alert(),
                      Optional.ofNullable(stored.definition()),
                      Optional.ofNullable(stored.reason())));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  private static boolean isComplete(Stored stored) {
    Definition definition = stored.definition();
    return stored.alert() != null
        && (definition == null || (definition.labels() != null && definition.expression() != null));
  }
}
