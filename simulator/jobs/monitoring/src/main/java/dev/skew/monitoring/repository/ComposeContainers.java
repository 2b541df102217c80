package dev.skew.monitoring.repository;

import dev.skew.monitoring.container.ComposeFile;
import dev.skew.monitoring.container.ComposeMount;
import dev.skew.monitoring.container.Variables;
import dev.skew.monitoring.files.LeftOut;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the services of all Compose files. Which files are used together is decided on the command
 * line, so a service also gets what other files in its directory add to it.
 */
final class ComposeContainers {
  private static final Pattern PUBLISHED_PORT = Pattern.compile("(?:.*:)?(\\d+):(\\d+)(?:/tcp)?");

  private final Repository repository;
  private final List<ConfigFile> exampleOverrides;

  /** The services whose network another one joins with {@code network_mode}. */
  private final Set<String> sharedLoopbacks = new TreeSet<>();

  /** A service as one Compose file defines it. */
  private record Definition(String name, ConfigFile service, ConfigFile compose) {}

  ComposeContainers(Repository repository) {
    this.repository = repository;
    this.exampleOverrides =
        repository.files().keySet().stream()
            .filter(LeftOut::isExampleOverride)
            .flatMap(name -> repository.documentsOf(name).stream())
            .toList();
  }

  List<Container> all() {
    Map<String, List<Definition>> byService = new LinkedHashMap<>();
    for (Definition each : definitions()) {
      String service = FileNames.directory(each.compose.id()) + each.name;
      byService.computeIfAbsent(service, key -> new ArrayList<>()).add(each);
      sharedLoopbacks.add(each.service.text("network_mode").replaceFirst(".*:", ""));
    }
    List<Container> containers = new ArrayList<>();
    for (List<Definition> definitions : byService.values()) {
      for (Definition own : definitions) {
        containers.add(
            container(Stream.concat(Stream.of(own), definitions.stream()).distinct().toList()));
      }
    }
    return containers;
  }

  /** A service that belongs to no project. */
  Container alone(String name, ConfigFile service) {
    return container(List.of(new Definition(name, service, service)));
  }

  private List<Definition> definitions() {
    ExtendedServices extended = new ExtendedServices(repository);
    List<Definition> all = new ArrayList<>();
    for (ConfigFile compose : repository.documents()) {
      if (isCompose(compose)) {
        compose
            .entries("services")
            .forEach(
                (name, own) ->
                    all.add(new Definition(name, extended.resolve(own, compose), compose)));
      }
    }
    all.removeIf(each -> extended.isTemplate(each.service));
    return all;
  }

  private static boolean isCompose(ConfigFile file) {
    return file.id().contains("compose")
        || file.entries("services").values().stream()
            .anyMatch(
                each ->
                    !each.text("image").isEmpty()
                        || each.has("build")
                        || each.has("extends", "service"));
  }

  /** An earlier definition takes precedence. */
  private Container container(List<Definition> definitions) {
    Definition own = definitions.get(0);
    Optional<BuiltImage> built =
        first(definitions, "build").flatMap(build -> BuiltImage.read(build, repository));
    List<String> arguments = arguments(definitions, built);
    String image =
        Variables.withDefaults(
            built
                .map(BuiltImage::base)
                .or(() -> first(definitions, "image").map(ConfigFile::text))
                .orElse(""));
    boolean hasOtherFiles =
        image.isEmpty()
            || Container.runsScript(arguments)
            || built.map(BuiltImage::hasOtherFiles).orElse(hasAny(definitions, "build"))
            || hasAny(definitions, "extends", "volumes_from");
    List<Mount> mounts = mergedMounts(definitions);
    return new Container(
        own.name,
        own.service.origin(),
        image,
        arguments,
        built.map(each -> each.filesWith(mounts)).orElse(mounts),
        hasOtherFiles,
        Optional.of(network(definitions)),
        definitions.stream().map(Definition::service).toList(),
        Optional.empty());
  }

  /**
   * A definition with its own image and mounts may be used alone, so what the others mount is
   * unknown in it. The usual file takes nothing from them, because each of its overrides is a
   * container of its own.
   */
  private List<Mount> mergedMounts(List<Definition> definitions) {
    Definition own = definitions.get(0);
    Map<String, Mount> mounts = new LinkedHashMap<>();
    mounts(own).forEach(mount -> mounts.put(mount.target(), mount));
    boolean mayStandAlone = own.service.has("image") && !mounts.isEmpty();
    if (!FileNames.last(own.compose.id()).matches("(docker-)?compose\\.ya?ml")) {
      definitions.stream()
          .flatMap(this::mounts)
          .forEach(
              mount ->
                  mounts.putIfAbsent(
                      mount.target(),
                      mayStandAlone ? new Mount(mount.target(), Optional.empty()) : mount));
    }
    exampleMounts(own).forEach(mount -> mounts.putIfAbsent(mount.target(), mount));
    return List.copyOf(mounts.values());
  }

  /** A deployment edits its copy of an example override, so only the targets are known. */
  private Stream<Mount> exampleMounts(Definition own) {
    String directory = FileNames.directory(own.compose.id());
    return exampleOverrides.stream()
        .filter(example -> FileNames.directory(example.id()).equals(directory))
        .flatMap(
            example ->
                example.part("services", own.name).stream()
                    .map(service -> new Definition(own.name, service, example)))
        .flatMap(
            example ->
                mounts(example)
                    .map(Mount::target)
                    .map(
                        target ->
                            new Mount(
                                target, Optional.empty(), Optional.of(example.service.origin()))));
  }

  /** An entry point in the Compose file also discards the command of the image. */
  private static List<String> arguments(List<Definition> definitions, Optional<BuiltImage> built) {
    Optional<List<String>> entryPoint = first(definitions, "entrypoint").map(Container::words);
    Optional<BuiltImage> defaults = entryPoint.isPresent() ? Optional.empty() : built;
    List<String> words = new ArrayList<>();
    entryPoint.or(() -> defaults.map(BuiltImage::entryPoint)).ifPresent(words::addAll);
    first(definitions, "command")
        .map(Container::words)
        .or(() -> defaults.map(BuiltImage::command))
        .ifPresent(words::addAll);
    return words;
  }

  private static Optional<ConfigFile> first(List<Definition> definitions, String key) {
    return definitions.stream().flatMap(each -> each.service.part(key).stream()).findFirst();
  }

  private static boolean hasAny(List<Definition> definitions, String... keys) {
    return Stream.of(keys).anyMatch(key -> first(definitions, key).isPresent());
  }

  private Stream<Mount> mounts(Definition definition) {
    return Stream.concat(
            definition.service.items("volumes").stream()
                .map(each -> volume(each, definition.compose)),
            definition.service.items("configs").stream()
                .map(each -> config(each, definition.compose)))
        .flatMap(repository.links()::resolve);
  }

  private Mount volume(ConfigFile volume, ConfigFile compose) {
    ComposeMount mount = ComposeMount.ofVolume(volume.root(), Variables::masked);
    return new Mount(
        mount.target(), mount.isRelative() ? hostPath(mount.source(), compose) : Optional.empty());
  }

  private Mount config(ConfigFile use, ConfigFile compose) {
    ComposeMount mount = ComposeMount.ofConfig(use.root());
    return new Mount(
        mount.target(),
        compose.has("configs", mount.source(), "content")
            ? Optional.of(Mount.inlineConfig(compose, mount.source()))
            : hostPath(compose.text("configs", mount.source(), "file"), compose));
  }

  /** A path that the repository lacks may be created at deployment. */
  private Optional<String> hostPath(String path, ConfigFile compose) {
    return path.isEmpty() || path.startsWith("/")
        ? Optional.empty()
        : Optional.of(FileNames.resolve(compose.id(), path)).filter(repository::exists);
  }

  private Container.Network network(List<Definition> definitions) {
    Set<String> hostNames = new TreeSet<>();
    Set<String> networks = new TreeSet<>();
    Map<String, String> ports = new TreeMap<>();
    boolean isShared = false;
    for (Definition each : definitions) {
      hostNames.addAll(hostNames(each));
      each.service.items("ports").forEach(port -> addPort(port, ports));
      for (String name : networkNames(each.service)) {
        networks.add(name);
        // Other projects can join a network that has a fixed name.
        isShared |=
            Stream.of("external", "name", "attachable")
                .anyMatch(key -> each.compose.has("networks", name, key));
      }
      isShared |= each.compose.has("include") || each.service.has(AnsibleContainers.MARK);
      isShared |=
          each.service.has("extra_hosts")
              && !each.service
                  .texts("extra_hosts")
                  .equals(List.of("host.docker.internal:host-gateway"));
    }
    boolean hasOwnLoopback =
        !hasAny(definitions, "network_mode", "extends")
            && !networks.contains("host")
            && !sharedLoopbacks.contains(definitions.get(0).name);
    boolean isIsolated =
        hasOwnLoopback
            && !isShared
            && !hasAny(definitions, "links", "external_links", "dns", "dns_search");
    return new Container.Network(
        hostNames,
        networks,
        isIsolated,
        hasOwnLoopback,
        ports,
        definitions.stream().anyMatch(each -> mayChangePort(each.service)));
  }

  private static boolean mayChangePort(ConfigFile service) {
    List<String> settings = new ArrayList<>(service.entries("environment").keySet());
    settings.addAll(service.texts("environment"));
    service.part("command").ifPresent(command -> settings.addAll(Container.words(command)));
    return settings.stream().anyMatch(each -> each.toLowerCase(Locale.ROOT).contains("listen"));
  }

  private static List<String> hostNames(Definition definition) {
    ConfigFile service = definition.service;
    List<String> names =
        new ArrayList<>(
            List.of(definition.name, service.text("container_name"), service.text("hostname")));
    service.part("networks").ifPresent(each -> names.addAll(ComposeFile.aliases(each.root())));
    return names.stream().filter(name -> !name.isEmpty()).map(Variables::withDefaults).toList();
  }

  private static List<String> networkNames(ConfigFile service) {
    List<String> names = new ArrayList<>(service.texts("networks"));
    names.addAll(service.entries("networks").keySet());
    return names.isEmpty() ? List.of("default") : names;
  }

  private static void addPort(ConfigFile port, Map<String, String> ports) {
    Matcher published =
        PUBLISHED_PORT.matcher(Variables.withDefaults(ComposeFile.port(port.root())));
    if (published.matches()) {
      ports.putIfAbsent(published.group(1), published.group(2));
    }
  }
}
