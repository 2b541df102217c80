package dev.skew.monitoring.rules;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.Subject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lists of rule groups, or of plain rules, from which a template makes a rule file. */
public final class GroupLists {

  private static final Set<String> RULE_KEYS =
      Set.of("alert", "record", "expr", "for", "keep_firing_for", "labels", "annotations");

  private GroupLists() {}

  /** The rule file that a value becomes; empty unless it is such a list. */
  public static Optional<ConfigFile> asRuleFile(ConfigFile value) {
    return groupsIn(value)
        .map(
            groups ->
                ConfigTree.emptyMap(value.origin())
                    .with("groups", groups)
                    .toFile(value.origin().source(), Set.of(Subject.RULES), isTemplate(value)));
  }

  private static Optional<ConfigTree> groupsIn(ConfigFile value) {
    boolean hasGroups =
        value.items().stream()
            .filter(group -> group.has("name"))
            .flatMap(group -> group.items("rules").stream())
            .anyMatch(GroupLists::isRule);
    if (hasGroups) {
      return Optional.of(ConfigTree.of(value));
    }
    if (value.items().isEmpty() || !value.items().stream().allMatch(GroupLists::isPlainRule)) {
      return Optional.empty();
    }
    ConfigTree group =
        ConfigTree.emptyMap(value.origin())
            .with("name", "rules")
            .with("rules", ConfigTree.of(value));
    return Optional.of(new ConfigTree.Sequence(List.of(group), value.origin()));
  }

  private static boolean isRule(ConfigFile item) {
    return item.entries().containsKey("expr") && (item.has("alert") || item.has("record"));
  }

  /** Any other key shows that a template builds the rule, and may change it. */
  private static boolean isPlainRule(ConfigFile item) {
    return isRule(item) && RULE_KEYS.containsAll(item.entries().keySet());
  }

  /** Many charts pass their rules through Helm's function {@code tpl}. */
  private static boolean isTemplate(ConfigFile list) {
    return list.isTemplate()
        || list.descendants().anyMatch(each -> each.text("expr").contains("{{"));
  }
}
