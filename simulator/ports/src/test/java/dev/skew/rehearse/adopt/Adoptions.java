package dev.skew.rehearse.adopt;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.rehearse.scenario.MonitoringProfile;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adopts rules that are written on one line each. */
final class Adoptions {
  private Adoptions() {}

  /** Each rule is the expression of an alert, or a rule in YAML if it starts with a brace. */
  static List<RuleGroup> groups(String... rules) {
    return read("groups: [{ name: a, rules: [%s] }]".formatted(list(rules)));
  }

  static String list(String... rules) {
    return Stream.of(rules)
        .map(each -> each.startsWith("{") ? each : "{ alert: A, expr: '" + each + "' }")
        .collect(Collectors.joining(", "));
  }

  static List<RuleGroup> read(String text) {
    try {
      return RuleFile.read("rules.yml", text, RuleFile.Dialect.DEFAULT).groups();
    } catch (BadFileException e) {
      throw new AssertionError(e);
    }
  }

  static Adoption of(String... rules) {
    return Adoption.of(groups(rules), MonitoringProfile.DEFAULT);
  }

  /** The last alert. */
  static AdoptedAlert alert(String... rules) {
    List<AdoptedAlert> all = of(rules).alerts();
    return all.get(all.size() - 1);
  }

  static Adoption under(String profile, String... rules) throws BadFileException {
    return Adoption.of(groups(rules), MonitoringProfile.read("profile.yml", profile));
  }
}
