package dev.skew.rehearse.ledger;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Another value for one setting of a scenario.
 *
 * @param path of the setting as problems name it: {@code store.keyspaces[0].versioning}
 * @param value a scalar, as it stands in a file
 */
public record Change(String path, String value) {

  private static final YamlTree.Kind KIND =
      new YamlTree.Kind("a scenario", "name, duration and topology");

  private static final Pattern STEP = Pattern.compile("\\[(\\d{1,4})]|([^.\\[\\]]+)");

  /** Replaces the one value, so that everything else stays in its place for messages. */
  String applyTo(String file, String text) throws BadFileException {
    Problems problems = new Problems(file);
    YamlValue root = YamlValue.read(text, KIND, problems);
    YamlValue setting = root == null ? null : below(root);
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

  private @Nullable YamlValue below(YamlValue root) {
    YamlValue at = root;
    Matcher step = STEP.matcher(path);
    while (at != null && step.find()) {
      at =
          step.group(1) == null
              ? at.entries().get(step.group(2))
              : item(at, Integer.parseInt(step.group(1)));
    }
    return at;
  }

  private static @Nullable YamlValue item(YamlValue list, int place) {
    List<YamlValue> items = list.items();
    return place < items.size() ? items.get(place) : null;
  }
}
