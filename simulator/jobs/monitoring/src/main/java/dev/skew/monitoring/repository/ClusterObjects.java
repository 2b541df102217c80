package dev.skew.monitoring.repository;

import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Spellings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Services, workloads and namespaces that the manifests of a repository state. */
public final class ClusterObjects {

  private static final Pattern LITERAL_NAME =
      Pattern.compile("(?m)metadata:[\\s{]*+name: *+[\"']?[a-z0-9][a-z0-9.-]*+[\"']? *+([,}]|$)");

  private static final Pattern SERVICE_HOST =
      Pattern.compile("([^.]+)(?:\\.([^.]+)(?:\\.svc(?:\\..*)?)?)?");

  private final Repository repository;
  private final Overlays overlays;
  private final List<Manifest> services;
  private final List<Manifest> workloads;
  private final List<Origin> templates;
  private final Set<String> namespaces = new TreeSet<>();
  private final Map<String, List<Manifest>> byName = new TreeMap<>();
  private final Map<Map.Entry<String, String>, List<Manifest>> byPodLabel =
      new HashMap<>(); // never iterated

  public ClusterObjects(Repository repository, Overlays overlays) {
    this.repository = repository;
    this.overlays = overlays;
    this.services = withoutPatches(repository.ofKind("Service"), overlays);
    this.workloads =
        withoutPatches(
            repository.ofKind("Deployment", "StatefulSet", "DaemonSet", "Rollout", "Pod"),
            overlays);
    this.templates =
        repository.unread().stream()
            .filter(each -> each.subjects().contains(Subject.DEPLOYMENT))
            .map(UnreadFile::origin)
            .toList();

    repository
        .manifests()
        .forEach(each -> byName.computeIfAbsent(each.name(), key -> new ArrayList<>()).add(each));
    for (Manifest workload : workloads) {
      for (Map.Entry<String, String> label :
          workload.template().labels("metadata", "labels").known().entrySet()) {
        byPodLabel.computeIfAbsent(label, key -> new ArrayList<>()).add(workload);
      }
    }

    namespaces.addAll(overlays.namespaces());
    repository.ofKind("Namespace").forEach(each -> namespaces.add(each.name()));
    Stream.concat(services.stream(), workloads.stream())
        .forEach(each -> overlays.namespaceOf(each).ifPresent(namespaces::add));
  }

  private static List<Manifest> withoutPatches(List<Manifest> objects, Overlays overlays) {
    return objects.stream().filter(each -> !overlays.isPatch(each)).toList();
  }

  public List<Manifest> services() {
    return services;
  }

  public List<Manifest> workloads() {
    return workloads;
  }

  public Set<String> namespaces() {
    return namespaces;
  }

  /** The objects of any kind and namespace. */
  public List<Manifest> named(String name) {
    return byName.getOrDefault(name, List.of());
  }

  /** The objects whose name is the first label of a host name, in any namespace or domain. */
  public List<Manifest> namedLike(String host) {
    return named(host.split("\\.", -1)[0]);
  }

  /** The Services to which the DNS of a cluster can resolve a host name. */
  public List<Manifest> servicesAt(String host) {
    Matcher parts = SERVICE_HOST.matcher(host);
    if (!parts.matches()) {
      return List.of();
    }
    Optional<String> namespace = Optional.ofNullable(parts.group(2));
    return named(parts.group(1)).stream()
        .filter(each -> each.isService() && mayBeIn(each, namespace))
        .toList();
  }

  /** The workloads whose pods a Service selects. A workload stands for itself. */
  public List<Manifest> workloadsOf(Manifest object) {
    if (!object.isService()) {
      return List.of(object);
    }
    Set<Map.Entry<String, String>> selector =
        object.file().labels("spec", "selector").known().entrySet();
    List<Manifest> candidates =
        selector.stream()
            .map(label -> byPodLabel.getOrDefault(label, List.of()))
            .min(Comparator.comparingInt(List::size))
            .orElse(List.of());
    return candidates.stream()
        .filter(
            each ->
                each.template()
                    .labels("metadata", "labels")
                    .known()
                    .entrySet()
                    .containsAll(selector))
        .filter(each -> mayBeIn(each, overlays.namespaceOf(object)))
        .toList();
  }

  /** True also if either namespace is not known. */
  public boolean mayBeIn(Manifest object, Optional<String> namespace) {
    Optional<String> own = overlays.namespaceOf(object);
    return own.isEmpty() || namespace.isEmpty() || own.equals(namespace);
  }

  /**
   * An unread template that may define an object in place of the one that a reference seems to
   * mean. It is at least as near to the reference, and has to do with the same name.
   */
  public Optional<Fact> rivalOf(Manifest object, Origin reference) {
    int depth = FileNames.sharedDepth(reference.source(), object.file().origin().source());
    return templates.stream()
        .filter(each -> FileNames.sharedDepth(reference.source(), each.source()) >= depth)
        .filter(
            each ->
                mayName(each.source(), Spellings.stem(object.name()))
                    || hasNameless(each.source(), object.kind()))
        .findFirst()
        .map(each -> each.says("was not read, and may define what is meant"));
  }

  /** The names in a chart's template also come from the chart, its releases and their values. */
  private boolean mayName(String template, String stem) {
    String chart = FileNames.chartOf(template).orElse(template);
    Stream<String> ofFiles =
        Stream.of(template, chart).flatMap(file -> repository.linesOf(file).stream());
    Stream<String> ofReleases =
        repository.releases().stream()
            .filter(release -> release.chart().equals(chart))
            .flatMap(
                release ->
                    Stream.concat(
                        release.name().stream(),
                        release.values().descendants().map(ConfigFile::text)));
    return Stream.of(Stream.of(FileNames.lastTwo(template)), ofFiles, ofReleases)
        .flatMap(texts -> texts)
        .anyMatch(text -> Spellings.plain(text).contains(stem));
  }

  /** Outside a chart, the files do not show which name a template or a broken file gives. */
  private boolean hasNameless(String template, String kind) {
    String text = String.join("\n", repository.linesOf(template));
    return FileNames.chartOf(template).filter(repository::exists).isEmpty()
        && text.contains("kind: " + kind)
        && !LITERAL_NAME.matcher(text).find();
  }
}
