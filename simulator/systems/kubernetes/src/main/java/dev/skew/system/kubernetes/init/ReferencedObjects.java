package dev.skew.system.kubernetes.init;

import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.InitSupport;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The variables of drafted pods, and the secrets and claims that they need. */
final class ReferencedObjects {

  private static final Pattern CREDENTIAL = Pattern.compile("(?i)pass|secret|token|key");

  private static final Pattern KEY = Pattern.compile("[\\w.-]{1,100}");

  private record Credential(String variable, String secret, String key) {}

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

  /**
   * The variables of a container that are plain addresses, and one that comes from a secret, so
   * that a fault can rotate that.
   */
  List<Object> variables(Source workload, YamlValue container, Map<String, String> addresses) {
    Map<String, Object> variables = new LinkedHashMap<>();
    addresses.forEach(
        (name, value) -> variables.put(name, Entries.of("name", name, "value", value)));
    variables.keySet().removeIf(name -> !isFree(name));
    if (container.textAt("name").equals(workload.containers().get(0).textAt("name"))
        && !workload.kind().equals("CronJob")) {
      credentials(workload, container)
          .filter(
              each ->
                  isFree(each.variable)
                      && KEY.matcher(each.key).matches()
                      && !variables.containsKey(each.variable))
          .min(Comparator.comparing(each -> !CREDENTIAL.matcher(each.variable).find()))
          .ifPresent(
              each -> {
                data.computeIfAbsent(
                        new Key("Secret", namespaces.apply(workload.namespace()), each.secret),
                        key -> new TreeMap<>())
                    .put(each.key, "redacted");
                Object reference =
                    Entries.of("secretKeyRef", Entries.of("name", each.secret, "key", each.key));
                variables.put(
                    each.variable, Entries.of("name", each.variable, "valueFrom", reference));
              });
    }
    return List.copyOf(variables.values());
  }

  private Stream<Credential> credentials(Source workload, YamlValue container) {
    Stream<Credential> single =
        container.itemsAt("env").stream()
            .map(
                each ->
                    new Credential(
                        each.textAt("name"),
                        each.textAt("valueFrom", "secretKeyRef", "name"),
                        each.textAt("valueFrom", "secretKeyRef", "key")));
    Stream<Credential> imported =
        container.itemsAt("envFrom").stream()
            .flatMap(
                each -> sources.find("Secret", each.textAt("secretRef", "name"), workload).stream())
            .flatMap(
                secret ->
                    secret.data().keySet().stream()
                        .map(key -> new Credential(key, secret.name(), key)));
    return Stream.concat(single, imported).filter(each -> !each.secret.isEmpty());
  }

  /** A foreign value in a variable that a simulated server reads would stop it. */
  private static boolean isFree(String variable) {
    return KEY.matcher(variable).matches()
        && Plugins.of(InitSupport.class).stream().noneMatch(each -> each.readsVariable(variable));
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
    data.forEach((key, entries) -> objects.add(object(key, "stringData", entries)));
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
