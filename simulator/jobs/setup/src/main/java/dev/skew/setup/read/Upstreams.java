package dev.skew.setup.read;

import dev.skew.monitoring.repository.FileNames;
import dev.skew.rehearse.assume.ComponentNames;
import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.init.Setting;
import dev.skew.rehearse.init.SourceLine;
import dev.skew.setup.question.Weights;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Replaces the nginx configuration among the settings of components by its upstreams. */
final class Upstreams {
  private final List<SourceFile> dockerfiles = new ArrayList<>();
  private final Environments environments;
  private final Documents documents;
  private final Notes notes;

  Upstreams(Environments environments, Documents documents, Notes notes) {
    this.environments = environments;
    this.documents = documents;
    this.notes = notes;
  }

  /** Keeps a file if it is a Dockerfile, and returns whether it is. */
  boolean addDockerfile(SourceFile file) {
    return Dockerfile.is(file) && dockerfiles.add(file);
  }

  /** The upstreams come first, so that they are the evidence of their calls. */
  List<Setting> settingsOf(Component component) {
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
    List<Setting> settings = new ArrayList<>();
    for (NginxConfiguration.Upstream each : upstreams) {
      each.address()
          .ifPresentOrElse(
              address ->
                  settings.add(
                      new Setting(
                          each.directive(),
                          "http://" + address,
                          Setting.Origin.UPSTREAM,
                          "",
                          each.source(),
                          "")),
              () -> askAbout(each, component.declaration().spelling()));
    }
    component.settings().stream().filter(each -> !isConfiguration(each)).forEach(settings::add);
    return settings;
  }

  private static boolean isVariable(Setting setting) {
    return setting.origin() == Setting.Origin.VARIABLE || setting.origin() == Setting.Origin.SECRET;
  }

  private static boolean isConfiguration(Setting setting) {
    return setting.origin() == Setting.Origin.FILE && NginxConfiguration.isIn(setting.value());
  }

  private void askAbout(NginxConfiguration.Upstream upstream, String caller) {
    notes.ask(
        Weights.UNKNOWN_UPSTREAM,
        "Left out, because the inputs lack the variables in these upstreams",
        "--set %s:NAME=required".formatted(caller),
        upstream.source().map(documents::relative).map(SourceLine::text).orElse(caller));
  }

  /** The settings from the build that Compose states, or else from a Dockerfile of that name. */
  private List<Setting> imageOf(Component component) {
    if (!component.declaration().image().isEmpty()) {
      return component.declaration().image();
    }
    String repository = component.image().replaceFirst("@.*", "").replaceFirst(":[^/]*$", "");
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
        .map(each -> new Dockerfile(each, path -> inContext(each, path), Map.of()).settings(""))
        .orElse(List.of());
  }

  private static String nameOf(SourceFile dockerfile) {
    return ComponentNames.plain(Dockerfile.imageName(dockerfile));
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
