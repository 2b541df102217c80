package dev.skew.monitoring.release;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Repository;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Adds values to a release, and records those that cannot be read. */
record Layers(Repository repository) {
  /** Stands for a value that is known only at deployment. */
  static final String UNKNOWN_VALUE = "${VALUE}";

  private static final Pattern SEPARATOR = Pattern.compile("(?<!\\\\)\\.");
  private static final Pattern INDEX = Pattern.compile("\\[(\\d{1,4})]");
  private static final int MAX_DEPTH = 20;

  Release addFile(Release release, Optional<String> file, Origin reference) {
    boolean isBlank =
        file.filter(name -> repository.files().containsKey(name))
            .map(repository::linesOf)
            .filter(
                lines ->
                    !lines.isEmpty()
                        && lines.stream().allMatch(line -> line.isBlank() || line.startsWith("#")))
            .isPresent();
    return isBlank
        ? release
        : add(release, file.map(repository::documentsOf).orElse(List.of()), reference);
  }

  /** Adds a map, or a text that holds one. */
  static Release addInline(Release release, Optional<ConfigFile> values) {
    return values
        .filter(each -> each.root().isMap() || !each.text().isBlank())
        .map(
            each ->
                add(
                    release,
                    each.root().isScalar() ? Repository.parse(each, each.text()) : List.of(each),
                    each.origin()))
        .orElse(release);
  }

  static Release add(Release release, List<ConfigFile> documents, Origin reference) {
    List<ConfigFile> maps =
        documents.stream().filter(each -> each.root().isMap() && !each.has("sops")).toList();
    return maps.isEmpty() ? addUnknown(release, reference) : release.plus(maps);
  }

  static Release addUnknown(Release release, Origin reference) {
    return release.lacking(reference.says("gives the release values that Skew cannot read"));
  }

  /** Sets one value at a path such as {@code a.b[0].c}, as {@code helm --set} does. */
  static Release set(Release release, String path, String text, Origin origin) {
    List<String> keys =
        SEPARATOR
            .splitAsStream(INDEX.matcher(path).replaceAll(".$1"))
            .map(key -> key.replace("\\", ""))
            .toList();
    if (path.isEmpty() || keys.isEmpty() || keys.size() > MAX_DEPTH || Placeholders.areIn(path)) {
      return addUnknown(release, origin);
    }
    ConfigTree value =
        new ConfigTree.Scalar(text.equals("null") ? "" : text, text.isEmpty(), origin);
    ConfigTree layer =
        layerFor(
            keys, value, path.contains("[") ? Optional.of(release.values()) : Optional.empty());
    return release.plus(List.of(layer.toFile(origin.source(), Set.of(), Placeholders.areIn(text))));
  }

  /** A layer replaces lists, so it repeats the items that stay. */
  private static ConfigTree layerFor(
      List<String> keys, ConfigTree value, Optional<ConfigFile> earlier) {
    if (keys.isEmpty()) {
      return value;
    }
    String key = keys.get(0);
    List<String> rest = keys.subList(1, keys.size());
    if (!key.matches("\\d{1,4}")) {
      return ConfigTree.emptyMap(value.origin())
          .with(key, layerFor(rest, value, earlier.flatMap(each -> each.part(key))));
    }
    List<ConfigFile> stated = earlier.map(ConfigFile::items).orElse(List.of());
    List<ConfigTree> items = new ArrayList<>(stated.stream().map(ConfigTree::of).toList());
    int index = Integer.parseInt(key);
    if (index < items.size()) {
      ConfigTree change = layerFor(rest, value, Optional.of(stated.get(index)));
      items.set(
          index,
          change instanceof Mapping map
              ? ConfigTree.mapOf(stated.get(index)).mergedWith(map)
              : change);
    } else {
      items.add(layerFor(rest, value, Optional.empty()));
    }
    return new ConfigTree.Sequence(items, value.origin());
  }

  /** Sets the values of a list whose items have a name and a value. */
  static Release setAll(Release release, List<ConfigFile> parameters) {
    Release result = release;
    for (ConfigFile each : parameters) {
      result = set(result, each.text("name"), each.textOr("value", UNKNOWN_VALUE), each.origin());
    }
    return result;
  }
}
