package dev.skew.monitoring.prometheus;

import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.schema.Program;
import dev.skew.observe.promql.Quotes;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects what one Prometheus refuses, with the requirements that several sections share. */
final class Refusals {
  private final Program program;
  private final Set<Objection> objections = new LinkedHashSet<>();

  Refusals(Program program) {
    this.program = program;
  }

  List<Objection> all() {
    return List.copyOf(objections);
  }

  void add(Objection objection) {
    objections.add(objection);
  }

  void add(Origin place, String what, String fix) {
    add(program.refuses(place, what, fix));
  }

  /** Prometheus 3 accepts any name that is not empty. */
  void requireLabelName(String name, ConfigFile place) {
    if (name.isEmpty()
        || (program.isBefore(3, 0)
            && !Quotes.isLegacyLabelName(name)
            && !Placeholders.areIn(name))) {
      add(place.origin(), "this label name", "use letters, digits and _, with no leading digit");
    }
  }

  void requireLabelNames(Map<String, ConfigFile> labels) {
    labels.forEach(this::requireLabelName);
  }

  void requireFixedDirectory(ConfigFile pattern) {
    if (FileNames.directory(pattern.text()).contains("*")) {
      add(pattern.origin(), "a * in the directory of a pattern", "list each directory");
    }
  }

  /** The alternatives of a template can repeat a name. */
  void requireDistinct(List<ConfigFile> entries, String key, String noun) {
    Set<String> names = new HashSet<>(); // never iterated
    for (ConfigFile entry : entries) {
      String name = entry.text(key);
      if (Placeholders.isLiteral(name) && !entry.hasOptionalBlocks() && !names.add(name)) {
        add(entry.origin(), "a second " + noun + " named " + name, "rename or remove one");
      }
    }
  }
}
