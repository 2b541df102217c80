package dev.skew.system.kubernetes;

import dev.skew.system.kubernetes.api.Event;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.node.ContainerExited;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Converts events to timeline entries. A problem of a workload's pods is reported once. */
final class KubernetesTimeline {
  private static final Set<String> NOTABLE =
      Set.of(
          "ScalingReplicaSet",
          "SuccessfulRescale",
          "NodeNotReady",
          "NodeReady",
          "NodeHasDiskPressure",
          "NodeHasInsufficientMemory");

  private final ObjectStore store;
  private final Set<String> reported = new HashSet<>(); // never iterated

  KubernetesTimeline(ObjectStore store) {
    this.store = store;
  }

  Optional<String> of(ContainerExited exit) {
    return exit.reason().equals("OOMKilled") && isFirst(exit.pod(), exit.reason())
        ? Optional.of(exit.pod() + ": " + exit.container() + " was killed for lack of memory")
        : Optional.empty();
  }

  private boolean isFirst(ObjectKey object, String reason) {
    return reported.add(
        store.find(object).map(each -> each.workload().key()).orElse(object) + " " + reason);
  }

  Optional<String> of(Event event) {
    boolean isRestart =
        event.reason().equals("Killing") && event.message().endsWith(Event.WILL_RESTART);
    boolean isProblem =
        event.isWarning() || isRestart || event.reason().equals("TaintManagerEviction");
    // A new pod fails its probes until it listens.
    boolean isRoutine =
        event.reason().equals("Unhealthy") && event.message().endsWith(Event.REFUSED);
    boolean isShown =
        isProblem
            ? !isRoutine && isFirst(event.object(), event.reason())
            : NOTABLE.contains(event.reason());
    return isShown ? Optional.of(event.object() + ": " + event.message()) : Optional.empty();
  }
}
