package dev.skew.monitoring.scrape;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ClusterObjects;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Overlays;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Evaluates the {@code kubernetes_sd_configs} of jobs against the manifests of the repository. */
public final class KubernetesDiscovery {

  /** Among more targets than this, only those that a job names exactly are examined. */
  private static final int MAX_SUSPECTS = 200;

  private static final Pattern FILTER_ACTION = Pattern.compile("(keep|drop)(equal)?");

  private final DiscoveryRoles roles;
  private final Function<String, List<Manifest>> objectsByRole;
  private final Map<String, List<Discoverable>> byRole = new TreeMap<>();

  /** Saves comparing each job with each target. Never iterated. */
  private final Map<RoleLabel, Map<Optional<String>, List<Discoverable>>> byValue = new HashMap<>();

  private record RoleLabel(String role, String label) {}

  public KubernetesDiscovery(ClusterObjects cluster, Overlays overlays) {
    this.roles = new DiscoveryRoles(cluster, overlays);
    this.objectsByRole = roles::objectsOf;
  }

  private KubernetesDiscovery(DiscoveryRoles roles, List<Manifest> objects) {
    this.roles = roles;
    this.objectsByRole = role -> objects;
  }

  /** Offers only these Services or workloads. */
  public KubernetesDiscovery among(List<Manifest> objects) {
    return new KubernetesDiscovery(roles, objects);
  }

  /**
   * The target that a job with one discovery would have if it found and kept one.
   *
   * @param object the Service or the workload that it is meant for, if the repository has it
   * @param required the labels that any object has that the job keeps
   */
  public Optional<Target> presume(
      ConfigFile job, Optional<Manifest> object, PartialLabels required) {
    ConfigFile discovery = job.items("kubernetes_sd_configs").get(0);
    String family = discovery.text("role").equals("pod") ? "pod_label" : "service_label";
    Relabeling relabeling =
        Relabeling.read(
            job.items("relabel_configs").stream()
                .filter(step -> !FILTER_ACTION.matcher(step.text("action")).matches())
                .toList());
    PartialLabels stated =
        object
            .map(each -> labelsFor(relabeling, roles.withoutPort(each)))
            .orElse(PartialLabels.ANY);
    PartialLabels selected = Discoverable.metaLabels(family, required);
    PartialLabels labels =
        stated
            .copying(
                selected.names().stream()
                    .filter(name -> stated.value(name).orElse("").isEmpty())
                    .toList(),
                selected)
            .overriddenBy(ScrapeConfigReader.defaultLabels(job));
    return Target.of(inSearchedNamespace(labels, discovery), relabeling, discovery.origin())
        .map(KubernetesDiscovery::withoutStandIns)
        .map(target -> object.map(target::ofWorkload).orElse(target));
  }

  /** The labels of a target, with those that the steps read marked as absent if it lacks them. */
  private static PartialLabels labelsFor(Relabeling relabeling, Discoverable offered) {
    return offered
        .labels()
        .without(
            relabeling.sourceLabels().stream()
                .filter(name -> offered.value(name).equals(Optional.of("")))
                .toList());
  }

  /** A job that searches one namespace has all of its targets there. */
  private static PartialLabels inSearchedNamespace(PartialLabels labels, ConfigFile discovery) {
    List<String> names = discovery.texts("namespaces", "names");
    return names.size() == 1
            && !names.get(0).isEmpty()
            && labels.value(Discoverable.NAMESPACE).isEmpty()
        ? labels.with(Discoverable.NAMESPACE, names.get(0))
        : labels;
  }

  /** The targets that a job may keep, or, if there is none, those that it may mean. */
  List<Sighting> sightings(ConfigFile job, PartialLabels defaults) {
    List<Sighting> all = new ArrayList<>();
    for (ConfigFile discovery : job.items("kubernetes_sd_configs")) {
      String role = discovery.text("role");
      if (offered(role).isEmpty()) {
        continue;
      }
      Relabeling relabeling = Relabeling.read(job.items("relabel_configs"));
      Function<Discoverable, Sighting> evaluate =
          each -> sight(each, discovery, defaults, relabeling);
      List<Sighting> kept =
          candidates(role, relabeling).stream().map(evaluate).filter(Sighting::mayBeKept).toList();
      all.addAll(kept.isEmpty() ? suspects(role, relabeling).map(evaluate).toList() : kept);
    }
    return all;
  }

  private Stream<Discoverable> suspects(String role, Relabeling relabeling) {
    return (offered(role).size() <= MAX_SUSPECTS ? offered(role) : candidates(role, relabeling))
        .stream();
  }

  private List<Discoverable> offered(String role) {
    return byRole.computeIfAbsent(
        role,
        key ->
            objectsByRole.apply(role).stream()
                .flatMap(each -> roles.targetsOf(role, each))
                .toList());
  }

  /**
   * The discoverable targets that can pass the narrowest step that keeps one value of a meta label.
   */
  private List<Discoverable> candidates(String role, Relabeling relabeling) {
    List<Discoverable> matching = offered(role);
    if (matching.size() <= 1) {
      return matching;
    }
    List<Discoverable> unknown = List.of();
    for (Relabeling.Filter filter : relabeling.filters(PartialLabels.ANY)) {
      if (filter.labels().size() != 1 || !filter.wanted().matches("[\\w-]+")) {
        continue;
      }
      Map<Optional<String>, List<Discoverable>> index =
          byValue.computeIfAbsent(new RoleLabel(role, filter.labels().get(0)), this::index);
      List<Discoverable> withValue = index.getOrDefault(Optional.of(filter.wanted()), List.of());
      List<Discoverable> withAny = index.getOrDefault(Optional.empty(), List.of());
      if (withValue.size() + withAny.size() < matching.size() + unknown.size()) {
        matching = withValue;
        unknown = withAny;
      }
    }
    return Stream.concat(matching.stream(), unknown.stream()).toList();
  }

  private Map<Optional<String>, List<Discoverable>> index(RoleLabel key) {
    return offered(key.role).stream().collect(Collectors.groupingBy(each -> each.value(key.label)));
  }

  private static Sighting sight(
      Discoverable offered, ConfigFile discovery, PartialLabels defaults, Relabeling relabeling) {
    PartialLabels labels =
        inSearchedNamespace(labelsFor(relabeling, offered), discovery).overriddenBy(defaults);
    List<Relabeling.Filter> filters = new ArrayList<>(scope(offered, discovery));
    filters.addAll(relabeling.filters(labels));

    // As for monitors, a manifest without a namespace is taken to be deployed where the job looks.
    boolean isKept =
        filters.stream()
            .allMatch(
                each ->
                    each.passes() == Answer.YES
                        || (each.isOnNamespace() && each.passes().isPossible()));
    if (!isKept) {
      return new Sighting(offered, filters, Optional.empty(), "", "");
    }
    Optional<Target> target = Target.of(labels, relabeling, discovery.origin());
    String port =
        target
            .flatMap(Target::address)
            .filter(each -> each.host().equals(Discoverable.POD_IP))
            .map(Address::port)
            .orElse("");
    String path = relabeling.apply(labels).labels().value("__metrics_path__").orElse("");
    return new Sighting(
        offered,
        filters,
        target.map(each -> withoutStandIns(each).ofWorkload(offered.object())),
        port,
        path);
  }

  /** The restrictions of the discovery itself. Only its list of namespaces is evaluated. */
  private static List<Relabeling.Filter> scope(Discoverable offered, ConfigFile discovery) {
    List<Relabeling.Filter> filters = new ArrayList<>();
    if (Stream.of("selectors", "api_server", "kubeconfig_file").anyMatch(discovery::has)
        || discovery.isTrue("namespaces", "own_namespace")) {
      return List.of(new Relabeling.Filter(List.of(), "", "", Answer.UNKNOWN, discovery.origin()));
    }
    List<String> names = discovery.texts("namespaces", "names");
    if (!names.isEmpty()) {
      Optional<String> own = offered.value(Discoverable.NAMESPACE);
      boolean isKnown =
          own.isPresent() && names.stream().noneMatch(name -> !Placeholders.isLiteral(name));
      Answer passes = isKnown ? Answer.of(names.contains(own.get())) : Answer.UNKNOWN;
      filters.add(
          new Relabeling.Filter(
              List.of(Discoverable.NAMESPACE),
              String.join("|", names),
              own.orElse(""),
              passes,
              discovery.originAt("namespaces")));
    }
    return filters;
  }

  private static Target withoutStandIns(Target target) {
    Predicate<String> isMadeUp =
        text -> text.contains(Discoverable.POD_IP) || text.contains(Discoverable.POD_SUFFIX);
    List<String> unknown =
        target.labels().known().entrySet().stream()
            .filter(each -> isMadeUp.test(each.getValue()))
            .map(Map.Entry::getKey)
            .toList();
    return new Target(
            target.labels().withUnknown(unknown),
            target.address().filter(each -> !isMadeUp.test(each.host())),
            target.probedUrl().filter(isMadeUp.negate()),
            target.workload(),
            target.origin())
        .requesting(target.module());
  }
}
