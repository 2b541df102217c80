package dev.skew.rehearse.monitor;

import dev.skew.observe.alert.Downtime;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.nemesis.Injection;
import java.util.List;
import java.util.OptionalLong;

/** All replicas of Prometheus or of Alertmanager are down. The cluster stays as it is. */
public record MonitoringStop(Downtime.Server server) implements Fault {

  /** When the first of the active faults that stop this server began. */
  OptionalLong sinceNanos(List<Injection> active) {
    for (Injection each : active) {
      if (equals(each.command().fault())) {
        return OptionalLong.of(each.sinceNanos());
      }
    }
    return OptionalLong.empty();
  }
}
