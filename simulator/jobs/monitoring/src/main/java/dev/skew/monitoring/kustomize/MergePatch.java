package dev.skew.monitoring.kustomize;

import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Applies a strategic merge patch. Maps keep the origin of the target.
 *
 * @param mergesLists true for the built-in kinds; the lists of a custom resource are replaced
 */
record MergePatch(boolean mergesLists) {
  static final String DIRECTIVE = "$patch";

  static boolean deletes(ConfigTree patch) {
    return patch.textAt(DIRECTIVE).equals("delete")
        || (patch instanceof ConfigTree.Scalar scalar && scalar.isNull());
  }

  Mapping apply(Mapping target, Mapping patch) {
    if (patch.textAt(DIRECTIVE).equals("replace")) {
      return patch.without(DIRECTIVE);
    }
    Map<String, ConfigTree> merged = new LinkedHashMap<>(target.entries());
    patch
        .without(DIRECTIVE)
        .entries()
        .forEach(
            (key, value) -> {
              if (deletes(value)) {
                merged.remove(key);
              } else {
                merged.merge(key, value, (own, other) -> merge(key, own, other));
              }
            });
    return new Mapping(merged, target.origin());
  }

  private ConfigTree merge(String key, ConfigTree target, ConfigTree patch) {
    if (target instanceof Mapping own && patch instanceof Mapping other) {
      return apply(own, other);
    }
    if (mergesLists
        && target instanceof ConfigTree.Sequence own
        && patch instanceof ConfigTree.Sequence other
        && own.items().stream().noneMatch(item -> identityOf(key, item).isEmpty())) {
      return mergeItems(key, own, other);
    }
    return patch;
  }

  /** The items of the patch come first. */
  private ConfigTree mergeItems(String key, ConfigTree.Sequence target, ConfigTree.Sequence patch) {
    List<ConfigTree> rest = new ArrayList<>(target.items());
    List<ConfigTree> items = new ArrayList<>();
    for (ConfigTree item : patch.items()) {
      Optional<ConfigTree> own =
          rest.stream()
              .filter(each -> identityOf(key, each).equals(identityOf(key, item)))
              .findFirst();
      own.ifPresent(rest::remove);
      if (own.isEmpty() && item.textAt(DIRECTIVE).equals("replace")) {
        rest.clear();
      } else if (!deletes(item)) {
        items.add(own.map(each -> merge(key, each, item)).orElse(item));
      }
    }
    items.addAll(rest);
    return new ConfigTree.Sequence(items, target.origin());
  }

  /** Returns an empty string for the items of a list that is replaced as a whole. */
  private static String identityOf(String list, ConfigTree item) {
    return switch (list) {
      case "containers", "initContainers", "env", "volumes" -> item.textAt("name");
      case "volumeMounts" -> item.textAt("mountPath");
      case "ports" -> item.textAt("containerPort") + item.textAt("port");
      default -> "";
    };
  }
}
