package dev.skew.rehearse.search;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.scenario.Model;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * A scenario's text without what happens in it: who is there and what clients do. The search writes
 * a timeline and expectations to it, so that whatever it has run is a file that a user can run.
 */
final class Stage {

  private static final YamlTree.Kind KIND =
      new YamlTree.Kind("a scenario", "name, duration and topology");

  /** What speaks of the timeline, or is written anew. */
  private static final Set<String> REWRITTEN =
      Set.of("name", "description", "teaches", "model", "duration", "timeline", "expect", "drill");

  private final String text;
  private final Model model;
  private final List<String> kept = new ArrayList<>();
  private final List<String> expectations = new ArrayList<>();

  private Stage(String text, Model model) {
    this.model = model;
    this.text = text;
  }

  /**
   * Takes a scenario apart.
   *
   * @param text of a scenario that has been read without problems
   * @param model is named in findings, so that they reproduce after an upgrade
   */
  static Stage of(String file, String text, Model model) throws BadFileException {
    Problems problems = new Problems(file);
    Stage stage = new Stage(text, model);
    if (YamlTree.read(text, KIND, problems) instanceof MappingNode root) {
      List<NodeTuple> entries = root.getValue();
      for (int i = 0; i < entries.size(); i++) {
        int end = i + 1 < entries.size() ? start(entries.get(i + 1).getKeyNode()) : text.length();
        stage.add(entries.get(i), end);
      }
      if (!text.startsWith("{", start(root))) {
        return stage;
      }
      problems.add(
          1, 1, "", "search requires block-style YAML; put each top-level key on its own line");
    }
    problems.throwIfAny();
    return stage;
  }

  private void add(NodeTuple entry, int end) {
    String key = text.substring(start(entry.getKeyNode()), start(entry.getValueNode()));
    String name = key.substring(0, Math.max(0, key.indexOf(':'))).strip();
    if (!REWRITTEN.contains(name)) {
      kept.add(uncommented(text.substring(start(entry.getKeyNode()), end)));
    } else if (name.equals("expect") && entry.getValueNode() instanceof SequenceNode list) {
      List<Node> items = list.getValue();
      for (int i = 0; i < items.size(); i++) {
        int next = i + 1 < items.size() ? start(items.get(i + 1)) : end;
        expectations.add(item(start(items.get(i)), next));
      }
    }
  }

  /** An item of a list with its lines moved to the margin. */
  private String item(int start, int end) {
    int column = start - (text.lastIndexOf('\n', start - 1) + 1);
    String source = text.substring(start, end).replace("\n" + " ".repeat(column), "\n");
    return uncommented(source).replaceFirst("\n\\s*-\\s*$", "").strip();
  }

  /** Comments on lines of their own speak of what is there no more. */
  private static String uncommented(String source) {
    return source.replaceAll("(?m)^\\s*#.*\n?", "").replaceAll("\n\\s*\n", "\n").stripTrailing();
  }

  private static int start(Node node) {
    return node.getStartMark().map(Mark::getIndex).orElse(0);
  }

  /** The items of {@code expect}, in their order. */
  List<String> expectations() {
    return expectations;
  }

  /**
   * The text of a scenario on this stage.
   *
   * @param timeline its entries
   * @param expect its expectations
   */
  String scenario(String name, int seconds, List<String> timeline, List<String> expect) {
    StringBuilder scenario = new StringBuilder("name: ").append(name);
    scenario.append("\nmodel: ").append(model.number());
    scenario.append("\nduration: ").append(PlacedFault.seconds(seconds)).append('\n');
    kept.forEach(each -> scenario.append(each).append('\n'));
    list(scenario, "timeline", timeline);
    list(scenario, "expect", expect);
    return scenario.toString();
  }

  private static void list(StringBuilder scenario, String key, List<String> items) {
    if (!items.isEmpty()) {
      scenario.append(key).append(":\n");
      items.forEach(
          each -> scenario.append("  - ").append(each.replace("\n", "\n    ")).append('\n'));
    }
  }

  /** The groups of nodes that are more than one, with how many they are. */
  Map<Integer, Integer> counts() {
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

  /** The same with fewer nodes in a group; empty where the text cannot be changed so. */
  Optional<Stage> withCount(int group, int count) {
    YamlValue value = groups().get(group).entries().get("count");
    try {
      return value == null
          ? Optional.empty()
          : Optional.of(of("", value.replacedBy(String.valueOf(count)), model));
    } catch (BadFileException e) {
      return Optional.empty();
    }
  }

  private List<YamlValue> groups() {
    YamlValue root = YamlValue.read(text, KIND, new Problems(""));
    YamlValue topology = root == null ? null : root.entries().get("topology");
    YamlValue nodes = topology == null ? null : topology.entries().get("nodes");
    return nodes == null ? List.of() : nodes.items();
  }
}
