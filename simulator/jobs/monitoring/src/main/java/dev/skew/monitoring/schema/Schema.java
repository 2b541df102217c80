package dev.skew.monitoring.schema;

import dev.skew.kernel.text.BundledYaml;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Version;
import dev.skew.monitoring.repository.ConfigFile;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The keys and types of a configuration format, read from a file such as this:
 *
 * <pre>
 * newest: "3.14"                    # the last version that the file describes
 * sections:
 *   job:
 *     includes: [http_client]       # has the keys of these sections too
 *     keys:
 *       job_name: text              # or any, boolean, number, count, size, duration, regex
 *       tls_config: tls             # another section
 *       static_configs: [group]     # a list
 *       params: { map: [text] }     # a map with any keys
 *       role: { enum: [pod, node] }
 *     required: [job_name]
 *     exclusive: [[token, token_file]]
 *     since: { params: "2.43" }     # the first version with a key
 *     removed: { role: "3.0" }      # the first version without it
 *     open: true                    # has further keys, so only misspellings are reported
 * </pre>
 */
public final class Schema {
  private final Map<String, Section> sections = new LinkedHashMap<>();
  private final Optional<Version> newest;

  private Schema(YamlValue source) {
    Map<String, YamlValue> all = Objects.requireNonNull(source.at("sections")).peekEntries();
    all.keySet().forEach(name -> sections.put(name, Section.read(name, all)));
    newest = Version.parse(source.textAt("newest"), Origin.ASSUMED);
  }

  /** Reads a resource in the package of a class. */
  public static Schema read(Class<?> owner, String file) {
    return BundledYaml.beside(owner, file).read(Schema::new);
  }

  /** Checks a value as a section. Null and placeholders fit every type. */
  public Validation check(ConfigFile value, String section, Program program) {
    Validation validation = new Validation(this, program);
    validation.check(value, "the configuration", new ValueType.Named(section));
    return validation;
  }

  Section section(String name) {
    return Objects.requireNonNull(sections.get(name), () -> "no section is named " + name);
  }

  boolean hasKeyInAnySection(String key) {
    return sections.values().stream().anyMatch(each -> each.keys().containsKey(key));
  }

  /** Whether the program is known to be no newer than this description. */
  boolean hasAllKeysOf(Program program) {
    return newest.filter(last -> program.isBefore(last.major(), last.minor() + 1)).isPresent();
  }
}
