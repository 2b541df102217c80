package dev.skew.rehearse.compose;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.JsonText;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.scenario.Assumptions;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * A scenario's text without its timeline and expectations. A search or a generated incident fills
 * those in, so every run corresponds to a file that a user can run.
 */
public final class ScenarioTemplate {

  private static final YamlTree.Kind KIND =
      new YamlTree.Kind("a scenario", "name, duration and topology");

  /** Keys that relate to the timeline or are regenerated. */
  private static final Set<String> REWRITTEN =
      Set.of(
          "name",
          "description",
          "teaches",
          "assumptions",
          "model",
          "duration",
          "timeline",
          "expect",
          "drill");

  private final String text;
  private final Model model;
  private final List<String> assumptions;
  private final List<String> kept = new ArrayList<>();
  private final List<String> expectations = new ArrayList<>();

  private ScenarioTemplate(String text, Model model, List<String> assumptions) {
    this.assumptions = assumptions;
    this.model = model;
    this.text = text;
  }

  /**
   * Splits a scenario into its top-level keys.
   *
   * @param text a valid scenario
   * @param model is named in findings, so that they reproduce after an upgrade
   */
  public static ScenarioTemplate of(String file, String text, Model model) throws BadFileException {
    return of(file, text, model, List.of());
  }

  /** The same for the text of a scenario, with the assumptions that hold without its timeline. */
  public static ScenarioTemplate of(String file, String text, Scenario scenario)
      throws BadFileException {
    return of(file, text, scenario.model(), Assumptions.withoutTimeline(scenario));
  }

  private static ScenarioTemplate of(
      String file, String text, Model model, List<String> assumptions) throws BadFileException {
    Problems problems = new Problems(file);
    ScenarioTemplate template = new ScenarioTemplate(text, model, assumptions);
    if (YamlTree.read(text, KIND, problems) instanceof MappingNode root) {
      Map<String, String> sections = YamlTree.sections(text, root);
      for (NodeTuple entry : root.getValue()) {
        if (entry.getKeyNode() instanceof ScalarNode key) {
          template.add(key, entry.getValueNode(), sections.getOrDefault(key.getValue(), ""));
        }
      }
      if (!text.startsWith("{", template.start(root))) {
        return template;
      }
      problems.add(
          1,
          1,
          "",
          "this command requires block-style YAML; put each top-level key on its own line");
    }
    problems.throwIfAny();
    return template;
  }

  private void add(ScalarNode key, Node value, String section) {
    if (!REWRITTEN.contains(key.getValue())) {
      kept.add(stripComments(section));
    } else if (key.getValue().equals("expect") && value instanceof SequenceNode list) {
      List<Node> items = list.getValue();
      for (int i = 0; i < items.size(); i++) {
        int next = i + 1 < items.size() ? start(items.get(i + 1)) : start(key) + section.length();
        boolean isFlow = list.getFlowStyle() == FlowStyle.FLOW;
        int end = isFlow ? YamlTree.offset(text, items.get(i).getEndMark()) : next;
        expectations.add(item(start(items.get(i)), end));
      }
    }
  }

  /** A list item, unindented. */
  private String item(int start, int end) {
    int column = start - (text.lastIndexOf('\n', start - 1) + 1);
    String source = text.substring(start, end).replace("\n" + " ".repeat(column), "\n");
    return stripComments(source).replaceFirst("\n\\s*-\\s*$", "").strip();
  }

  /** Removes full-line comments, which may describe removed content. */
  private static String stripComments(String source) {
    return source.replaceAll("(?m)^\\s*#.*\n?", "").replaceAll("\n\\s*\n", "\n").stripTrailing();
  }

  private int start(Node node) {
    return YamlTree.offset(text, node.getStartMark());
  }

  /** The items of {@code expect}, in order. */
  public List<String> expectations() {
    return expectations;
  }

  /** Starts a scenario with everything that precedes its timeline. */
  public YamlWriter begin(String name, int seconds) {
    YamlWriter yaml =
        new YamlWriter()
            .put("name", name)
            .put("model", model.number())
            .put("duration", Quantities.duration(Duration.ofSeconds(seconds)));
    writeList(
        yaml,
        "assumptions",
        Assumptions.sentences(assumptions).stream().map(JsonText::of).toList());
    kept.forEach(yaml::source);
    return yaml;
  }

  /** Renders a scenario with the given timeline entries and expectations. */
  public String scenario(String name, int seconds, List<String> timeline, List<String> expect) {
    YamlWriter yaml = begin(name, seconds);
    writeList(yaml, "timeline", timeline);
    writeList(yaml, "expect", expect);
    return yaml.toString();
  }

  private static void writeList(YamlWriter yaml, String key, List<String> items) {
    if (!items.isEmpty()) {
      yaml.begin(key);
      items.forEach(each -> yaml.beginItem().source(each).end());
      yaml.end();
    }
  }

  public static boolean isWellFormed(String text) {
    return YamlTree.read(text, KIND, new Problems("")) != null;
  }

  /** The explicit {@code count} of each node group, by group index. */
  public Map<Integer, Integer> counts() {
    Map<Integer, Integer> counts = new LinkedHashMap<>();
    List<YamlValue> groups = groups();
    for (int i = 0; i < groups.size(); i++) {
      YamlValue count = groups.get(i).entries().get("count");
      if (count != null) {
        counts.put(i, Integer.parseInt(count.text()));
      }
    }
    return counts;
  }

  /** A copy with another count for a group; empty if the text cannot be edited that way. */
  public Optional<ScenarioTemplate> withCount(int group, int count) {
    YamlValue value = groups().get(group).entries().get("count");
    try {
      return value == null
          ? Optional.empty()
          : Optional.of(of("", value.replacedBy(String.valueOf(count)), model, assumptions));
    } catch (BadFileException e) {
      return Optional.empty();
    }
  }

  private List<YamlValue> groups() {
    YamlValue root = YamlValue.read(text, KIND, new Problems(""));
    return root == null ? List.of() : root.itemsAt("topology", "nodes");
  }
}
