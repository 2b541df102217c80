package dev.skew.system.service;

import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.ModelFeature;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.world.application.Kind;
import dev.skew.world.application.Processor;
import dev.skew.world.service.ServiceGraph;
import dev.skew.world.topology.NodeId;

/** The CPUs of an instance's machine, whose operating system is set up after its software. */
record MachineProcessor(Cluster cluster, NodeId machine) implements Processor {

  static Processor of(Cluster cluster, ServiceGraph graph, NodeId machine) {
    Kind kind = graph.application().kindOf(graph.serviceOf(machine).name());
    return isUsed(cluster.scenario().model(), kind)
        ? new MachineProcessor(cluster, machine)
        : Processor.UNLIMITED;
  }

  /** The work of an external service is only the time that its callers wait. */
  static boolean isUsed(Model model, Kind kind) {
    return ModelFeature.WORK_ON_HOST_CPUS.isIn(model) && !(kind instanceof Kind.External);
  }

  @Override
  public long elapsedNanos(long nowNanos, long workNanos, int count) {
    return cpus().elapsedNanos(nowNanos, workNanos, count);
  }

  @Override
  public double cores() {
    return cpus().cores();
  }

  @Override
  public boolean withdrawWork(long nowNanos) {
    return cpus().withdrawWork(nowNanos);
  }

  private Processor cpus() {
    return cluster.operatingSystem(machine).processor();
  }
}
