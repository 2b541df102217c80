package dev.skew.system.kubernetes.init;

import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.InitSupport;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The config maps, secrets and claims that drafted pods need, with placeholders for all values. */
final class ReferencedObjects {

  static final String PLACEHOLDER = "placeholder";

  private static final Pattern KEY = Pattern.compile("[\\w.-]{1,100}");

  private record Key(String kind, String namespace, String name) {}

  private final Sources sources;
  private final UnaryOperator<String> namespaces;
  private final Map<Key, Map<String, Object>> data = new LinkedHashMap<>();
  private final Map<Key, Object> claims = new LinkedHashMap<>();

  /**
   * @param namespaces gives the namespace to write for that of a manifest
   */
  ReferencedObjects(Sources sources, UnaryOperator<String> namespaces) {
    this.sources = sources;
    this.namespaces = namespaces;
  }

  /** The variables of a container that are plain addresses, or that refer to other objects. */
  List<Object> variables(Source workload, YamlValue container, Map<String, String> addresses) {
    Map<String, Object> variables = new LinkedHashMap<>();
    for (YamlValue variable : container.itemsAt("env")) {
      String name = variable.textAt("name");
      boolean isSecret = variable.at("valueFrom", "secretKeyRef") != null;
      String field = isSecret ? "secretKeyRef" : "configMapKeyRef";
      YamlValue from = variable.at("valueFrom", field);
      if (!isFree(name)) {
        continue;
      }
      if (from != null && KEY.matcher(from.textAt("key")).matches()) {
        entries(isSecret, workload, from.textAt("name"))
            .put(
                from.textAt("key"),
                isSecret ? PLACEHOLDER : addresses.getOrDefault(name, PLACEHOLDER));
        Object reference = Entries.of("name", from.textAt("name"), "key", from.textAt("key"));
        variables.put(name, Entries.of("name", name, "valueFrom", Entries.of(field, reference)));
      } else if (addresses.containsKey(name)) {
        variables.put(name, Entries.of("name", name, "value", addresses.get(name)));
      }
    }
    return List.copyOf(variables.values());
  }

  /** The {@code envFrom} of a container. */
  List<Object> imports(Source workload, YamlValue container) {
    List<Object> imports = new ArrayList<>();
    for (YamlValue from : container.itemsAt("envFrom")) {
      boolean isSecret = from.at("secretRef") != null;
      String field = isSecret ? "secretRef" : "configMapRef";
      String name = from.textAt(field, "name");
      Map<String, Object> entries = entries(isSecret, workload, name);
      sources.find(PodSettings.kind(isSecret), name, workload).stream()
          .flatMap(source -> source.data().keySet().stream())
          .filter(ReferencedObjects::isFree)
          .forEach(key -> entries.putIfAbsent(key, PLACEHOLDER));
      imports.add(Entries.of("prefix", from.textAt("prefix"), field, Entries.of("name", name)));
    }
    return imports;
  }

  /** A placeholder in a variable that a simulated server reads would stop it. */
  private static boolean isFree(String variable) {
    return KEY.matcher(variable).matches()
        && Plugins.of(InitSupport.class).stream().noneMatch(each -> each.readsVariable(variable));
  }

  private Map<String, Object> entries(boolean isSecret, Source workload, String name) {
    return data.computeIfAbsent(
        new Key(PodSettings.kind(isSecret), namespaces.apply(workload.namespace()), name),
        key -> new TreeMap<>());
  }

  void claim(Source workload, String name) {
    String kind = "PersistentVolumeClaim";
    claims.put(
        new Key(kind, namespaces.apply(workload.namespace()), name),
        claimSpec(sources.find(kind, name, workload).map(Source::value).orElse(null)));
  }

  static Object claimSpec(@Nullable YamlValue claim) {
    String size = claim == null ? "" : claim.textAt("spec", "resources", "requests", "storage");
    return Trees.nest(List.of("resources", "requests", "storage"), size.isEmpty() ? "10Gi" : size);
  }

  List<Map<String, Object>> objects() {
    List<Map<String, Object>> objects = new ArrayList<>();
    data.forEach(
        (key, entries) ->
            objects.add(object(key, key.kind.equals("Secret") ? "stringData" : "data", entries)));
    claims.forEach((key, spec) -> objects.add(object(key, "spec", spec)));
    return objects;
  }

  private static Map<String, Object> object(Key key, String field, Object content) {
    return Entries.of(
        "kind",
        key.kind,
        "metadata",
        Entries.of("name", key.name, "namespace", key.namespace),
        field,
        content);
  }
}
