package dev.skew.monitoring.schema;

import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Spellings;
import dev.skew.monitoring.repository.ConfigFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The result of checking a value against a {@link Schema}. Its messages quote no values. */
public final class Validation {
  private final Schema schema;
  private final Program program;
  private final List<Objection> objections = new ArrayList<>();
  private final Map<String, List<ConfigFile>> bySection = new HashMap<>(); // never iterated

  Validation(Schema schema, Program program) {
    this.schema = schema;
    this.program = program;
  }

  /** They name no parts yet. */
  public List<Objection> objections() {
    return List.copyOf(objections);
  }

  /** The maps that were read as a section, for the rules that a schema cannot state. */
  public List<ConfigFile> valuesOf(String section) {
    return List.copyOf(bySection.getOrDefault(section, List.of()));
  }

  void check(ConfigFile value, String name, ValueType type) {
    if (value.root().isEmpty() || Placeholders.areIn(value.text())) {
      return;
    }
    if (!type.accepts(value.root())) {
      refuse(value.origin(), name + ", which must be " + type.description(), "correct the value");
    } else if (type instanceof ValueType.ListOf list) {
      value.items().forEach(item -> checkItem(item, name, list.item()));
    } else if (type instanceof ValueType.MapOf map) {
      checkDuplicates(value);
      value.entries().values().forEach(each -> check(each, "a value of " + name, map.entry()));
    } else if (type instanceof ValueType.Named named) {
      bySection.computeIfAbsent(named.section(), key -> new ArrayList<>()).add(value);
      checkDuplicates(value);
      checkSection(value, name, schema.section(named.section()));
    }
  }

  private void checkItem(ConfigFile item, String list, ValueType type) {
    if (item.root().isEmpty() && type instanceof ValueType.Named && program.isStrict()) {
      refuse(item.origin(), "an empty entry of " + list, "remove the entry");
    }
    check(item, "an entry of " + list, type);
  }

  private void checkDuplicates(ConfigFile map) {
    for (YamlValue key : map.root().repeatedKeys()) {
      if (program.isStrict() && !Placeholders.areIn(key.text())) {
        refuse(
            map.originOf(key), "a second key " + shown(key.text()), "merge the two, or remove one");
      }
    }
  }

  private void checkSection(ConfigFile map, String name, Section section) {
    int earlier = objections.size();
    Map<String, ConfigFile> entries = map.entries();
    entries.forEach((key, value) -> checkEntry(key, value, section));
    // A key that is misspelled or templated may be the one that is missing.
    if (objections.size() == earlier && entries.keySet().stream().noneMatch(Placeholders::areIn)) {
      section.required().stream()
          .filter(key -> !isSet(entries.get(key)))
          .forEach(key -> refuse(map.origin(), name + " without " + key, "add " + key));
    }
    for (List<String> group : section.exclusive()) {
      List<String> present = group.stream().filter(key -> isSet(entries.get(key))).toList();
      if (!map.hasOptionalBlocks()
          && present.stream().filter(key -> !Placeholders.areIn(map.text(key))).count() > 1) {
        refuse(
            map.originAt(present.get(1)),
            String.join(" together with ", present),
            "keep only one of them");
      }
    }
  }

  private static boolean isSet(@Nullable ConfigFile value) {
    return value != null
        && (value.root().isMap() || !value.text().isEmpty() || !value.items().isEmpty());
  }

  private void checkEntry(String name, ConfigFile value, Section section) {
    Section.Key key = section.keys().get(name);
    if (key == null) {
      if (!Placeholders.areIn(name)) {
        checkUnknownKey(name, value.origin(), section);
      }
    } else if (key.since()
        .filter(first -> program.isBefore(first.major(), first.minor()))
        .isPresent()) {
      rejectKey(name, value.origin(), "remove it, or upgrade to version " + key.since().get());
    } else if (key.removed()
        .filter(end -> program.isAtLeast(end.major(), end.minor()))
        .isPresent()) {
      rejectKey(name, value.origin(), "remove it; version " + key.removed().get() + " dropped it");
    } else {
      check(value, name, key.type());
    }
  }

  private void checkUnknownKey(String name, Origin place, Section section) {
    Optional<String> meant =
        section.keys().keySet().stream()
            .filter(each -> Spellings.isMisspelling(name, each))
            .findFirst();
    if (meant.isPresent()) {
      rejectKey(name, place, "write " + meant.get());
      return;
    }
    if (section.isOpen()) {
      return;
    }
    if (schema.hasKeyInAnySection(name) || schema.hasAllKeysOf(program)) {
      boolean isHeader = name.equals("subject") && section.keys().containsKey("smarthost");
      rejectKey(
          name,
          place,
          isHeader ? "write it as Subject under headers" : "check its name and its indentation");
    } else {
      objections.add(
          Objection.Kind.UNINTERPRETED_KEY.at(
              place,
              "Skew does not know the key " + shown(name) + " here",
              "check that your version has this key, or remove it"));
    }
  }

  private void rejectKey(String name, Origin place, String fix) {
    String what =
        name.startsWith("-") ? "the flag " + shown(name) : "the key " + shown(name) + " here";
    objections.add(
        program.isStrict()
            ? Objection.Kind.REFUSED_KEY.at(place, program + " refuses " + what, fix)
            : Objection.Kind.IGNORED_KEY.at(place, program + " does not have " + what, fix));
  }

  /** Without the space after its colon, a key includes its value, which can be a credential. */
  private static String shown(String key) {
    return key.replaceFirst("(?s)([^\\w.-]).+", "$1...");
  }

  private void refuse(Origin place, String what, String fix) {
    objections.add(program.refuses(place, what, fix));
  }
}
