package dev.skew.system.service;

import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.service.ComponentFaults.Poison;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.service.ServiceEvent;
import dev.skew.world.service.ServiceInput.Action;
import java.util.ArrayList;
import java.util.List;

/** Keeps the poison faults of a queue active for as long as it holds their messages. */
final class PoisonMessages {
  private final Cluster cluster;
  private final List<ActiveFault<Poison>> active = new ArrayList<>();

  PoisonMessages(Cluster cluster) {
    this.cluster = cluster;
    cluster.trace().on(ServiceEvent.DeadLettered.class, this::onDeadLettered);
  }

  /** The messages of a queue are alike, so the end of its last fault discards them all. */
  void publish(ActiveFault<Poison> fault) {
    ServiceDeployment services = fault.get(ServiceDeployment.class);
    String queue = fault.fault().service();
    active.add(fault);
    services.intervene(queue, Action.PUBLISH_POISON);
    fault.onEnd(
        () -> {
          active.remove(fault);
          if (faultsOf(queue).isEmpty()) {
            services.intervene(queue, Action.DISCARD_POISON);
          }
        });
  }

  /** A fault cannot end within the step of the queue's process. */
  private void onDeadLettered(long atNanos, ServiceEvent.DeadLettered event) {
    if (!faultsOf(event.service()).isEmpty()) {
      cluster.queue().schedule(atNanos, payload -> endIfGone(event), null);
    }
  }

  private void endIfGone(ServiceEvent.DeadLettered event) {
    if (!((ServiceSoftware) cluster.software(event.node())).holdsPoison(event.service())) {
      faultsOf(event.service()).forEach(ActiveFault::end);
    }
  }

  private List<ActiveFault<Poison>> faultsOf(String queue) {
    return active.stream().filter(each -> each.fault().service().equals(queue)).toList();
  }
}
