package dev.skew.observe.alert;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.BundledText;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The rule files that the Java API names. A new file needs no constant: its system lists it, and
 * {@code Model.ruleFiles()} returns it.
 */
public enum RulePack {
  TRUTH_HEALTH("truth-health.yml"),
  ASYNC_HEALTH("async-health.yml"),
  HOSTS("hosts.yml"),
  ETCD("etcd.yml"),
  STORE("store.yml"),
  MYSQL("mysql.yml"),
  KUBERNETES("kubernetes.yml"),
  TIME("time.yml"),
  /** Example rules with known defects, for comparison. */
  AS_PRINTED("as-printed.yml");

  /** The class path directory of the current rule files. */
  public static final String DIRECTORY = "/rules/";

  private final String fileName;

  RulePack(String fileName) {
    this.fileName = fileName;
  }

  /** Returns the file's name in the catalog. */
  public String fileName() {
    return fileName;
  }

  /** Returns the packs that monitor a run by default. */
  public static List<RulePack> standardPacks() {
    return Stream.of(values()).filter(pack -> pack != AS_PRINTED).toList();
  }

  public static List<RuleGroup> standard() {
    return standardPacks().stream().flatMap(pack -> pack.groups().stream()).toList();
  }

  /** Returns the sorted alert names of the default packs. */
  public static Set<String> alertNames() {
    return alertNames(standard());
  }

  /** Returns the sorted alert names of the given groups. */
  public static Set<String> alertNames(List<RuleGroup> groups) {
    Set<String> names = new TreeSet<>();
    for (RuleGroup group : groups) {
      for (Rule rule : group.rules()) {
        if (rule instanceof Rule.Alerting) {
          names.add(rule.name());
        }
      }
    }
    return names;
  }

  public List<RuleGroup> groups() {
    return groups(DIRECTORY);
  }

  /** The rules of the version of this file in a class path directory. */
  public List<RuleGroup> groups(String directory) {
    try {
      return RuleFile.read(fileName, text(directory), RuleFile.Dialect.DEFAULT).groups();
    } catch (BadFileException e) {
      throw new IllegalStateException("invalid built-in rule file: " + e.getMessage(), e);
    }
  }

  public String text() {
    return text(DIRECTORY);
  }

  /** The text of the version of this file in a class path directory. */
  public String text(String directory) {
    return BundledText.read(RulePack.class, directory + fileName);
  }
}
