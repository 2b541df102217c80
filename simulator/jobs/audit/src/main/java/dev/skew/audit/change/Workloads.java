package dev.skew.audit.change;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Target;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a revision deploys, and so what its targets can stand for. */
final class Workloads {
  private static final String RELEASE = "release";
  private static final Pattern CUSTOM_GROUP =
      Pattern.compile("(?!monitoring\\.coreos|operator\\.victoriametrics|.*k8s\\.io)[^/]*\\..*");

  private final Wiring wiring;
  private final Revision revision;
  private final Map<List<String>, Workload> byIdentity = new LinkedHashMap<>();

  /** The releases and custom resources, whose objects the files do not list. */
  private final Map<Origin, Workload> installationsByLine = new HashMap<>(); // never iterated

  /**
   * A Compose service, an object of a cluster, or a Helm release.
   *
   * @param image without its version; empty if it is not known
   */
  record Workload(
      String kind, String name, String path, String image, List<ConfigFile> definitions) {

    boolean isInstallation() {
      return kind.equals(RELEASE);
    }

    @Override
    public String toString() {
      return "the " + kind + " " + name;
    }
  }

  Workloads(Answers answers) {
    this.wiring = answers.wiring();
    this.revision = answers.revision();
    wiring.containers().stream().filter(each -> each.network().isPresent()).forEach(this::register);
    Stream.concat(wiring.cluster().workloads().stream(), wiring.cluster().services().stream())
        .filter(each -> !each.isGenerated())
        .forEach(this::register);
    for (Release each : wiring.repository().releases()) {
      install(register(each), each.origin());
    }
    for (Manifest each : wiring.repository().manifests()) {
      if (!each.isGenerated() && CUSTOM_GROUP.matcher(each.file().text("apiVersion")).matches()) {
        install(register(each), each.file().origin());
      }
    }
  }

  private Workload register(Release release) {
    return register(RELEASE, nameOf(release), release.origin(), release.chart(), release.layers());
  }

  private static String nameOf(Release release) {
    return release.name().orElse(FileNames.last(release.chart()));
  }

  private Workload register(Container service) {
    String image =
        service
            .buildContext()
            .map(context -> "build " + revision.tree().pathOf(context))
            .orElseGet(() -> withoutVersion(service.image()));
    return register("service", service.name(), service.origin(), image, service.definitions());
  }

  private Workload register(Manifest object) {
    String image =
        object.containers().stream().findFirst().map(each -> each.text("image")).orElse("");
    return register(
        object.kind(),
        object.name(),
        object.file().origin(),
        withoutVersion(image),
        List.of(object.file()));
  }

  /** The overlays of one manifest are one workload. */
  private Workload register(
      String kind, String name, Origin origin, String image, List<ConfigFile> definitions) {
    String path = revision.pathOf(origin);
    return byIdentity.computeIfAbsent(
        List.of(kind, name, path), key -> new Workload(kind, name, path, image, definitions));
  }

  private void install(Workload installation, Origin origin) {
    Stream.concat(Stream.of(origin), installation.definitions.stream().flatMap(Places::linesOf))
        .forEach(line -> installationsByLine.putIfAbsent(line, installation));
  }

  private static String withoutVersion(String image) {
    return image.replaceFirst("@.*", "").replaceFirst(":[^/]*$", "");
  }

  /** Follows each workload through a move, a change of its kind, or a new name. */
  Pairs<Workload> pairWith(Workloads now) {
    return new Pairs<>(
        List.copyOf(byIdentity.values()),
        List.copyOf(now.byIdentity.values()),
        List.of(
            each -> List.of(each.kind, each.name, each.path),
            each -> List.of(each.kind, each.name),
            each -> each.image.isEmpty() ? List.of() : List.of(each.name),
            each -> each.image.isEmpty() ? List.of() : List.of(each.kind, each.image, each.path)));
  }

  /** The workloads that answer at a target; none if it is outside the files. */
  List<Workload> at(PrometheusServer server, ScrapeConfig job, Target target, boolean isGenerated) {
    if (target.workload().filter(each -> !each.isGenerated()).isPresent()) {
      return behind(target.workload().get());
    }
    if (isGenerated || target.workload().isPresent()) {
      Origin place = target.workload().map(each -> each.file().origin()).orElse(job.origin());
      return Stream.of(place, job.origin())
          .flatMap(each -> Stream.ofNullable(installationsByLine.get(each)))
          .limit(1)
          .toList();
    }
    if (job.probes(target)) {
      return List.of();
    }
    return target
        .address()
        .map(address -> at(address, server))
        .orElseGet(
            () ->
                Discovery.standsForAll(target)
                    ? lookedUpBy(job, server)
                    : installedAs(job, target));
  }

  private List<Workload> lookedUpBy(ScrapeConfig job, PrometheusServer server) {
    return new Discovery(job)
        .lookups().stream().flatMap(each -> at(each, server).stream()).distinct().toList();
  }

  /** The Compose files of other environments can have a service of the same name. */
  private List<Workload> at(Address address, PrometheusServer server) {
    List<Container> containers = wiring.hosts().resolve(address.host());
    String file = server.container().map(Container::origin).orElse(server.origin()).source();
    List<Container> beside =
        containers.stream().filter(each -> each.origin().source().equals(file)).toList();
    if (!containers.isEmpty()) {
      return (beside.isEmpty() ? containers : beside).stream().map(this::register).toList();
    }
    return wiring.cluster().servicesAt(address.host()).stream()
        .filter(each -> !each.isGenerated())
        .flatMap(each -> behind(each).stream())
        .toList();
  }

  /** A Service stands for itself if the files lack its pods. */
  private List<Workload> behind(Manifest object) {
    List<Workload> pods =
        wiring.cluster().workloadsOf(object).stream()
            .filter(each -> !each.isGenerated())
            .map(this::register)
            .toList();
    return pods.isEmpty() ? List.of(register(object)) : pods;
  }

  /**
   * The nearest release that has a name by which a monitor selects, in the namespace where it
   * looks.
   */
  private List<Workload> installedAs(ScrapeConfig job, Target target) {
    Optional<String> sought = target.labels().value("namespace");
    List<Release> releases =
        wiring.repository().releases().stream()
            .filter(each -> target.presumedNames().contains(nameOf(each)))
            .filter(each -> !differ(sought, each.namespace()))
            .toList();
    return FileNames.nearest(job.origin().source(), releases, each -> each.origin().source())
        .stream()
        .limit(1)
        .map(this::register)
        .toList();
  }

  private static boolean differ(Optional<String> first, Optional<String> second) {
    return Stream.concat(first.stream(), second.stream())
            .filter(each -> !each.isEmpty() && !Placeholders.areIn(each))
            .distinct()
            .count()
        > 1;
  }
}
