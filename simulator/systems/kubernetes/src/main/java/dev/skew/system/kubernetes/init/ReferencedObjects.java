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
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The variables of drafted pods, and the secrets and claims that they need. */
final class ReferencedObjects {

  private static final Pattern CREDENTIAL = Pattern.compile("(?i)pass|secret|token|key");

  private static final Pattern KEY = Pattern.compile("[\\w.-]{1,100}");

  private record Credential(String variable, String secret, String key) {

    Map<String, Object> toVariable() {
      Object reference = Entries.of("secretKeyRef", Entries.of("name", secret, "key", key));
      return Entries.of("name", variable, "valueFrom", reference);
    }
  }

  private record Key(String kind, String namespace, String name) {}

  private final Sources sources;
  private final UnaryOperator<String> namespaces;
  private final Map<Key, Map<String, Object>> secrets = new LinkedHashMap<>();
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
   * that a fault can rotate the secret.
   */
  List<Object> variables(Source workload, YamlValue container, Map<String, String> addresses) {
    Map<String, Object> variables = new LinkedHashMap<>();
    addresses.forEach(
        (name, value) -> variables.put(name, Entries.of("name", name, "value", value)));
    variables.keySet().removeIf(name -> !isFree(name));
    boolean isMainContainer =
        container.textAt("name").equals(workload.containers().get(0).textAt("name"));
    if (isMainContainer && !workload.kind().equals("CronJob")) {
      Optional<Credential> credential = bestCredential(workload, container, variables.keySet());
      if (credential.isPresent()) {
        addSecret(workload, credential.get());
        variables.put(credential.get().variable(), credential.get().toVariable());
      }
    }
    return List.copyOf(variables.values());
  }

  /** The first usable variable from a secret, preferably one that is named like a credential. */
  private Optional<Credential> bestCredential(
      Source workload, YamlValue container, Set<String> takenVariables) {
    List<Credential> usable =
        credentials(workload, container)
            .filter(each -> isFree(each.variable) && !takenVariables.contains(each.variable))
            .filter(each -> KEY.matcher(each.key).matches())
            .toList();
    return usable.stream()
        .filter(each -> CREDENTIAL.matcher(each.variable).find())
        .findFirst()
        .or(() -> usable.stream().findFirst());
  }

  private void addSecret(Source workload, Credential credential) {
    Key secret = new Key("Secret", namespaces.apply(workload.namespace()), credential.secret);
    secrets.computeIfAbsent(secret, key -> new TreeMap<>()).put(credential.key, "redacted");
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

  /**
   * Whether a draft may set a variable. A simulated server fails on a team's value in one that it
   * reads.
   */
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
    secrets.forEach((key, entries) -> objects.add(object(key, "stringData", entries)));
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
