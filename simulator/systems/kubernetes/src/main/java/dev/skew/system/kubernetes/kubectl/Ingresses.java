package dev.skew.system.kubernetes.kubectl;

import static dev.skew.system.kubernetes.kubectl.Resource.map;

import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.PublicHosts;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.kubernetes.api.Namespace;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.world.application.Kind.Ingress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The read-only Ingress objects of the scenario's ingresses that run in pods. */
record Ingresses(ObjectStore store, Hosts hosts, Times times) {

  List<Resource> list() {
    Scenario scenario = hosts.premises().find(Cluster.class).orElseThrow().scenario();
    List<Placed> programs = Placed.in(Names.of(scenario));
    List<Resource> found = new ArrayList<>();
    for (Placed each : programs) {
      if (scenario.machinery().services().application().kindOf(each.program())
          instanceof Ingress ingress) {
        found.add(resource(each, ingress, programs));
      }
    }
    found.sort(Comparator.comparing(Resource::namespace).thenComparing(Resource::name));
    return found;
  }

  private Resource resource(Placed proxy, Ingress ingress, List<Placed> programs) {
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
                        backend(each.to(), programs)))
            .toList();
    long createdNanos =
        store.all(Namespace.class).stream()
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

  private static Map<String, Object> backend(String program, List<Placed> programs) {
    Optional<String> workload =
        programs.stream()
            .filter(each -> each.program().equals(program))
            .map(Placed::workload)
            .findFirst();
    return map("service", map("name", workload.orElse(program)));
  }
}
