package dev.skew.rehearse.scenario;

import com.google.re2j.Pattern;
import dev.skew.kernel.text.YamlNodes;
import dev.skew.observe.binding.LabelRule;
import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;

/**
 * The labels of a binding: a list of attributes that keep their names, or a rule for each label.
 */
final class BindingLabelsShape implements Shape<Map<String, LabelRule>> {

  private static final Shape<String> LABEL =
      new ParsedShape<>("a label name", BindingLabelsShape::labelName, name -> name);
  private static final Shape<List<String>> ATTRIBUTES = Shapes.list(LABEL, 0, 20);

  private static final Shape<String> TEMPLATE =
      new ParsedShape<>("text", BindingLabelsShape::template, text -> text);
  private static final Field<LabelRule, String> FROM =
      Field.required(
          "from", TEMPLATE, LabelRule::template, "Text with attributes, such as `\"${status}\"`.");
  private static final Field<LabelRule, Map<Pattern, String>> MAP =
      Field.of(
          "map",
          new MapShape<>(ParsedShape.REGEX, ParsedShape.TEXT),
          rule -> Map.of(),
          "The first RE2 expression that matches gives the value; without a match, it is kept.");
  private static final Field<LabelRule, List<String>> ALWAYS =
      Field.of(
          "always",
          Shapes.list(ParsedShape.TEXT, 0, 20),
          rule -> List.of(),
          "Values whose series start at 0 instead of appearing with their first event.");

  private static final Shape<Map<String, LabelRule>> RULES =
      new MapShape<>(
          LABEL,
          new EitherShape<>(
              TEMPLATE,
              ObjectShape.of("label-rule", LabelRule.of(""), "Computes the value of a label.")
                  .with(FROM, MAP, ALWAYS)
                  .make(BindingLabelsShape::rule),
              LabelRule::of,
              rule -> rule,
              rule -> Optional.empty()));

  @Override
  public @Nullable Map<String, LabelRule> read(
      Node node, Place place, @Nullable Map<String, LabelRule> base) {
    if (node instanceof MappingNode) {
      return RULES.read(node, place, null);
    }
    List<String> names = ATTRIBUTES.read(node, place, null);
    if (names == null) {
      return null;
    }
    Map<String, LabelRule> rules = new TreeMap<>();
    names.forEach(name -> rules.put(name, LabelRule.of("${" + name + "}")));
    return rules;
  }

  private static LabelRule rule(Values values) {
    return new LabelRule(
        values.get(FROM),
        values.get(MAP).entrySet().stream()
            .map(each -> new LabelRule.Mapping(each.getKey(), each.getValue()))
            .toList(),
        values.get(ALWAYS));
  }

  private static String labelName(String text) {
    if (!Labels.isLegacyName(text)) {
      throw new IllegalArgumentException(
          "invalid label name \"%s\"; use letters, digits and underscores"
              .formatted(YamlNodes.shorten(text)));
    }
    if (text.startsWith("__") || text.equals("le")) {
      throw new IllegalArgumentException(
          "the label name %s is reserved; choose another".formatted(YamlNodes.shorten(text)));
    }
    return text;
  }

  private static String template(String text) {
    if (text.replaceAll("\\$\\{[^}]*}", "").contains("$")) {
      throw new IllegalArgumentException(
          "write an attribute as in \"${status}\", got " + YamlNodes.shorten(text));
    }
    return text;
  }

  @Override
  public Map<String, Object> schema(Map<String, Object> definitions) {
    return Map.of("oneOf", List.of(ATTRIBUTES.schema(definitions), RULES.schema(definitions)));
  }

  @Override
  public List<Shape<?>> parts() {
    return List.of(RULES);
  }

  @Override
  public String type() {
    return "list of attributes, or " + RULES.type();
  }

  @Override
  public String description() {
    return "a list of attributes, or a map of label names to values";
  }
}
