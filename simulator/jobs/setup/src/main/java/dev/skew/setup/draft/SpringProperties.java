package dev.skew.setup.draft;

import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.init.Setting;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The properties that a component gives Spring Boot, with the precedence and the relaxed names of
 * its "Externalized Configuration".
 */
final class SpringProperties {

  private static final Pattern OPTION =
      Pattern.compile("(?<![\\w-])(--|-D)([\\w.-]++)=[\"']?([^\\s\"']*+)");
  private static final Pattern LINE = Pattern.compile("(?m)^[ \\t]*+([\\w.-]++)[ \\t]*+[=:]");
  private static final YamlTree.Kind KIND = new YamlTree.Kind("a configuration", "properties");

  /** No property of interest has more parts. */
  private static final int MAX_DEPTH = 6;

  /** The sources of properties, from the highest precedence to the lowest. */
  private enum Source {
    ARGUMENT,
    JSON,
    SYSTEM_PROPERTY,
    VARIABLE,
    FILE
  }

  /**
   * The value is empty if it is secret or missing, or in a file, whose profile may not be active.
   */
  private record Stated(Source source, Optional<String> value) {}

  private final Map<String, Stated> byName = new HashMap<>(); // never iterated

  SpringProperties(List<Setting> settings) {
    settings.forEach(this::read);
  }

  boolean has(String name) {
    return byName.containsKey(relaxed(name));
  }

  /** Returns empty unless a known value is a whole number. */
  Optional<Integer> number(String name) {
    return value(name).filter(text -> text.matches("-?\\d{1,9}")).map(Integer::valueOf);
  }

  /** Returns empty unless a known value is true or false. */
  Optional<Boolean> flag(String name) {
    return value(name)
        .filter(text -> text.matches("(?i)true|on|yes|1|false|off|no|0"))
        .map(text -> text.matches("(?i)true|on|yes|1"));
  }

  private Optional<String> value(String name) {
    return Optional.ofNullable(byName.get(relaxed(name))).flatMap(Stated::value);
  }

  private static String relaxed(String name) {
    return name.replaceAll("[-_.]", "").toLowerCase(Locale.ROOT);
  }

  private void read(Setting setting) {
    if (setting.origin() == Setting.Origin.FILE) {
      LINE.matcher(setting.value())
          .results()
          .forEach(line -> put(setting, Source.FILE, line.group(1), ""));
      readDocuments(setting, Source.FILE);
    } else if (relaxed(setting.key()).equals(relaxed("spring.application.json"))) {
      readDocuments(setting, Source.JSON);
    } else {
      put(setting, Source.VARIABLE, setting.key(), setting.value());
      for (MatchResult option : OPTION.matcher(setting.value()).results().toList()) {
        Source source = option.group(1).equals("--") ? Source.ARGUMENT : Source.SYSTEM_PROPERTY;
        put(setting, source, option.group(2), option.group(3));
      }
    }
  }

  /** A text that is neither YAML nor JSON has no documents. */
  private void readDocuments(Setting setting, Source source) {
    for (YamlValue document : YamlValue.readAll(setting.value(), KIND, new Problems(""))) {
      readTree(setting, source, document, "", 1);
    }
  }

  private void readTree(Setting setting, Source source, YamlValue tree, String prefix, int depth) {
    tree.peekEntries()
        .forEach(
            (key, value) -> {
              if (!value.isMap()) {
                put(setting, source, prefix + key, tree.textAt(key));
              } else if (depth < MAX_DEPTH) {
                readTree(setting, source, value, prefix + key + ".", depth + 1);
              }
            });
  }

  private void put(Setting setting, Source source, String name, String value) {
    boolean isKnown =
        setting.origin() == Setting.Origin.VARIABLE || setting.origin() == Setting.Origin.ARGUMENTS;
    byName.merge(
        relaxed(name),
        new Stated(source, isKnown ? Optional.of(value.strip()) : Optional.empty()),
        (old, added) -> added.source.compareTo(old.source) <= 0 ? added : old);
  }
}
