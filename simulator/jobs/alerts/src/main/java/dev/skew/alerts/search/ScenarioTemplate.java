package dev.skew.alerts.search;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.compose.ScenarioSections;
import dev.skew.rehearse.scenario.Scenario;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A scenario's text without its timeline and expectations. The search fills those in, so every run
 * corresponds to a file that a user can run.
 */
record ScenarioTemplate(ScenarioSections sections) {

  static ScenarioTemplate of(String file, String text, Scenario scenario) throws BadFileException {
    return new ScenarioTemplate(new ScenarioSections(file, text, scenario));
  }

  /** Renders a scenario with the given timeline entries and expectations. */
  String scenario(String name, int seconds, List<String> timeline, List<String> expect) {
    YamlWriter yaml = sections.begin(name, seconds);
    ScenarioSections.writeList(yaml, "timeline", timeline);
    ScenarioSections.writeList(yaml, "expect", expect);
    return yaml.toString();
  }

  static boolean isWellFormed(String text) {
    return YamlTree.read(text, ScenarioSections.KIND, new Problems("")) != null;
  }

  /** The explicit {@code count} of each node group, by group index. */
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

  /** A copy with another count for a group; empty if the text cannot be edited that way. */
  Optional<ScenarioTemplate> withCount(int group, int count) {
    YamlValue value = groups().get(group).entries().get("count");
    try {
      return value == null
          ? Optional.empty()
          : Optional.of(of("", value.replacedBy(String.valueOf(count)), sections.scenario()));
    } catch (BadFileException e) {
      return Optional.empty();
    }
  }

  private List<YamlValue> groups() {
    return sections.root().itemsAt("topology", "nodes");
  }
}
