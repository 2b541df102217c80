package dev.skew.alerts.ledger;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.compose.ScenarioSections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An override of one scenario setting.
 *
 * @param path the setting's path as in error messages: {@code store.keyspaces[0].versioning}
 * @param value a scalar in YAML syntax
 */
public record SettingOverride(String path, String value) {

  private static final Pattern STEP = Pattern.compile("\\[(\\d{1,4})]|([^.\\[\\]]+)");

  /** Replaces only that value, so that all other positions stay valid for error messages. */
  String applyTo(String file, String text) throws BadFileException {
    Problems problems = new Problems(file);
    YamlValue root = YamlValue.read(text, ScenarioSections.KIND, problems);
    YamlValue setting = root == null ? null : resolve(root);
    if (root != null && setting == null && problems.count() == 0) {
      problems.add(
          1,
          1,
          path,
          "is changed by the decision but not set in the scenario; add its baseline value");
    }
    String changed = setting == null ? text : setting.replacedBy(value);
    problems.throwIfAny();
    return changed;
  }

  private @Nullable YamlValue resolve(YamlValue root) {
    YamlValue node = root;
    Matcher step = STEP.matcher(path);
    while (node != null && step.find()) {
      node =
          step.group(1) == null
              ? node.entries().get(step.group(2))
              : item(node, Integer.parseInt(step.group(1)));
    }
    return node;
  }

  private static @Nullable YamlValue item(YamlValue list, int index) {
    List<YamlValue> items = list.items();
    return index < items.size() ? items.get(index) : null;
  }
}
