package dev.skew.audit.check.connection;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.DataObject;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.scrape.Address;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A reference to a Secret or a ConfigMap.
 *
 * @param key empty if it needs no particular one
 */
record SecretUse(String kind, String name, String key, Origin origin) {

  static Stream<SecretUse> in(Manifest resource) {
    ConfigFile file = resource.file();
    return Stream.of(
            file.part("spec", "configSecret").stream()
                .map(
                    each ->
                        new SecretUse(
                            DataObject.SECRET, each.text(), "alertmanager.yaml", each.origin())),
            file.items("spec", "secrets").stream()
                .map(each -> new SecretUse(DataObject.SECRET, each.text(), "", each.origin())),
            file.items("spec", "configMaps").stream()
                .map(each -> new SecretUse(DataObject.CONFIG_MAP, each.text(), "", each.origin())),
            keySelectors(file))
        .flatMap(each -> each);
  }

  /** The uses of secrets by a container of a workload. */
  static Stream<SecretUse> in(Container container) {
    ConfigFile definition = container.definitions().get(0);
    return Stream.concat(
        keySelectors(definition),
        container.workload().orElseThrow().template().items("spec", "volumes").stream()
            .flatMap(volume -> inVolume(volume, definition)));
  }

  private static Stream<SecretUse> keySelectors(ConfigFile file) {
    return file.descendants()
        .flatMap(parent -> parent.entries().entrySet().stream())
        .filter(each -> isKeySelector(each.getValue()))
        .map(
            each ->
                new SecretUse(
                    each.getKey().startsWith("configMap")
                        ? DataObject.CONFIG_MAP
                        : DataObject.SECRET,
                    each.getValue().text("name"),
                    each.getValue().text("key"),
                    each.getValue().origin()));
  }

  private static boolean isKeySelector(ConfigFile value) {
    return value.has("name") && value.has("key") && !value.isTrue("optional");
  }

  private static Stream<SecretUse> inVolume(ConfigFile volume, ConfigFile container) {
    boolean isSecret = volume.has("secret");
    ConfigFile source = volume.part(isSecret ? "secret" : "configMap").orElse(null);
    if (source == null || source.isTrue("optional")) {
      return Stream.empty();
    }
    Stream<String> keys =
        source.has("items")
            ? source.items("items").stream().map(each -> each.text("key"))
            : container.items("volumeMounts").stream()
                .filter(each -> each.text("name").equals(volume.text("name")))
                .map(each -> each.text("subPath"));
    return keys.map(
        key ->
            new SecretUse(
                isSecret ? DataObject.SECRET : DataObject.CONFIG_MAP,
                source.text(isSecret ? "secretName" : "name"),
                key,
                source.origin()));
  }

  /** A text that cannot be a key is not shown whole, because it can be a pasted credential. */
  String keyToShow() {
    if (key.matches("[\\w.-]{1,31}")) {
      return key;
    }
    Optional<Address> url = key.contains("://") ? Address.parse(key) : Optional.empty();
    return url.map(address -> address.host() + "/...").orElse("of that name");
  }
}
