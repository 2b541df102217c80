package dev.skew.system.kubernetes.cluster;

import dev.skew.rehearse.shell.HttpService.Response;
import dev.skew.rehearse.shell.Peer;
import dev.skew.rehearse.shell.PublicHosts;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Service;
import dev.skew.system.kubernetes.node.PodWorker;
import dev.skew.world.application.NameResolution;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The cluster's DNS and kube-proxy, as a tool sees them. */
record ClusterNames(KubernetesCluster kubernetes, Cluster cluster, PlacedPrograms placed) {
  private static final String DOMAIN = ".svc.cluster.local";

  private static final String API_SERVER = "kubernetes.default" + DOMAIN;
  private static final String API_SERVER_IP = "10.96.0.1";

  /** Resolves an address, or a name with the search domains of a pod in a namespace. */
  Optional<Peer> peer(String name, String namespace) {
    List<String> searched =
        List.of(name + "." + namespace + DOMAIN, name + DOMAIN, name + ".cluster.local", name);
    if (searched.contains(API_SERVER)) {
      return Optional.of(Peer.hosted(API_SERVER, API_SERVER_IP, path -> new Response(403, "", "")));
    }
    return kubernetes.store().all(Service.class).stream()
        .filter(each -> searched.contains(fullName(each)) || name.equals(each.clusterIp()))
        .findFirst()
        .flatMap(each -> service(each, name))
        .or(() -> pod(name));
  }

  private static String fullName(Service service) {
    return service.name() + "." + service.namespace() + DOMAIN;
  }

  /** A headless service has the addresses of its ready pods, and without them no record. */
  private Optional<Peer> service(Service service, String name) {
    boolean isHeadless = service.clusterIp().equals("None");
    List<String> addresses =
        isHeadless
            ? service.endpoints().stream().flatMap(this::ip).toList()
            : List.of(service.clusterIp());
    if (addresses.isEmpty()) {
      return Optional.empty();
    }
    boolean needsLookup = !addresses.contains(name);
    Optional<NameResolution.Failure> failure =
        needsLookup ? lookupFailure(service) : Optional.empty();
    return Optional.of(
        Peer.internal(fullName(service), addresses, failure, port -> backends(service, port)));
  }

  private Optional<NameResolution.Failure> lookupFailure(Service service) {
    Optional<PublicHosts> hosts = cluster.find(PublicHosts.class);
    return placed
        .programOf(service.key())
        .flatMap(program -> hosts.flatMap(each -> each.applications().lookupFailure(program)));
  }

  /** The ready pods that accept a connection to a port of a service. */
  private List<NodeId> backends(Service service, int port) {
    return service.spec().ports().stream()
        .filter(each -> each.number() == port)
        .flatMap(each -> service.endpoints().stream().flatMap(pod -> listener(pod, each.target())))
        .toList();
  }

  private Optional<Peer> pod(String address) {
    return kubernetes.store().all(Pod.class).stream()
        .filter(pod -> !pod.hasEnded() && ip(pod).anyMatch(address::equals))
        .findFirst()
        .map(
            pod ->
                Peer.internal(
                    pod.name(),
                    List.of(address),
                    Optional.empty(),
                    port -> listener(pod, Integer.toString(port)).toList()));
  }

  private Stream<String> ip(Pod pod) {
    return kubernetes.worker(pod).flatMap(each -> cluster.guests().ipOf(each.address())).stream();
  }

  private Stream<NodeId> listener(Pod pod, String port) {
    return kubernetes.worker(pod).stream()
        .filter(worker -> worker.server().map(host -> host.handle().isUp()).orElse(true))
        .filter(worker -> listens(worker, port))
        .map(PodWorker::address);
  }

  private boolean listens(PodWorker worker, String port) {
    return worker.containers().stream()
        .filter(container -> container.process().isPresent())
        .anyMatch(container -> kubernetes.registry().listens(container.spec(), port));
  }
}
