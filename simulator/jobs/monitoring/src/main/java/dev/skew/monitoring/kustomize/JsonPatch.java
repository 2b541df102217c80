package dev.skew.monitoring.kustomize;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One operation of RFC 6902. */
record JsonPatch(ConfigFile operation) {
  /** Returns empty if the path does not exist, or the operation moves or copies a value. */
  Optional<Mapping> apply(Mapping target) {
    List<String> path =
        Stream.of(operation.text("path").split("/", -1))
            .skip(1)
            .map(key -> key.replace("~1", "/").replace("~0", "~"))
            .toList();
    if (is("test")) {
      return Optional.of(target);
    }
    return !path.isEmpty() && (is("add") || is("replace") || is("remove"))
        ? inMap(target, path)
        : Optional.empty();
  }

  private boolean is(String name) {
    return operation.text("op").equals(name);
  }

  private ConfigTree value() {
    return operation
        .part("value")
        .map(ConfigTree::of)
        .orElseGet(() -> new ConfigTree.Scalar("", /* isQuoted= */ false, operation.origin()));
  }

  private Optional<? extends ConfigTree> below(ConfigTree child, List<String> path) {
    List<String> rest = path.subList(1, path.size());
    if (child instanceof Mapping map) {
      return inMap(map, rest);
    }
    return child instanceof ConfigTree.Sequence list ? inList(list, rest) : Optional.empty();
  }

  private Optional<Mapping> inMap(Mapping map, List<String> path) {
    String key = path.get(0);
    if (path.size() > 1) {
      return map.at(key)
          .flatMap(child -> below(child, path))
          .map(changed -> map.with(key, changed));
    }
    return Optional.of(is("remove") ? map.without(key) : map.with(key, value()));
  }

  private Optional<ConfigTree> inList(ConfigTree.Sequence list, List<String> path) {
    List<ConfigTree> items = new ArrayList<>(list.items());
    int index = path.get(0).matches("\\d{1,9}") ? Integer.parseInt(path.get(0)) : items.size();
    boolean isLast = path.size() == 1;
    if (isLast && is("add") && index <= items.size()) {
      items.add(index, value());
    } else if (index >= items.size()) {
      return Optional.empty();
    } else if (isLast && is("remove")) {
      items.remove(index);
    } else {
      Optional<? extends ConfigTree> changed =
          isLast ? Optional.of(value()) : below(items.get(index), path);
      if (changed.isEmpty()) {
        return Optional.empty();
      }
      items.set(index, changed.get());
    }
    return Optional.of(new ConfigTree.Sequence(items, list.origin()));
  }
}
