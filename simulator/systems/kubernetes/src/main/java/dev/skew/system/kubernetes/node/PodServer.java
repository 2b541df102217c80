package dev.skew.system.kubernetes.node;

import dev.skew.rehearse.placement.Instance;
import dev.skew.rehearse.placement.Programs;
import dev.skew.rehearse.placement.Seat;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.scenario.Topology;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.world.application.Processor;
import dev.skew.world.network.Latency;
import dev.skew.world.node.GuestMachine;
import dev.skew.world.node.MachineSetup;
import dev.skew.world.node.NodeActor;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.node.ServiceProfile;
import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.Objects;

/** The server of another system that runs in a pod, with its own address in the network. */
final class PodServer {
  final Instance instance;
  final Cluster.Host host;

  private final Cluster cluster;
  private final GuestMachine machine;
  private Processor cpu = Processor.UNLIMITED;

  PodServer(
      NodeServices services,
      Topology.Node node,
      NodeId address,
      Container container,
      ImageSpec image) {
    this.cluster = services.cluster();
    Programs provider = Objects.requireNonNull(services.providers().get(container.program()));
    cluster.network().addGuest(address, node.id());
    this.instance =
        provider.install(
            new Seat(
                container.program(),
                new Topology.Node(address, provider.role(), node.region(), node.version(), false),
                container.tag(),
                new CurrentProcessor(),
                services.isBeforeRun()));
    ServiceProfile shared = cluster.machines().service(node.id(), 0, 1);
    Latency boot = Latency.constant(image.startup());
    NodeHandle handle = new NodeHandle();
    if (services.isBeforeRun() && ModelFeature.AGED_HOSTS.isIn(cluster.scenario().model())) {
      handle.backdate(-services.store().nowNanos());
    }
    this.host = new Cluster.Host(address, cluster.machine(node.id()), handle, instance.software());
    cluster.guests().setServer(address, handle);
    this.machine =
        new GuestMachine(
            new MachineSetup(
                address,
                node.region(),
                cluster.actors(),
                cluster.queue(),
                cluster.trace(),
                cluster.network(),
                cluster.clocks().of(address),
                new ServiceProfile(
                    shared.message(),
                    shared.queueLimit(),
                    boot,
                    services.isBeforeRun() ? Latency.constant(Duration.ZERO) : boot,
                    shared.wakeUp(),
                    null,
                    null),
                instance.software(),
                cluster.seed().fork("machine", address.name() + "#" + address.index()).random(),
                handle,
                stepped -> {},
                cluster.sampling()));
  }

  void start(Processor processor) {
    cpu = processor;
    machine.handle(new NodeActor.Start());
  }

  void slowDown(double factor) {
    machine.handle(new NodeActor.SlowDown(factor));
  }

  void kill() {
    machine.handle(new NodeActor.Crash(/* powerLost= */ false, /* torn= */ false));
  }

  /** Without power it neither answers nor closes its connections. */
  void silence() {
    machine.handle(new NodeActor.Pause());
  }

  void remove() {
    instance.remove();
    cluster.network().removeGuest(host.id());
    cluster.guests().setServer(host.id(), null);
  }

  /** The CPUs of the current container, which each restart replaces. */
  private final class CurrentProcessor implements Processor {
    @Override
    public long elapsedNanos(long nowNanos, long workNanos, int count) {
      return cpu.elapsedNanos(nowNanos, workNanos, count);
    }

    @Override
    public boolean withdrawWork(long nowNanos) {
      return cpu.withdrawWork(nowNanos);
    }

    @Override
    public double cores() {
      return cpu.cores();
    }
  }
}
