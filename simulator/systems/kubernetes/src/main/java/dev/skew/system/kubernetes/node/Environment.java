package dev.skew.system.kubernetes.node;

import dev.skew.system.kubernetes.api.ConfigData;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectStore;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Resolves the environment variables of a container when it starts. */
public final class Environment {
  private Environment() {}

  /**
   * The variables with their current values.
   *
   * @param pod the pod, or another object of its namespace
   * @throws IllegalArgumentException if a source or a key is missing
   */
  public static Map<String, String> of(Container container, ObjectKey pod, ObjectStore store) {
    Map<String, String> values = new TreeMap<>();
    for (Container.Variable variable : container.variables()) {
      Container.Reference source = variable.source().orElse(null);
      if (source == null) {
        values.put(variable.name(), variable.value());
        continue;
      }
      Optional<ConfigData> data =
          store.find(ConfigData.class, pod.sibling(source.kind(), source.name()));
      if (data.isEmpty() && !source.isOptional()) {
        throw new IllegalArgumentException(notFound(source));
      }
      Map<String, String> keys = data.map(ConfigData::spec).orElse(Map.of());
      String value = keys.get(variable.value());
      if (variable.value().isEmpty()) {
        keys.forEach((key, text) -> values.put(variable.name() + key, text));
      } else if (value != null) {
        values.put(variable.name(), value);
      } else if (!source.isOptional()) {
        throw new IllegalArgumentException(
            "couldn't find key %s in %s %s/%s"
                .formatted(
                    variable.value(), source.kind().title(), pod.namespace(), source.name()));
      }
    }
    return values;
  }

  static String notFound(Container.Reference source) {
    return "%s \"%s\" not found".formatted(source.kind().singular(), source.name());
  }
}
