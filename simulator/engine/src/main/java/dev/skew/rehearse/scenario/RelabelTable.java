package dev.skew.rehearse.scenario;

import com.google.re2j.Pattern;
import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlNodes;
import dev.skew.observe.relabel.RelabelConfig;
import dev.skew.observe.relabel.RelabelConfig.Action;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** The fields of a relabeling step, validated as Prometheus does. */
final class RelabelTable {
  static final Shape<String> LABEL_NAME =
      new ParsedShape<>("a label name", RelabelTable::labelName, name -> name);

  private static final Field<RelabelConfig, Action> ACTION =
      Field.of(
          "action",
          new ParsedShape<>("text", RelabelTable::action, RelabelTable::spelling),
          RelabelConfig::action,
          "One of " + String.join(", ", actions()) + ".");
  private static final Field<RelabelConfig, List<String>> SOURCE =
      Field.of(
          "source_labels",
          Shapes.list(LABEL_NAME, 0, 100),
          RelabelConfig::sourceLabels,
          "Labels whose values are joined to form the input.");
  private static final Field<RelabelConfig, String> SEPARATOR =
      Field.of(
          "separator", ParsedShape.TEXT, RelabelConfig::separator, "Placed between the values.");
  private static final Field<RelabelConfig, Pattern> REGEX =
      Field.of(
          "regex",
          ParsedShape.REGEX,
          RelabelConfig::regex,
          "RE2 expression that must match the whole input (default: `(.*)`).");
  private static final Field<RelabelConfig, Integer> MODULUS =
      Field.of(
          "modulus",
          Scalars.count(0, Integer.MAX_VALUE),
          RelabelConfig::modulus,
          "Modulus for hashmod.");
  private static final Field<RelabelConfig, String> TARGET =
      Field.of(
          "target_label",
          ParsedShape.TEXT,
          RelabelConfig::targetLabel,
          "Label to write or compare with.");
  private static final Field<RelabelConfig, String> REPLACEMENT =
      Field.of(
          "replacement",
          ParsedShape.TEXT,
          RelabelConfig::replacement,
          "Value to write; may refer to capture groups.");

  static final Shape<List<RelabelConfig>> STEPS =
      Shapes.list(
          ObjectShape.of(
                  "relabel-config", RelabelConfig.DEFAULT, "A relabeling step, as in Prometheus.")
              .with(ACTION, SOURCE, SEPARATOR, REGEX, MODULUS, TARGET, REPLACEMENT)
              .check(RelabelTable::check, ACTION, TARGET, MODULUS)
              .makeRecord(),
          0,
          200);

  private RelabelTable() {}

  private static String labelName(String text) {
    if (text.isEmpty()) {
      throw new IllegalArgumentException("a label name must not be empty");
    }
    return text;
  }

  private static String spelling(Action action) {
    return action.name().toLowerCase(Locale.ROOT);
  }

  private static List<String> actions() {
    return Stream.of(Action.values()).map(RelabelTable::spelling).toList();
  }

  private static Action action(String text) {
    if (!actions().contains(text.toLowerCase(Locale.ROOT))) {
      throw new IllegalArgumentException(
          "unknown relabel action \""
              + YamlNodes.shorten(text)
              + "\""
              + Suggestions.hint(text, actions()));
    }
    return Action.valueOf(text.toUpperCase(Locale.ROOT));
  }

  private static void check(Values values) {
    Action action = values.get(ACTION);
    List<Field<RelabelConfig, ?>> required =
        switch (action) {
          case HASHMOD -> List.of(TARGET, MODULUS);
          case REPLACE, LOWERCASE, UPPERCASE, KEEPEQUAL, DROPEQUAL -> List.of(TARGET);
          case KEEP, DROP, LABELMAP, LABELDROP, LABELKEEP -> List.of();
        };
    List<Field<RelabelConfig, ?>> forbidden =
        switch (action) {
          case LOWERCASE, UPPERCASE -> List.of(REPLACEMENT);
          case KEEPEQUAL, DROPEQUAL -> List.of(REGEX, MODULUS, SEPARATOR, REPLACEMENT);
          case LABELDROP, LABELKEEP -> List.of(SOURCE, TARGET, MODULUS, SEPARATOR, REPLACEMENT);
          case REPLACE, KEEP, DROP, HASHMOD, LABELMAP -> List.of();
        };
    required.stream()
        .filter(field -> isDefault(values, field))
        .forEach(field -> values.reject(field, "is required for the action " + spelling(action)));
    forbidden.stream()
        .filter(field -> !isDefault(values, field))
        .forEach(
            field ->
                values.reject(
                    field, "is not allowed for the action " + spelling(action) + "; remove it"));
  }

  private static boolean isDefault(Values values, Field<RelabelConfig, ?> field) {
    return Objects.equals(values.get(field), field.get().apply(RelabelConfig.DEFAULT));
  }
}
