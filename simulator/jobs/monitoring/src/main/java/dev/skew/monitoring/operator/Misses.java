package dev.skew.monitoring.operator;

import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Overlays;
import dev.skew.monitoring.scrape.Relabeling;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Sighting;
import dev.skew.monitoring.scrape.UndeclaredPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Explains why a job of a ServiceMonitor or PodMonitor has no target in the repository. */
record Misses(Deployment deployment, TargetSearch search, ConfigFile server) {
  private static final Fact NO_OTHER_OBJECT =
      Origin.ASSUMED.says("nothing outside these files creates what the monitor selects");

  /** The names and numbers of the ports of sidecars that are injected into pods. */
  private static final Pattern INJECTED_PORT =
      Pattern.compile(".*(envoy|istio|linkerd|dapr|proxy).*|150\\d\\d|4191");

  /** Returns empty if the job may have a target, or if nothing shows which object it is for. */
  Optional<Monitor.Miss> of(ScrapeConfig job, ConfigFile endpoint) {
    if (search.certain().isEmpty()) {
      return search
          .meant()
          .filter(each -> !search.possible().contains(each.candidate().object()))
          .map(each -> unselected(job.part(), each));
    }
    if (!search.isForOwnObject(deployment.cluster())
        || job.sightings().stream().anyMatch(Sighting::mayBeKept)) {
      return Optional.empty();
    }
    // A sighting that fails only at a later step shows that the port exists.
    return job.sightings().stream()
        .filter(each -> !isPortOf(endpoint, each.obstacles().get(0)))
        .findFirst()
        .map(each -> dropped(job.part(), each))
        .or(() -> job.sightings().stream().findFirst().map(each -> withoutPort(job.part(), each)));
  }

  /**
   * The miss of a job that selects ports of Services. Empty unless all of them lead to no port of a
   * pod.
   */
  Optional<Monitor.Miss> behindServices(ScrapeConfig job) {
    List<UndeclaredPort> ports =
        UndeclaredPort.in(job).stream().filter(this::hasKnownPods).toList();
    boolean areAll =
        job.sightings().stream()
            .filter(Sighting::mayBeKept)
            .allMatch(
                each -> ports.stream().anyMatch(port -> port.service().equals(each.object())));
    return ports.stream()
        .filter(any -> areAll)
        .findFirst()
        .map(port -> undeclared(job.part(), port));
  }

  private boolean hasKnownPods(UndeclaredPort port) {
    List<Manifest> workloads = deployment.cluster().workloadsOf(port.service());
    return !workloads.isEmpty()
        && !port.service().isGenerated()
        && workloads.stream()
            .noneMatch(
                each ->
                    each.isGenerated()
                        || each.containers().stream().anyMatch(Misses::hasTemplatedPorts));
  }

  private static boolean hasTemplatedPorts(ConfigFile container) {
    return container.hasTemplatedKeys()
        || container.itemsOrPlaceholder("ports").stream()
            .anyMatch(port -> port.hasTemplatedKeys() || Placeholders.areIn(port.text("name")));
  }

  private Monitor.Miss undeclared(Part job, UndeclaredPort port) {
    List<Manifest> workloads = deployment.cluster().workloadsOf(port.service());
    Manifest workload = workloads.get(0);
    boolean mayBeInjected =
        INJECTED_PORT.matcher(port.name()).matches()
            || workloads.stream().anyMatch(Manifest::asksForSidecar);
    return new Monitor.Miss(
        job,
        port.origin(),
        "the %s leads to the port %s, which the %s does not declare"
            .formatted(port.service(), port.name(), workload),
        Monitor.adviceOnPort(workload, port.name()),
        List.of(
            search
                .monitor()
                .file()
                .origin()
                .says("the " + search.monitor() + " scrapes that port")),
        mayBeInjected
            ? Optional.of(port.origin().says("may mean a sidecar that is injected into the pods"))
            : doubtAbout(port.service()));
  }

  private static boolean isPortOf(ConfigFile endpoint, Relabeling.Filter filter) {
    return Stream.of("port", "portNumber", "targetPort")
        .flatMap(key -> endpoint.part(key).stream())
        .anyMatch(
            port -> port.origin().equals(filter.origin()) && port.text().equals(filter.wanted()));
  }

  private Monitor.Miss unselected(Part job, TargetSearch.Meant meant) {
    Manifest object = meant.candidate().object();
    List<Fact> evidence = new ArrayList<>();
    String fix;
    if (meant.clue() == TargetSearch.Clue.LABELS) {
      evidence.add(
          object
              .file()
              .originAt("metadata")
              .says("is in the namespace " + meant.candidate().namespace().orElseThrow()));
      fix = "add its namespace to namespaceSelector.matchNames";
      if (server.isTrue("ignoreNamespaceSelectors")) {
        evidence.add(
            server
                .originAt("ignoreNamespaceSelectors")
                .says("confines each monitor to its own namespace"));
        fix = "move the monitor to that namespace";
      }
    } else {
      evidence.add(
          object
              .template()
              .originAt("metadata")
              .says("has the labels " + meant.candidate().labels().knownLabels()));
      fix = "make its labels match " + search.selector();
    }
    if (meant.clue() == TargetSearch.Clue.NAME) {
      evidence.add(NO_OTHER_OBJECT);
    }
    return new Monitor.Miss(
        job,
        search.monitor().file().originAt("spec", "selector"),
        "the %s does not select the %s".formatted(search.monitor(), object),
        fix,
        evidence,
        doubtAbout(object));
  }

  private Monitor.Miss dropped(Part job, Sighting sighting) {
    Relabeling.Filter step = sighting.obstacles().get(0);
    Fact actual =
        sighting
            .object()
            .file()
            .origin()
            .says("does not pass the test of " + String.join(", ", step.labels()));
    return new Monitor.Miss(
        job,
        step.origin(),
        "this step drops every target of the " + search.monitor(),
        "make the step and the " + sighting.object() + " agree",
        List.of(actual),
        sidecarFor(step).or(() -> doubtAbout(sighting.object())));
  }

  private Monitor.Miss withoutPort(Part job, Sighting sighting) {
    Relabeling.Filter step = sighting.obstacles().get(0);
    boolean isOfContainer = step.labels().get(0).startsWith(RelabelSteps.META + "pod_container_");
    boolean isNumber = step.labels().get(0).endsWith("_number");
    Manifest object = sighting.object();
    Manifest owner =
        isOfContainer
            ? deployment.cluster().workloadsOf(object).stream().findFirst().orElse(object)
            : object;
    List<String> ports =
        isNumber
            ? owner.containerPorts().stream().map(each -> each.text("containerPort")).toList()
            : Monitor.portNames(owner);
    Fact declared =
        owner
            .file()
            .originAt("spec", "ports")
            .says(
                ports.isEmpty()
                    ? "declares no named port"
                    : "its ports are " + String.join(", ", ports));
    return new Monitor.Miss(
        job,
        step.origin(),
        "the %s has no port %s%s".formatted(owner, isNumber ? "" : "named ", step.wanted()),
        isNumber
            ? "use the containerPort of the pods, or declare this one there"
            : Monitor.adviceOnPort(owner, step.wanted()),
        List.of(declared),
        sidecarFor(step).or(() -> doubtAbout(object)));
  }

  private static Optional<Fact> sidecarFor(Relabeling.Filter step) {
    boolean isOnPod =
        step.labels().stream().anyMatch(label -> label.startsWith(RelabelSteps.META + "pod_"));
    return isOnPod && INJECTED_PORT.matcher(step.wanted()).matches()
        ? Optional.of(step.origin().says("may mean a sidecar that is injected into the pods"))
        : Optional.empty();
  }

  /** Why the monitor or the object may differ in the cluster, or another object may be found. */
  private Optional<Fact> doubtAbout(Manifest object) {
    if (object.isGenerated()) {
      return Optional.of(
          object.file().origin().says("the chart can give it further labels and ports"));
    }
    Overlays overlays = deployment.overlays();
    boolean mayBePatched =
        overlays.mayPatch(object, "ports")
            || deployment.cluster().workloadsOf(object).stream()
                .anyMatch(each -> overlays.mayPatch(each, "ports"))
            || Stream.of("selector", "namespaceSelector", "endpoints", "podMetricsEndpoints")
                .anyMatch(key -> overlays.mayPatch(search.monitor(), key));
    if (mayBePatched) {
      return Optional.of(object.file().origin().says("a patch may change it or the monitor"));
    }
    List<Manifest> certain = search.certain();
    return search.possible().stream()
        .filter(each -> !certain.contains(each))
        .findFirst()
        .map(each -> each.file().origin().says("may get the selected labels at deployment"))
        .or(() -> deployment.cluster().rivalOf(object, search.monitor().file().origin()));
  }
}
