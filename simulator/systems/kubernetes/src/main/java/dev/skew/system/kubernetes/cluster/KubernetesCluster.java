package dev.skew.system.kubernetes.cluster;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.placement.Placement;
import dev.skew.rehearse.placement.Programs;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.scenario.SystemSchema;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.shell.Peer;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.rehearse.simulation.Deployment;
import dev.skew.rehearse.simulation.UnsimulatedSetting;
import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.system.kubernetes.control.ControlPlane;
import dev.skew.system.kubernetes.node.Credentials;
import dev.skew.system.kubernetes.node.Kubelet;
import dev.skew.system.kubernetes.node.KubeletSoftware;
import dev.skew.system.kubernetes.node.NodeServices;
import dev.skew.system.kubernetes.node.PodWorker;
import dev.skew.system.kubernetes.node.Registry;
import dev.skew.system.kubernetes.node.Volumes;
import dev.skew.world.node.ServerSoftware;
import dev.skew.world.topology.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The Kubernetes cluster of one run: its API server, control plane and kubelets. */
public abstract class KubernetesCluster extends Deployment implements Placement {
  private final KubernetesSettings settings;
  private final ApiServer api;
  private final ControlPlane control;
  private final Map<String, Programs> providers = new HashMap<>(); // never iterated
  private final NodeServices services;
  private final Map<String, Kubelet> kubelets = new LinkedHashMap<>();
  private final PlacedPrograms placed = new PlacedPrograms(this);
  private long publishedVersion = -1;

  protected KubernetesCluster(SystemSchema system, Cluster cluster) {
    super(system, cluster);
    settings = cluster.scenario().machinery().section(KubernetesSettings.class);
    ObjectStore store =
        new ObjectStore(
            cluster.scenario().start().getEpochSecond(),
            cluster.seed().fork("kubernetes", "names").random());
    api = new ApiServer(store);
    control = new ControlPlane(api, this::usage);
    services =
        new NodeServices(
            cluster, store, new Registry(), new Volumes(), new Credentials(), providers);
    noteUnsimulated(UnsimulatedSetting.versions(cluster.scenario(), system.name()));
    settings.objects().forEach(this::noteIgnoredFields);
  }

  /** Lists what is not simulated of a manifest that a user has written. */
  public final void noteIgnoredFields(Manifest manifest) {
    noteUnsimulated(manifest.ignoredFields());
  }

  public final KubernetesSettings settings() {
    return settings;
  }

  public final ApiServer api() {
    return api;
  }

  public final ObjectStore store() {
    return api.store();
  }

  public final Registry registry() {
    return services.registry();
  }

  public final Volumes volumes() {
    return services.volumes();
  }

  public final Credentials credentials() {
    return services.credentials();
  }

  /** The kubelets, in the order of the topology. */
  public final Collection<Kubelet> kubelets() {
    return Collections.unmodifiableCollection(kubelets.values());
  }

  public final Optional<Kubelet> kubelet(String node) {
    return Optional.ofNullable(kubelets.get(node));
  }

  /** A pod on its node, once the kubelet has accepted it. */
  public final Optional<PodWorker> worker(Pod pod) {
    return kubelet(pod.node()).flatMap(each -> each.worker(pod));
  }

  /** The usage of a pod as metrics-server reports it, which needs its kubelet. */
  public final Optional<Resources> usage(Pod pod) {
    return kubelet(pod.node())
        .filter(this::isConnected)
        .flatMap(each -> each.worker(pod))
        .flatMap(PodWorker::usage);
  }

  /** Lets the controllers react to a change by a command. Kubelets follow at the next second. */
  public final void sync() {
    control.sync();
    placed.reportChanges();
  }

  /**
   * Whether a kubelet is running and reaches the control plane, which is on the side of at least
   * half of the machines.
   */
  public final boolean isConnected(Kubelet kubelet) {
    if (!kubelet.isRunning() || cluster.network().partitions().isEmpty()) {
      return kubelet.isRunning();
    }
    NodeId node = kubelet.machine().id();
    long reached = members().stream().filter(other -> cluster.isLinked(node, other)).count();
    return members().size() == 1
        || (reached > 1 && 2 * reached >= members().size())
        || (members().size() == 2 && reachesOthers(node));
  }

  private boolean reachesOthers(NodeId node) {
    return cluster.members().stream()
        .anyMatch(other -> !other.id().equals(node) && cluster.isLinked(node, other.id()));
  }

  @Override
  public final ServerSoftware install(Topology.Node node) {
    return new KubeletSoftware(cluster.<Long>newDisk(node.id(), record -> {}));
  }

  @Override
  public final void prepare() {
    for (KubernetesSettings.Image image : settings.images()) {
      image.tags().forEach(tag -> registry().publish(image.name(), tag, image.spec()));
    }
    settings
        .containers()
        .forEach(
            use -> registry().learn(use.container(), settings.imageOf(use.container().program())));
    for (Deployment other : cluster.deployments()) {
      if (other instanceof Programs provider) {
        Placed.ofRole(provider.role(), Names.of(cluster.scenario()))
            .forEach(each -> place(each, provider));
      }
    }
    for (Topology.Node node : cluster.scenario().topology().withRole(system().name())) {
      Kubelet kubelet = new Kubelet(services, node, settings.maxPods());
      kubelets.put(node.id().name(), kubelet);
      kubelet.host().setTenants(kubelet);
    }
    if (ModelFeature.CHANGE_HISTORY.isIn(cluster.scenario().model())
        && (cluster.scenario().hasNoise() || !providers.isEmpty())) {
      api.recordCauses();
    }
    new InitialState(
            this,
            () -> {
              kubelets.values().forEach(each -> each.sync(api, /* isConnected= */ true));
              control.sync();
            },
            Optional.of(new PastRollouts(this, cluster.seed().fork("noise", "rollouts").random()))
                .filter(past -> cluster.scenario().hasNoise()))
        .create();
    store().events().restart(cluster.trace()::record);
    placed.publishEndpoints();
    cluster.queue().schedule(0, payload -> control.sync(), null);
    cluster.queue().schedule(SimTime.SECOND, payload -> onSecond(), null);
  }

  private void place(Placed program, Programs provider) {
    providers.put(program.program(), provider);
    NodeId closed = cluster.guests().add(program.workload(), members().get(0), provider.role());
    cluster.network().addGuest(closed, members().get(0));
    placed.add(program, provider, closed);
  }

  /** Callers learn of a change of endpoints one second after it. */
  private void onSecond() {
    long nowNanos = cluster.queue().nowNanos();
    cluster.queue().schedule(nowNanos + SimTime.SECOND, payload -> onSecond(), null);
    if (publishedVersion != store().version()) {
      publishedVersion = store().version();
      placed.publishEndpoints();
    }
    store().setTime(nowNanos);
    for (Kubelet kubelet : kubelets.values()) {
      kubelet.runContainers();
      if (kubelet.isRunning()) {
        kubelet.sync(api, isConnected(kubelet));
      }
    }
    control.onSecond();
  }

  @Override
  public final List<NodeId> endpoints(String program) {
    return placed.endpoints(program);
  }

  @Override
  public final NodeId closedAddress(String program) {
    return placed.closedAddress(program);
  }

  @Override
  public final Optional<String> tagIfSeamless(String program) {
    return placed.tagIfSeamless(program);
  }

  @Override
  public final Optional<String> tagOf(String program) {
    return placed.tagOf(program);
  }

  @Override
  public final Optional<String> variableOf(String program, String name) {
    return placed.variableOf(program, name);
  }

  @Override
  public final void setRelease(String program, @Nullable String tag) {
    placed.setRelease(program, tag);
  }

  @Override
  public final void setVariable(String program, String name, @Nullable String value) {
    placed.setVariable(program, name, value);
  }

  /** The service or pod behind a name or an address, for a client in a namespace. */
  public final Optional<Peer> peer(String name, String namespace) {
    return new ClusterNames(this, cluster, placed)
        .peer(name, namespace.isEmpty() ? settings.namespace() : namespace);
  }

  /** Estimated heap of the objects and of the servers in pods. */
  protected final long estimatedBytes() {
    return store().estimatedBytes()
        + kubelets.values().stream()
            .flatMap(each -> each.workers().stream())
            .mapToLong(
                pod ->
                    1_000
                        + pod.server()
                            .map(
                                host ->
                                    host.handle().estimatedBytes()
                                        + host.software().estimatedBytes())
                            .orElse(0L))
            .sum();
  }
}
