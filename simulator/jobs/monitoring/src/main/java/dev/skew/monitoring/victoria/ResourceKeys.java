package dev.skew.monitoring.victoria;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.schema.Program;
import dev.skew.monitoring.schema.Schema;
import java.util.List;
import java.util.stream.Stream;

/** Checks the keys of the operator's resources. */
final class ResourceKeys {
  private static final Schema SCHEMA = Schema.read(ResourceKeys.class, "resources.yaml");

  private ResourceKeys() {}

  /**
   * The keys that the resource's kind does not have. They leave the behavior of these parts open.
   */
  static List<Objection> unknownIn(Manifest resource, List<Part> parts) {
    return SCHEMA
        .check(resource.spec(), resource.kind(), Program.lenient("a " + resource.kind()))
        .objections()
        .stream()
        .map(each -> each.against(parts))
        .toList();
  }

  /**
   * Yes if a map has none of some keys, which can affect wiring in ways that Skew does not follow.
   */
  static Conclusion lacks(ConfigFile map, String... keys) {
    return Stream.of(keys)
        .filter(
            key ->
                map.part(key)
                        .filter(
                            value -> value.descendants().anyMatch(each -> !each.text().isEmpty()))
                        .isPresent()
                    && !map.isFalse(key))
        .findFirst()
        .map(
            key ->
                Conclusion.unknown(Doubt.UNINTERPRETED_KEY, map.originAt(key).says("sets " + key)))
        .orElse(Conclusion.YES);
  }
}
