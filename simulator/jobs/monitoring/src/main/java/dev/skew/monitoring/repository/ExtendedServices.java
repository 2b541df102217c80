package dev.skew.monitoring.repository;

import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.container.ComposeFile;
import dev.skew.monitoring.container.ComposeFile.Definition;
import dev.skew.monitoring.container.ComposeMount;
import dev.skew.monitoring.container.Variables;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.repository.ConfigTree.Sequence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes what a Compose service extends into the service, as {@code docker compose config} does.
 */
final class ExtendedServices implements ComposeFile.Opener<ConfigFile> {
  private final Repository repository;
  private final Set<Origin> templates = new TreeSet<>();

  ExtendedServices(Repository repository) {
    this.repository = repository;
  }

  @Override
  public Optional<ConfigFile> open(ConfigFile from, YamlValue path) {
    return repository.documentsOf(FileNames.resolve(from.id(), path.textAt())).stream().findFirst();
  }

  @Override
  public List<YamlValue> documentsOf(ConfigFile file) {
    return List.of(file.root());
  }

  /** The result keeps {@code extends} if a part of the service is not in the repository. */
  ConfigFile resolve(ConfigFile service, ConfigFile compose) {
    List<Definition<ConfigFile>> chain =
        ComposeFile.withExtended(new Definition<>(service.root(), compose), this, (at, why) -> {});
    if (chain.size() == 1 || chain.get(0).value().at("extends") != null) {
      return service;
    }
    chain.stream()
        .filter(each -> !each.file().id().equals(compose.id()) && holdsTemplates(each.file().id()))
        .forEach(each -> templates.add(each.file().originOf(each.value())));
    Map<String, ConfigTree> merged = new LinkedHashMap<>();
    for (ComposeFile.Attribute<ConfigFile> each : ComposeFile.merge(chain)) {
      String directory = FileNames.directoryFrom(compose.id(), each.file().id());
      ConfigTree value = moved(each.key(), each.file().part(each.value()), directory);
      merged.merge(each.key(), value, ExtendedServices::combine);
    }
    return new Mapping(merged, service.origin()).without("extends").toFile(service);
  }

  /** Whether a service exists only to be extended. Call it after resolving all services. */
  boolean isTemplate(ConfigFile service) {
    return templates.contains(service.origin());
  }

  /** A file such as {@code compose.staging.yaml} is started too, even if another one extends it. */
  private static boolean holdsTemplates(String file) {
    String name = FileNames.last(file);
    return !name.contains("compose") || name.matches(".*(base|common|shared|template).*");
  }

  /** A value whose paths start in the directory of the extending file. */
  private static ConfigTree moved(String key, ConfigFile value, String directory) {
    if (key.equals("build")) {
      Mapping build = ConfigTree.mapOf(value);
      String context = value.text() + value.text("context");
      return context.isEmpty() ? build : build.with("context", movedPath(context, directory));
    }
    if (key.equals("volumes")) {
      return new Sequence(
          value.items().stream().map(each -> movedVolume(each, directory)).toList(),
          value.origin());
    }
    return ConfigTree.of(value);
  }

  /** A moved volume, in the long syntax. */
  private static ConfigTree movedVolume(ConfigFile volume, String directory) {
    ComposeMount mount = ComposeMount.ofVolume(volume.root(), Variables::masked);
    return ConfigTree.emptyMap(volume.origin())
        .with("type", mount.isRelative() ? "bind" : "volume")
        .with("source", mount.isRelative() ? movedPath(mount.source(), directory) : mount.source())
        .with("target", mount.target());
  }

  private static String movedPath(String path, String directory) {
    String moved = FileNames.resolve(directory, path);
    return moved.isEmpty() ? "." : ComposeMount.asPath(moved);
  }

  private static ConfigTree combine(ConfigTree inherited, ConfigTree own) {
    if (own instanceof ConfigTree.Scalar) {
      return own;
    }
    if (inherited instanceof Sequence first && own instanceof Sequence second) {
      List<ConfigTree> items = new ArrayList<>(first.items());
      second
          .items()
          .forEach(item -> items.removeIf(each -> identityOf(each).equals(identityOf(item))));
      items.addAll(second.items());
      return new Sequence(items, own.origin());
    }
    return asMap(inherited).mergedWith(asMap(own));
  }

  /** The target of a mount, the name of a variable, or else the whole item. */
  private static String identityOf(ConfigTree item) {
    if (item.textAt("target").startsWith("/")) {
      return item.textAt("target");
    }
    return item instanceof ConfigTree.Scalar ? item.textAt().split("=", 2)[0] : item.toYaml();
  }

  /** Variables, labels and networks can be written as a map or as a list. */
  static Mapping asMap(ConfigTree value) {
    Map<String, ConfigTree> entries = new LinkedHashMap<>();
    if (value instanceof Sequence list) {
      for (ConfigTree item : list.items()) {
        String[] pair = item.textAt().split("=", 2);
        boolean hasValue = pair.length == 2;
        entries.put(
            pair[0], new ConfigTree.Scalar(hasValue ? pair[1] : "", hasValue, item.origin()));
      }
    }
    return value instanceof Mapping map ? map : new Mapping(entries, value.origin());
  }
}
