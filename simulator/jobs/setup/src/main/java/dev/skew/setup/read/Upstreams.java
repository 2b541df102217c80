package dev.skew.setup.read;

import dev.skew.monitoring.repository.FileNames;
import dev.skew.rehearse.assume.ComponentNames;
import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.init.Setting;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Replaces the nginx configuration among the settings of components by its upstreams. */
final class Upstreams {
  private final List<SourceFile> dockerfiles = new ArrayList<>();
  private final Environments environments;
  private final Documents documents;

  Upstreams(Environments environments, Documents documents) {
    this.environments = environments;
    this.documents = documents;
  }

  /** Keeps a file if it is a Dockerfile, and returns whether it is. */
  boolean addDockerfile(SourceFile file) {
    return ImageSettings.isDockerfile(file) && dockerfiles.add(file);
  }

  /** Replaces the settings of all components, and adds the groups of servers that they balance. */
  void applyTo(Inventory inventory) {
    inventory.replaceSettings(each -> settingsOf(each, inventory));
  }

  /** The upstreams come first, so that they are the evidence of their calls. */
  private List<Setting> settingsOf(Component component, Inventory inventory) {
    List<Setting> all =
        Stream.concat(imageOf(component).stream(), component.settings().stream()).toList();
    Map<String, String> environment = new TreeMap<>();
    all.stream()
        .filter(Upstreams::isVariable)
        .forEach(each -> environment.put(each.key(), each.value()));
    List<NginxConfiguration.Upstream> upstreams =
        NginxConfiguration.upstreams(
            all.stream().filter(Upstreams::isConfiguration).toList(), environment);
    if (upstreams.isEmpty()) {
      return component.settings();
    }
    groupsAmong(upstreams)
        .forEach(hosts -> inventory.add(new Inventory.ServerGroup(hosts, component.namespace())));
    return Stream.concat(
            upstreams.stream().map(this::settingOf),
            component.settings().stream().filter(each -> !isConfiguration(each)))
        .toList();
  }

  /** One whose address is unknown has no value. */
  private Setting settingOf(NginxConfiguration.Upstream upstream) {
    return new Setting(
        upstream.directive(),
        upstream.address().map(address -> "http://" + address).orElse(""),
        Setting.Origin.UPSTREAM,
        "",
        upstream.address().isPresent()
            ? upstream.source()
            : upstream.source().map(documents::relative),
        "");
  }

  /** The hosts of each group of servers. */
  private static Collection<List<String>> groupsAmong(List<NginxConfiguration.Upstream> upstreams) {
    Map<String, List<String>> hosts = new LinkedHashMap<>();
    for (NginxConfiguration.Upstream each : upstreams) {
      if (!each.group().isEmpty() && each.address().isPresent()) {
        hosts
            .computeIfAbsent(each.group(), name -> new ArrayList<>())
            .add(each.address().get().replaceFirst(":.*", "").toLowerCase(Locale.ROOT));
      }
    }
    return hosts.values();
  }

  private static boolean isVariable(Setting setting) {
    return setting.origin() == Setting.Origin.VARIABLE || setting.origin() == Setting.Origin.SECRET;
  }

  private static boolean isConfiguration(Setting setting) {
    return setting.origin() == Setting.Origin.FILE && NginxConfiguration.isIn(setting.value());
  }

  /** The settings from the build that Compose states, or else from a Dockerfile of that name. */
  private List<Setting> imageOf(Component component) {
    if (!component.declaration().image().isEmpty()) {
      return component.declaration().image();
    }
    String repository = component.imageRepository();
    boolean isStock =
        repository.matches("(docker\\.io/)?(library/)?[^/]*")
            && Products.byImage(repository).isPresent();
    if (repository.isEmpty() || isStock) {
      return List.of();
    }
    String image = "-" + ComponentNames.plain(FileNames.last(repository));
    return dockerfiles.stream()
        .filter(
            each ->
                image.endsWith("-" + nameOf(each))
                    || nameOf(each).equals(ComponentNames.plain(component.name())))
        .min(
            Comparator.comparing((SourceFile each) -> -nameOf(each).length())
                .thenComparing(each -> environments.of(each.path()), environments.order()))
        .map(each -> new ImageSettings(each, path -> inContext(each, path)).read(Map.of(), ""))
        .orElse(List.of());
  }

  private static String nameOf(SourceFile dockerfile) {
    return ComponentNames.plain(ImageSettings.imageName(dockerfile));
  }

  /** The context is the directory of the Dockerfile, or the nearest above it that has the path. */
  private static Map<String, SourceFile> inContext(SourceFile dockerfile, String path) {
    return IntStream.range(0, dockerfile.path().split("/", -1).length)
        .mapToObj(levels -> dockerfile.filesAt("../".repeat(levels) + path))
        .filter(each -> !each.isEmpty())
        .findFirst()
        .orElse(Map.of());
  }
}
