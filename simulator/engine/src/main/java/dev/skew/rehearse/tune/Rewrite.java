package dev.skew.rehearse.tune;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.promql.Durations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A usual correction of an alert, such as a guard. A tuning suggests it only if its runs confirm
 * it.
 *
 * @param why what it changes, for a reader of the rule
 * @param find searched in the expression, as Skew formats it
 * @param replacement for each match, with {@code $0} for the match and {@code $1} for a group
 * @param guard added to the end of the expression; empty for none
 * @param delayMillis by how much it delays the condition; {@code for} is shortened by as much
 */
public record Rewrite(
    String why, Pattern find, String replacement, String guard, long delayMillis) {

  private static final YamlTree.Kind KIND =
      new YamlTree.Kind("rewrite catalog", "a list of rewrites");

  /** Reads {@code rewrites.yaml} beside a class. */
  public static List<Rewrite> read(Class<?> owner) {
    String resource = "rewrites.yaml";
    Problems problems = new Problems(resource);
    YamlValue root = YamlValue.read(BundledText.read(owner, resource), KIND, problems);
    List<Rewrite> all = root == null ? List.of() : root.items().stream().map(Rewrite::of).toList();
    check(problems.count() == 0, "invalid rewrite catalog: %s", problems.inOrder());
    return all;
  }

  private static Rewrite of(YamlValue item) {
    Map<String, String> keys =
        CatalogItem.scalars(item.fields("why", "find", "replace", "guard", "delay"));
    return new Rewrite(
        keys.getOrDefault("why", ""),
        Pattern.compile(keys.getOrDefault("find", "")),
        keys.getOrDefault("replace", "$0"),
        keys.getOrDefault("guard", ""),
        Durations.parse(keys.getOrDefault("delay", "0s")));
  }

  /** The changed text without the guard; empty if the rewrite is not for this expression. */
  public Optional<String> applyTo(String expression) {
    Matcher match = find.matcher(expression);
    return match.find() ? Optional.of(match.replaceAll(replacement)) : Optional.empty();
  }
}
