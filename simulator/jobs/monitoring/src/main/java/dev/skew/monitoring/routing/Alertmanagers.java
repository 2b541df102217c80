package dev.skew.monitoring.routing;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Version;
import dev.skew.monitoring.operator.Operator;
import dev.skew.monitoring.operator.OperatorSelection;
import dev.skew.monitoring.operator.Unselected;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ClusterObjects;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.DataObject;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Mount;
import dev.skew.monitoring.repository.Subject;
import dev.skew.monitoring.repository.UnreadFile;
import dev.skew.monitoring.scrape.Hosts;
import dev.skew.monitoring.scrape.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The Alertmanagers of a repository, and which of them each server notifies. */
public final class Alertmanagers {
  private static final Conclusion IS_NEAREST =
      Conclusion.yes(
          Origin.ASSUMED.says(
              "an Alertmanager whose deployment the files do not show runs the nearest routing"));

  private final Deployment deployment;
  private final Hosts hosts;

  private final RouterReader reader;
  private final OperatedAlertmanagers operated;

  /** The Alertmanagers with a configuration file that no Alertmanager resource uses. */
  private final List<Configured> plain = new ArrayList<>();

  /**
   * The Alertmanagers that the operator runs or, if the files have none of its resources, may run.
   */
  private final List<Alertmanager> inCluster = new ArrayList<>();

  /** An Alertmanager with the {@link ConfigFile#id} of its file. */
  private record Configured(String id, Alertmanager alertmanager) {}

  public Alertmanagers(
      Deployment deployment,
      Hosts hosts,
      Operator operator,
      List<UnreadFile> unread,
      List<Objection> objections) {
    this.deployment = deployment;
    this.hosts = hosts;

    this.reader = new RouterReader(deployment, unread, objections);
    this.operated = new OperatedAlertmanagers(deployment, operator.alertmanagers(), reader);
    operated.all().forEach(each -> inCluster.add(each.alertmanager()));
    deployment.repository().documents().stream()
        .filter(each -> each.has("route") || each.has("receivers"))
        .forEach(this::addFile);
    for (UnreadFile file : deployment.repository().unread()) {
      if (file.subjects().contains(Subject.ROUTING) || !runnersOf(file.id()).isEmpty()) {
        plain.add(new Configured(file.origin().source(), Alertmanager.unread(file.origin())));
      }
    }
    List<Branch> branches = operated.presumedBranches();
    if (inCluster.isEmpty() && !branches.isEmpty()) {
      inCluster.add(
          Alertmanager.outside(
                  branches.get(0).content().file(), Conclusion.unknown(Doubt.NO_ROUTING))
              .with(branches));
    }
  }

  private List<Container> runnersOf(String id) {
    return deployment.containers().stream()
        .filter(each -> isAlertmanager(each) && Router.runs(each, id))
        .toList();
  }

  private void addFile(ConfigFile file) {
    List<Container> running = runnersOf(file.id());
    if (running.isEmpty() && (operated.isBase(file) || !isConfiguration(file))) {
      return;
    }
    Alertmanager alertmanager = reader.checked(file, versionOf(running));
    if (operated.all().isEmpty() && running.isEmpty() && isInSecret(file)) {
      alertmanager = alertmanager.with(operated.presumedBranches());
      inCluster.add(alertmanager.inUseIf(IS_NEAREST));
    }
    plain.add(new Configured(file.id(), alertmanager));
  }

  /** Other programs, such as exporters of events, also have a route and receivers. */
  private static boolean isConfiguration(ConfigFile file) {
    List<String> keys =
        file.items("receivers").stream()
            .flatMap(each -> each.entries().keySet().stream())
            .filter(key -> !key.equals("name"))
            .toList();
    return file.has("route")
        && file.has("receivers")
        && (FileNames.last(file.id()).startsWith("alertmanager")
            || keys.stream().anyMatch(key -> key.endsWith("_configs"))
            || (keys.isEmpty() && file.has("route", "receiver")));
  }

  private static boolean isAlertmanager(Container container) {
    return container.program().endsWith("alertmanager");
  }

  /** Returns empty unless all containers have one image. */
  private static Optional<Version> versionOf(List<Container> running) {
    return running.stream().map(Container::image).distinct().count() == 1
        ? running.get(0).version()
        : Optional.empty();
  }

  private boolean isInSecret(
      ConfigFile file) { // The operator compresses the configuration that it generates.
    if (Mount.isEmbedded(file.id())
        && file.id().endsWith("/" + OperatedAlertmanagers.KEY + ".gz")) {
      return true;
    }
    return DataObject.in(deployment.repository(), deployment.commands()).stream()
        .filter(
            each ->
                each.kind().equals(DataObject.SECRET) && each.mayHave(OperatedAlertmanagers.KEY))
        .anyMatch(
            each ->
                inSecret(each.name(), OperatedAlertmanagers.KEY, file).stream()
                    .map(ConfigFile::origin)
                    .anyMatch(file.origin()::equals));
  }

  public RouterReader reader() {
    return reader;
  }

  /** The documents under a key of a Secret that are nearest to the file that refers to it. */
  public List<ConfigFile> inSecret(String name, String key, ConfigFile referrer) {
    return new SecretFiles(deployment).find(name, key, referrer);
  }

  public List<Router> routers() {
    return Stream.concat(plain.stream().map(Configured::alertmanager), inCluster.stream())
        .flatMap(each -> each.router().stream())
        .distinct()
        .toList();
  }

  /** The routing resources that no Alertmanager of the repository selects. */
  public List<Unselected> unselected() {
    return operated.unselected();
  }

  /** The Alertmanagers that can get the alerts of a server; at least one. */
  public List<Alertmanager> of(PrometheusServer server) {
    if (server.origin().equals(Origin.ASSUMED)) {
      return orUnknown(inCluster);
    }
    if (server.isRunning()) {
      return orUnknown(routers().stream().map(Alertmanager::of).toList());
    }
    String place = server.container().map(Container::origin).orElse(server.origin()).source();
    Optional<OperatorSelection> resource = Operator.selectionOf(server);
    List<Alertmanager> named = new ArrayList<>();
    server.alerting().alertmanagers().forEach(each -> named.addAll(at(each, place)));
    if (resource.isEmpty()) {
      return named.isEmpty() ? near(server.origin().source()) : named.stream().distinct().toList();
    }
    for (ConfigFile endpoint : resource.get().spec().items("alerting", "alertmanagers")) {
      Optional<String> namespace =
          endpoint
              .part("namespace")
              .map(ConfigFile::text)
              .or(resource.get()::namespace)
              .filter(name -> !Placeholders.areIn(name));
      named.addAll(behindService(endpoint.text("name"), namespace, place));
    }
    if (!named.isEmpty()) {
      return named.stream().distinct().toList();
    }
    Conclusion isMeant =
        operated.all().isEmpty()
            ? Conclusion.YES
            : Conclusion.unknown(
                Doubt.UNPLACED_FILE,
                resource
                    .get()
                    .spec()
                    .originAt("alerting")
                    .says("names no Service of an Alertmanager in these files"));
    return orUnknown(
        nearest(place, inCluster).stream().map(each -> each.inUseIf(isMeant)).toList());
  }

  /** The Alertmanagers whose configuration is nearest to a file; at least one. */
  public List<Alertmanager> near(String file) {
    List<Alertmanager> candidates =
        plain.isEmpty() ? inCluster : plain.stream().map(Configured::alertmanager).toList();
    return orUnknown(
        nearest(file, candidates).stream().map(each -> each.inUseIf(IS_NEAREST)).toList());
  }

  /** The Alertmanagers at an address that a file states. */
  public List<Alertmanager> at(Target target, String place) {
    if (!hosts.of(target).isEmpty()) {
      return runBy(hosts.of(target), place);
    }
    if (target.workload().isPresent()) {
      return runBy(deployment.containersOf(List.of(target.workload().get())), place);
    }
    List<String> labels =
        target.address().map(each -> List.of(each.host().split("\\.", -1))).orElse(List.of());
    boolean isService = !labels.isEmpty() && (labels.size() <= 2 || labels.get(2).equals("svc"));
    return isService
        ? behindService(labels.get(0), labels.stream().skip(1).findFirst(), place)
        : List.of();
  }

  private List<Alertmanager> behindService(String name, Optional<String> namespace, String place) {
    ClusterObjects cluster = deployment.cluster();
    List<Manifest> services =
        cluster.named(name).stream()
            .filter(each -> each.isService() && cluster.mayBeIn(each, namespace))
            .toList();
    List<OperatedAlertmanagers.Operated> selected =
        operated.all().stream()
            .filter(
                each ->
                    cluster.mayBeIn(each.resource().manifest(), namespace)
                        && leadsTo(name, services, each.resource().manifest()))
            .toList();
    if (selected.isEmpty()) {
      return runBy(deployment.containersOf(services), place);
    }
    List<OperatedAlertmanagers.Operated> beside =
        selected.stream()
            .filter(each -> each.resource().spec().origin().source().equals(place))
            .toList();
    return FileNames.nearest(
            place,
            beside.isEmpty() ? selected : beside,
            each -> each.resource().spec().origin().source())
        .stream()
        .map(OperatedAlertmanagers.Operated::alertmanager)
        .toList();
  }

  /**
   * The operator creates one Service for all Alertmanagers of a namespace. Charts name theirs after
   * the resource.
   */
  private static boolean leadsTo(
      String service, List<Manifest> definitions, Manifest alertmanager) {
    String name = alertmanager.name();
    if (definitions.isEmpty()) {
      return List.of(
              "alertmanager-operated",
              alertmanager.file().text("spec", "serviceName"),
              name,
              "alertmanager-" + name)
          .contains(service);
    }
    Map<String, String> ofPods =
        Map.of(
            "alertmanager",
            name,
            "app.kubernetes.io/instance",
            name,
            "app.kubernetes.io/name",
            "alertmanager",
            "app",
            "alertmanager"); // never iterated
    return definitions.stream()
        .anyMatch(
            each -> {
              List<String> keys =
                  each.file().entries("spec", "selector").keySet().stream()
                      .filter(ofPods::containsKey)
                      .toList();
              return !keys.isEmpty()
                  && keys.stream()
                      .allMatch(
                          key -> each.file().text("spec", "selector", key).equals(ofPods.get(key)));
            });
  }

  /** A container that runs a script can make its configuration from any file that it mounts. */
  private List<Alertmanager> runBy(List<Container> candidates, String place) {
    List<Container> containers =
        FileNames.nearest(place, candidates, each -> each.origin().source());
    List<Alertmanager> started =
        withFile(place, id -> containers.stream().anyMatch(each -> Router.runs(each, id)));
    if (!started.isEmpty() || containers.isEmpty()) {
      return started;
    }
    if (containers.stream()
        .allMatch(
            each ->
                isAlertmanager(each)
                    && each.isOfficial()
                    && !each.hasOtherFiles()
                    && each.mountsAt(each.configurationPath()).isEmpty())) {
      Conclusion isRun =
          Conclusion.unknown(
              Doubt.UNPLACED_FILE,
              containers.get(0).origin().says("mounts no file at the path of its configuration"));
      return near(place).stream().map(each -> each.inUseIf(isRun)).toList();
    }
    return withFile(place, id -> containers.stream().anyMatch(each -> !each.pathsOf(id).isEmpty()))
        .stream()
        .map(each -> each.inUseIf(IS_NEAREST))
        .toList();
  }

  /** The ConfigMaps of several environments can have the same ID. */
  private List<Alertmanager> withFile(String place, Predicate<String> isWanted) {
    return plain.stream()
        .map(Configured::id)
        .distinct()
        .filter(isWanted)
        .flatMap(
            id ->
                nearest(
                    place,
                    plain.stream()
                        .filter(each -> each.id().equals(id))
                        .map(Configured::alertmanager)
                        .toList())
                    .stream())
        .toList();
  }

  private static List<Alertmanager> nearest(String file, List<Alertmanager> candidates) {
    return FileNames.nearest(file, candidates, each -> each.part().origin().source());
  }

  private static List<Alertmanager> orUnknown(List<Alertmanager> found) {
    return found.isEmpty() ? List.of(Alertmanager.UNKNOWN) : found;
  }
}
