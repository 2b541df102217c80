package dev.skew.monitoring.release;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.GitOpsSource;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Overlays;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.RepositoryPaths;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads the releases that objects of Flux, Argo CD and k3s declare. */
final class GitOpsReleases {
  private final Repository repository;
  private final Overlays overlays;
  private final RepositoryPaths paths;
  private final List<Manifest> chartSources;

  GitOpsReleases(Repository repository, Overlays overlays) {
    this.repository = repository;
    this.overlays = overlays;
    this.paths = new RepositoryPaths(repository);
    this.chartSources = repository.ofKind("OCIRepository", "HelmChart");
  }

  List<Release> all() {
    List<Release> releases = new ArrayList<>();
    for (Manifest object :
        repository.ofKind("HelmRelease", "HelmChart", "Application", "ApplicationSet")) {
      for (GitOpsSource source :
          overlays.isPatch(object)
              ? List.<GitOpsSource>of()
              : GitOpsSource.in(object.file().root())) {
        if (source.kind() == GitOpsSource.Kind.HELM_RELEASE) {
          releases.add(withPatches(ofFlux(object, source), object));
        } else if (isChart(object, source)) {
          releases.add(withPatches(ofArgo(object, source), object));
        }
      }
    }
    return releases;
  }

  private static Release withPatches(Release release, Manifest object) {
    return object.provenance().doubt().map(release::lacking).orElse(release);
  }

  private boolean isChart(Manifest object, GitOpsSource source) {
    return !source.chart().isEmpty()
        || source.settings().at("helm") != null
        || paths.fromRoot(object.file().id(), source.path() + "/Chart.yaml").isPresent();
  }

  private Release ofFlux(Manifest object, GitOpsSource source) {
    ConfigFile file = object.file();
    Release release = withoutValues(object, source);
    for (ConfigFile reference : file.items("spec", "valuesFrom")) {
      if (!reference.has("targetPath")) {
        String key = reference.textOr("valuesKey", "values.yaml");
        release =
            Layers.add(
                release,
                repository.entry(reference.text("name"), key, file.origin()),
                reference.origin());
      }
    }
    release =
        Layers.addInline(
            release, file.part("spec", "values").or(() -> file.part("spec", "valuesContent")));
    for (ConfigFile reference : file.items("spec", "valuesFrom")) {
      if (reference.has("targetPath")) {
        release =
            Layers.set(
                release, reference.text("targetPath"), Layers.UNKNOWN_VALUE, reference.origin());
      }
    }
    for (Map.Entry<String, ConfigFile> entry : file.entries("spec", "set").entrySet()) {
      release =
          Layers.set(release, entry.getKey(), entry.getValue().text(), entry.getValue().origin());
    }
    boolean isChanged =
        file.items("spec", "postRenderers").stream()
            .anyMatch(
                each ->
                    Stream.of("Prometheus", "Monitor", "Alertmanager").anyMatch(each::mentions));
    return isChanged
        ? release.lacking(
            file.originAt("spec", "postRenderers").says("changes what the chart renders"))
        : release;
  }

  /** Flux prefixes the default name of a release with its target namespace. */
  private Release withoutValues(Manifest object, GitOpsSource source) {
    ConfigFile file = object.file();
    String prefix =
        source.namespace().isEmpty() || object.kind().equals("HelmChart")
            ? ""
            : source.namespace() + "-";
    String name =
        file.has("spec", "releaseName")
            ? file.text("spec", "releaseName")
            : overlays.nameOf(object).map(own -> prefix + own).orElse("");
    String namespace =
        source.namespace().isEmpty() ? overlays.namespaceOf(object).orElse("") : source.namespace();
    if (!file.has("spec", "chartRef")) {
      return Release.of(
          source.chart(), source.settings().textAt("version"), name, namespace, file.origin());
    }
    String reference = file.text("spec", "chartRef", "name");
    List<ConfigFile> candidates =
        chartSources.stream()
            .filter(each -> each.name().equals(reference))
            .flatMap(each -> each.file().part("spec").stream())
            .toList();
    return FileNames.nearest(file.id(), candidates, ConfigFile::id).stream()
        .findFirst()
        .map(
            spec ->
                Release.of(
                    spec.text("url") + spec.text("chart"),
                    spec.text("ref", "tag") + spec.text("version"),
                    name,
                    namespace,
                    file.origin()))
        .orElseGet(() -> Release.of(reference, "", name, namespace, file.origin()));
  }

  private Release ofArgo(Manifest object, GitOpsSource source) {
    ConfigFile settings = object.file().part(source.settings());
    String ownName =
        object.kind().equals("Application")
            ? object.name()
            : object.template().text("metadata", "name");
    String name =
        settings.has("helm", "releaseName") ? settings.text("helm", "releaseName") : ownName;
    Release release =
        source.chart().isEmpty()
            ? Release.of("./" + source.path(), "", name, source.namespace(), object.file().origin())
            : Release.of(
                source.chart(),
                settings.text("targetRevision"),
                name,
                source.namespace(),
                object.file().origin());
    for (ConfigFile file : settings.items("helm", "valueFiles")) {
      String path =
          file.text().matches("[$/].*")
              ? file.text().substring(file.text().indexOf('/') + 1)
              : source.path() + "/" + file.text();
      release =
          new Layers(repository)
              .addFile(release, paths.fromRoot(settings.id(), path), file.origin());
    }
    release =
        Layers.addInline(
            release,
            settings.part("helm", "valuesObject").or(() -> settings.part("helm", "values")));
    return Layers.setAll(release, settings.items("helm", "parameters"));
  }
}
