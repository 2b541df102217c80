package dev.skew.monitoring.repository;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the containers of workloads, with the ConfigMaps and Secrets that they mount. */
final class PodContainers {
  private final Repository repository;
  private final Overlays overlays;
  private final List<Generator> generators;

  /** The ConfigMaps and Secrets of the repository. Never iterated. */
  private final Set<String> volumeNames;

  PodContainers(Repository repository, Overlays overlays) {
    this.repository = repository;
    this.overlays = overlays;
    this.generators = Generator.in(repository);
    this.volumeNames =
        repository.ofKind("ConfigMap", "Secret").stream()
            .map(Manifest::name)
            .collect(Collectors.toSet());
  }

  List<Container> all() {
    List<Container> containers = new ArrayList<>();
    for (Manifest workload : repository.ofKind("Deployment", "StatefulSet", "DaemonSet")) {
      workload
          .file()
          .part("spec", "template", "spec")
          .ifPresent(
              pod ->
                  pod.items("containers")
                      .forEach(each -> containers.add(container(workload, pod, each))));
    }
    return containers;
  }

  private Container container(Manifest workload, ConfigFile pod, ConfigFile container) {
    List<String> arguments =
        Stream.of("command", "args")
            .flatMap(key -> container.part(key).stream())
            .flatMap(command -> Container.words(command).stream())
            .toList();
    List<Mount> mounts = new ArrayList<>();
    for (ConfigFile use : container.items("volumeMounts")) {
      List<ConfigFile> sources = sources(pod, use.text("name"));
      if (sources.isEmpty()) {
        mounts.add(new Mount(use.text("mountPath"), Optional.empty()));
      }
      sources.forEach(source -> mounts.addAll(mounts(use, source)));
    }
    boolean hasOtherFiles =
        Container.runsScript(arguments)
            || overlays.mayPatch(workload, "volumeMounts")
            || (workload.isGenerated() && workload.provenance().doubt().isPresent());
    return new Container(
        workload.name(),
        container.origin(),
        container.text("image"),
        arguments,
        mounts,
        hasOtherFiles,
        Optional.empty(),
        List.of(container),
        Optional.of(workload));
  }

  /** The ConfigMaps and Secrets of a volume. */
  private static List<ConfigFile> sources(ConfigFile pod, String name) {
    return pod.items("volumes").stream()
        .filter(volume -> volume.text("name").equals(name))
        .flatMap(
            volume ->
                Stream.concat(Stream.of(volume), volume.items("projected", "sources").stream()))
        .flatMap(each -> each.part("configMap").or(() -> each.part("secret")).stream())
        .toList();
  }

  private List<Mount> mounts(ConfigFile use, ConfigFile source) {
    String name = source.textOr("secretName", source.text("name"));
    String target = use.text("mountPath");
    List<Generator> generating = generatorsOf(name, source);
    if (generating.isEmpty() && !volumeNames.contains(name)) {
      return List.of(new Mount(target, Optional.empty()));
    }
    List<Mount> mounts =
        new ArrayList<>(volumeNames.contains(name) ? statedMounts(use, source, name) : List.of());
    generating.forEach(each -> mounts.addAll(generatedMounts(use, source, each)));
    return mounts;
  }

  /** The nearest generators of a name, and those of overlays that change what they generate. */
  private List<Generator> generatorsOf(String name, ConfigFile user) {
    List<Generator> named = generators.stream().filter(each -> each.name().equals(name)).toList();
    List<Generator> nearest = FileNames.nearest(user.id(), named, each -> each.entry().id());
    return named.stream()
        .filter(each -> nearest.contains(each) || each.entry().has("behavior"))
        .toList();
  }

  private List<Mount> generatedMounts(ConfigFile use, ConfigFile source, Generator generator) {
    String target = use.text("mountPath");
    List<Mount> mounts = new ArrayList<>();
    if (Stream.of("literals", "envs", "env").anyMatch(generator.entry()::has)) {
      mounts.add(new Mount(target, Optional.empty()));
    }
    for (String key : generator.fileKeys()) {
      Stream<String> paths =
          source.has("items")
              ? source.items("items").stream()
                  .filter(each -> each.text("key").equals(key))
                  .map(each -> each.text("path"))
              : Stream.of(key);
      paths
          .flatMap(path -> FileNames.below(use.text("subPath"), path).stream())
          .forEach(
              rest ->
                  mounts.add(
                      new Mount(
                          target + rest,
                          generator
                              .fileAt(key)
                              .filter(repository::exists)
                              .map(repository.links()::ownName))));
    }
    return mounts;
  }

  private static List<Mount> statedMounts(ConfigFile use, ConfigFile source, String name) {
    String target = use.text("mountPath");
    String volume = Mount.volume(name);
    String subPath = use.text("subPath");
    if (!source.has("items")) {
      return List.of(
          new Mount(target, Optional.of(subPath.isEmpty() ? volume : volume + "/" + subPath)));
    }
    List<Mount> mounts = new ArrayList<>();
    for (ConfigFile item : source.items("items")) {
      FileNames.below(subPath, item.text("path"))
          .ifPresent(
              rest ->
                  mounts.add(
                      new Mount(target + rest, Optional.of(volume + "/" + item.text("key")))));
    }
    return mounts;
  }
}
