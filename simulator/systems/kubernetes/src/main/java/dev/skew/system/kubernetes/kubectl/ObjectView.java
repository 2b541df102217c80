package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.RemoteApi;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.world.host.OperatingSystem;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What the API server shows, to the simulated kubectl and to real clients. */
public interface ObjectView {

  /** A view for one request, with the dates of a client's clock. */
  static ObjectView of(Hosts hosts, RemoteApi.Clock clock) {
    return Kubectl.view(hosts, new Times(hosts.premises(), clock), Map.of());
  }

  /** A view with the dates of the run. */
  static ObjectView of(Hosts hosts) {
    return Kubectl.view(hosts, Map.of());
  }

  Hosts hosts();

  String version();

  String namespace();

  List<Kind> kinds();

  /** The current objects, for reading. */
  ObjectStore store();

  /** The objects of all namespaces, in the order of the API server. */
  List<Resource> list(Kind kind);

  /** Whether the kubelet of a node or a pod answers. */
  boolean isReachable(Resource resource);

  ContainerLog log(Resource pod, String container);

  /** The usage of each running container, by name. */
  Map<String, Resources> usage(Resource pod);

  default OperatingSystem host(Resource node) {
    return hosts().premises().operatingSystem(hosts().named(node.name()).orElseThrow().id());
  }

  /** Returns empty if its kubelet does not answer. */
  default Optional<Resources> nodeUsage(Resource node) {
    OperatingSystem host = host(node);
    double cores = Math.min(host.spec().cores(), host.activity().running());
    Resources used =
        new Resources(
            (long) Math.ceil(cores * 1000),
            host.spec().memoryBytes() - host.memory().availableBytes());
    return Optional.of(used).filter(each -> isReachable(node));
  }
}
