package dev.skew.monitoring.chart;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Provenance;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the objects that one release creates, and the files inside them. */
public final class Rendering {
  /**
   * Keeps the objects apart from the file that declares the release, which Kustomize can change.
   */
  private static final String ID_SUFFIX = "#rendered";

  private final Release release;
  private final List<Manifest> manifests = new ArrayList<>();
  private final List<ConfigFile> documents = new ArrayList<>();

  public Rendering(Release release) {
    this.release = release;
  }

  public Release release() {
    return release;
  }

  List<Manifest> manifests() {
    return manifests;
  }

  List<ConfigFile> documents() {
    return documents;
  }

  /** Most teams name a release after its chart. */
  public String releaseName() {
    return release.name().orElse(release.chart());
  }

  public Mapping port(String name, String number) {
    return map("name", name).with("port", new ConfigTree.Scalar(number, false, release.origin()));
  }

  /** A map from pairs of a key and a text. */
  public Mapping map(String... keysAndTexts) {
    Mapping map = ConfigTree.emptyMap(release.origin());
    for (int i = 0; i < keysAndTexts.length; i += 2) {
      map = map.with(keysAndTexts[i], keysAndTexts[i + 1]);
    }
    return map;
  }

  /** The kind and the metadata of an object. */
  public Mapping object(String kind, String name, Optional<String> namespace, Mapping labels) {
    Mapping metadata = map("name", name).with("labels", labels);
    return map("kind", kind)
        .with("metadata", namespace.map(each -> metadata.with("namespace", each)).orElse(metadata));
  }

  /** Adds a Service that has only ports. */
  public void addService(
      String name, Optional<String> namespace, Mapping labels, Mapping... ports) {
    add(
        object("Service", name, namespace, labels)
            .with("spec", map().with("ports", List.of(ports))));
  }

  public void add(Mapping object) {
    add(object, release.provenance());
  }

  public void add(Mapping object, Provenance provenance) {
    ConfigFile file = toFile(object);
    manifests.add(new Manifest(file, file, provenance));
  }

  /** Adds an object whose content the team wrote in the values, such as a map with rule groups. */
  public void addStated(Mapping object, ConfigFile source) {
    addStated(object, source, release.provenance().as(Provenance.Kind.STATED));
  }

  void addStated(Mapping object, ConfigFile source, Provenance provenance) {
    ConfigFile file = toFile(new Mapping(object.entries(), source.origin()));
    manifests.add(new Manifest(file, source, provenance));
  }

  /** Makes a document readable as an entry of a Secret or a ConfigMap. */
  public void addEntry(String object, String key, ConfigFile content, Set<Subject> subjects) {
    boolean isTemplate = content.isTemplate() || release.provenance().doubt().isPresent();
    documents.add(
        new ConfigFile(
            Repository.entryId(object, key),
            content.root(),
            content.problems(),
            content.lines(),
            subjects,
            isTemplate));
  }

  /** Adds the objects in a list or a map of the values, each written as a map or as a text. */
  public void addObjectsAt(String key) {
    release.stated(key).stream()
        .flatMap(all -> Stream.concat(all.items().stream(), all.entries().values().stream()))
        .flatMap(each -> Values.documentsIn(each).stream())
        .filter(each -> each.has("kind"))
        .forEach(
            each ->
                addStated(
                    object("", "", release.namespace(), map()).mergedWith(ConfigTree.mapOf(each)),
                    each));
  }

  private ConfigFile toFile(Mapping object) {
    return object.toFile(
        release.origin().source() + ID_SUFFIX, Set.of(Subject.DEPLOYMENT), release.isTemplate());
  }
}
