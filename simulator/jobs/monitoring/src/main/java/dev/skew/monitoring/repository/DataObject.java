package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A Secret or a ConfigMap that a manifest, a generator or a script creates.
 *
 * @param keys empty if they are not known
 * @param creator the name of the resource from which it is made
 */
public record DataObject(
    String kind, String name, Set<String> keys, String creator, Origin origin) {

  public static final String SECRET = "Secret";
  public static final String CONFIG_MAP = "ConfigMap";

  public static List<DataObject> in(Repository repository, List<ScriptCommand> commands) {
    List<DataObject> all = new ArrayList<>();
    repository
        .ofKind(SECRET, CONFIG_MAP, "SealedSecret", "ExternalSecret")
        .forEach(each -> all.add(of(each)));
    for (ScriptCommand command : commands) {
      command
          .after("create", "secret", "generic")
          .ifPresent(name -> all.add(withAnyKeys(SECRET, name, command.origin())));
      command
          .after("create", "configmap")
          .ifPresent(name -> all.add(withAnyKeys(CONFIG_MAP, name, command.origin())));
    }
    Generator.ofSecrets(repository).forEach(each -> all.add(each.generate(SECRET)));
    Generator.ofConfigMaps(repository).forEach(each -> all.add(each.generate(CONFIG_MAP)));
    return all;
  }

  private static DataObject withAnyKeys(String kind, String name, Origin origin) {
    return new DataObject(kind, name, Set.of(), name, origin);
  }

  static DataObject of(Manifest object) {
    ConfigFile file = object.file();
    Set<String> keys = new TreeSet<>();
    Stream.of("data", "stringData", "binaryData")
        .forEach(key -> keys.addAll(file.entries(key).keySet()));
    keys.addAll(file.entries("spec", "encryptedData").keySet());
    keys.addAll(file.entries("spec", "template", "data").keySet());
    if (object.kind().equals("ExternalSecret")) {
      file.part("spec").ifPresent(spec -> keys.addAll(keysOfExternalSecret(spec)));
    }
    ConfigFile name =
        file.part("spec", "target", "name").or(() -> file.part("metadata", "name")).orElse(file);
    return new DataObject(
        object.kind().endsWith(SECRET) ? SECRET : CONFIG_MAP,
        name.text(),
        keys,
        object.name(),
        name.origin());
  }

  /** The data of a template replaces the fetched keys, unless its policy merges the two. */
  private static Set<String> keysOfExternalSecret(ConfigFile spec) {
    Set<String> keys = new TreeSet<>(spec.entries("target", "template", "data").keySet());
    boolean keepsFetched =
        keys.isEmpty() || spec.text("target", "template", "mergePolicy").equals("Merge");
    if (keepsFetched) {
      spec.items("data").forEach(each -> keys.add(each.text("secretKey")));
    }
    boolean hasOtherKeys =
        (keepsFetched && spec.has("dataFrom"))
            || spec.has("target", "template", "templateFrom")
            || spec.text("target", "creationPolicy").matches("Merge|None")
            || keys.stream().anyMatch(key -> !key.matches("[\\w.-]+") || Placeholders.areIn(key));
    return hasOtherKeys ? Set.of() : keys;
  }

  public boolean mayHave(String key) {
    return keys.isEmpty() || keys.contains(key);
  }
}
