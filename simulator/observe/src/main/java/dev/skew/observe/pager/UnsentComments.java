package dev.skew.observe.pager;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.kernel.text.Problems;
import dev.skew.observe.pager.UnsentRules.Definition;
import dev.skew.observe.pager.UnsentRules.Entry;
import dev.skew.observe.relabel.RelabelConfig;
import dev.skew.observe.telemetry.AnchoredRegex;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps {@link UnsentRules} in the text of a routing, which is the form in which drills, sandboxes
 * and recordings store it. Alertmanager refuses unknown keys, so each entry is a comment with JSON.
 */
public final class UnsentComments {
  private static final String PREFIX = "# skew unsent: ";
  private static final String STEP = "# skew relabel: ";

  record Stored(String alert, @Nullable Definition definition, @Nullable String reason) {}

  record StoredStep(
      RelabelConfig.Action action,
      List<String> sourceLabels,
      String separator,
      String regex,
      int modulus,
      String targetLabel,
      String replacement) {}

  private UnsentComments() {}

  /** The text of a routing with the comments at its end, so that no line moves. */
  public static String addTo(String text, UnsentRules unsent) {
    return unsent.changesNothing()
        ? text
        : text
            + (text.endsWith("\n") ? "" : "\n")
            + Stream.concat(
                    unsent.entries().stream().map(each -> line(PREFIX, stored(each))),
                    unsent.relabeling().steps().stream().map(each -> line(STEP, stored(each))))
                .collect(Collectors.joining());
  }

  private static Stored stored(Entry entry) {
    return new Stored(
        entry.name(), entry.definition().orElse(null), entry.whyUnsent().orElse(null));
  }

  private static StoredStep stored(RelabelConfig step) {
    return new StoredStep(
        step.action(),
        step.sourceLabels(),
        step.separator(),
        AnchoredRegex.expressionOf(step.regex()),
        step.modulus(),
        step.targetLabel(),
        step.replacement());
  }

  private static String line(String prefix, Record stored) {
    // YAML ends a comment at further characters than JSON escapes.
    return prefix + JsonText.of(stored).replaceAll("[\\v\\p{Cc}]", " ") + "\n";
  }

  /**
   * Reads the comments of a routing.
   *
   * @throws BadFileException if one has been damaged
   */
  public static UnsentRules in(String file, String text) throws BadFileException {
    Problems problems = new Problems(file);
    List<String> lines = text.lines().toList();
    List<Entry> entries = read(lines, PREFIX, UnsentComments::entry, problems);
    List<RelabelConfig> steps = read(lines, STEP, UnsentComments::step, problems);
    problems.throwIfAny();
    return new UnsentRules(entries, List.of(), new AlertSteps(steps));
  }

  private static <T> List<T> read(
      List<String> lines, String prefix, Function<String, Optional<T>> parser, Problems problems) {
    List<T> values = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).startsWith(prefix)) {
        Optional<T> value = parser.apply(lines.get(i).substring(prefix.length()));
        value.ifPresent(values::add);
        if (value.isEmpty()) {
          problems.add(i + 1, 1, "", "this comment of Skew's is damaged; remove it");
        }
      }
    }
    return values;
  }

  private static <T> Optional<T> parse(String json, Class<T> type) {
    try {
      return Optional.ofNullable(JsonText.mapper().readValue(json, type));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  private static Optional<Entry> entry(String json) {
    return parse(json, Stored.class)
        .filter(UnsentComments::isComplete)
        .map(
            stored ->
                new Entry(
                    stored.alert(),
                    Optional.ofNullable(stored.definition()),
                    Optional.ofNullable(stored.reason())));
  }

  private static Optional<RelabelConfig> step(String json) {
    try {
      return parse(json, StoredStep.class)
          .filter(UnsentComments::isCompleteStep)
          .map(
              stored ->
                  new RelabelConfig(
                      stored.action(),
                      stored.sourceLabels(),
                      stored.separator(),
                      AnchoredRegex.compile(stored.regex(), /* dotAll= */ true),
                      stored.modulus(),
                      stored.targetLabel(),
                      stored.replacement()));
    } catch (IllegalArgumentException invalidRegex) {
      return Optional.empty();
    }
  }

  private static boolean isCompleteStep(StoredStep step) {
    return step.action() != null
        && step.sourceLabels() != null
        && step.sourceLabels().stream().allMatch(Objects::nonNull)
        && Stream.of(step.separator(), step.regex(), step.targetLabel(), step.replacement())
            .allMatch(Objects::nonNull)
        && (step.modulus() > 0 || step.action() != RelabelConfig.Action.HASHMOD);
  }

  private static boolean isComplete(Stored stored) {
    Definition definition = stored.definition();
    return stored.alert() != null
        && (definition == null || (definition.labels() != null && definition.expression() != null));
  }
}
