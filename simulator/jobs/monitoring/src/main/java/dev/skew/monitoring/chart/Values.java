package dev.skew.monitoring.chart;

import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Repository;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads values as the templates of charts do. */
public final class Values {
  private Values() {}

  /** The defaults in a resource of this package, as if they were written where the release is. */
  public static Mapping defaults(String resource, Release release) {
    Problems problems = new Problems(resource);
    YamlValue root =
        YamlValue.readAll(
                BundledText.read(Values.class, resource),
                new YamlTree.Kind(resource, "a map"),
                problems)
            .get(0);
    return ConfigTree.mapOf(
        new ConfigFile(resource, root, problems, line -> release.origin(), Set.of(), false));
  }

  public static Mapping map(ConfigFile values, String... keys) {
    return values
        .part(keys)
        .map(ConfigTree::mapOf)
        .orElseGet(() -> ConfigTree.emptyMap(values.origin()));
  }

  /** A value that a template takes as true: one that is not empty, zero or false. */
  static Optional<ConfigFile> given(ConfigFile values, String... keys) {
    return values
        .part(keys)
        .filter(
            each ->
                each.root().isScalar()
                    ? !List.of("", "0", "false").contains(each.text())
                    : !each.items().isEmpty() || !each.entries().isEmpty());
  }

  public static Optional<String> text(ConfigFile values, String... keys) {
    return given(values, keys).map(ConfigFile::text);
  }

  /** The entries of the listed keys that are {@link #given}. */
  static Mapping pick(ConfigFile values, List<String> keys) {
    Mapping picked = ConfigTree.emptyMap(values.origin());
    for (String key : keys) {
      picked = picked.withCopy(key, given(values, key));
    }
    return picked;
  }

  /** The value itself, or the YAML in it if it is a text. None if that is templated as a whole. */
  static List<ConfigFile> documentsIn(ConfigFile value) {
    return value.root().isScalar()
        ? Repository.parse(value, value.text()).stream()
            .filter(each -> !each.root().isScalar())
            .toList()
        : List.of(value);
  }

  /** The name that charts conventionally give their objects. */
  public static String fullName(ConfigFile values, String chart, String release, int maxLength) {
    String name = text(values, "nameOverride").orElse(chart);
    String full =
        text(values, "fullnameOverride")
            .orElse(release.contains(name) ? release : release + "-" + name);
    return Placeholders.areIn(full)
        ? full
        : full.substring(0, Math.min(full.length(), maxLength)).replaceFirst("-$", "");
  }

  /** The last known version of the major release of Prometheus that a chart installs. */
  static Optional<String> prometheusVersion(Release release, int firstWithPrometheus3) {
    return release
        .majorVersion()
        .map(major -> major < firstWithPrometheus3 ? "v2.55.1" : "v3.14.0");
  }
}
