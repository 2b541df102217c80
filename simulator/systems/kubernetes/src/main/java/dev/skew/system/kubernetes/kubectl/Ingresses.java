package dev.skew.system.kubernetes.kubectl;

import static dev.skew.system.kubernetes.kubectl.Resource.map;

import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.PublicHosts;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.kubernetes.api.Namespace;
import dev.skew.system.kubernetes.api.Service;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.cluster.KubernetesSettings;
import dev.skew.world.application.Application;
import dev.skew.world.application.Kind.Ingress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The read-only Ingress objects of the scenario's ingresses that run in pods or route to them. */
record Ingresses(KubernetesCluster cluster, Hosts hosts, Times times) {

  List<Resource> list() {
    Scenario scenario = hosts.premises().find(Cluster.class).orElseThrow().scenario();
    Application application = scenario.machinery().services().application();
    List<Placed> placed = Placed.in(Names.of(scenario));
    List<Resource> found = new ArrayList<>();
    for (String service : scenario.machinery().services().serviceNames()) {
      if (application.kindOf(service) instanceof Ingress ingress) {
        placeOf(service, ingress, placed).ifPresent(proxy -> found.add(resource(proxy, ingress)));
      }
    }
    found.sort(Comparator.comparing(Resource::namespace).thenComparing(Resource::name));
    return found;
  }

  /** An ingress on machines of its own appears in the namespace of its first backend in pods. */
  private static Optional<Placed> placeOf(String service, Ingress ingress, List<Placed> placed) {
    return find(service, placed)
        .or(
            () ->
                ingress.routes().stream()
                    .flatMap(route -> find(route.to(), placed).stream())
                    .findFirst()
                    .map(backend -> new Placed(service, backend.namespace(), service, 0)));
  }

  private static Optional<Placed> find(String program, List<Placed> placed) {
    return placed.stream().filter(each -> each.program().equals(program)).findFirst();
  }

  private Resource resource(Placed proxy, Ingress ingress) {
    Optional<String> host = Optional.of(ingress.host()).filter(each -> !each.isEmpty());
    Optional<String> address =
        hosts.site(host.orElse(proxy.program())).map(PublicHosts.Site::address);
    boolean hasTls = ingress.certificateLifetime().isPresent();
    List<?> paths =
        ingress.routes().stream()
            .map(
                each ->
                    map(
                        "path",
                        each.path(),
                        "pathType",
                        "Prefix",
                        "backend",
                        backend(each.to(), proxy.namespace())))
            .toList();
    long createdNanos =
        cluster.store().all(Namespace.class).stream()
            .filter(each -> each.name().equals(proxy.namespace()))
            .mapToLong(Namespace::createdNanos)
            .findFirst()
            .orElse(0);
    return Resource.of(Kind.INGRESS, proxy.namespace(), proxy.workload(), times.time(createdNanos))
        .set("spec.rules", List.of(map("host", host, "http", map("paths", paths))))
        .set("spec.tls", hasTls ? List.of(map("hosts", host.stream().toList())) : List.of())
        .set("status.loadBalancer.ingress", address.stream().map(ip -> map("ip", ip)).toList())
        .row(proxy.workload(), Resource.NONE, host.orElse("*"), address.orElse(""))
        .row(hasTls ? "80, 443" : "80", times.age(createdNanos));
  }

  /** The service that the scenario gives a program, even if it has been deleted since. */
  private Map<String, Object> backend(String program, String namespace) {
    KubernetesSettings settings = cluster.settings();
    Optional<Service> service =
        settings.containers().stream()
            .filter(each -> each.container().program().equals(program))
            .flatMap(each -> KubernetesSettings.serviceOf(each, settings.objects()).stream())
            .filter(each -> each.namespace().equals(namespace))
            .findFirst();
    Optional<?> port =
        service
            .flatMap(each -> each.spec().ports().stream().findFirst())
            .map(each -> map("number", (long) each.number()));
    return map("service", map("name", service.map(Service::name).orElse(program), "port", port));
  }
}
