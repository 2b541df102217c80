package dev.skew.system.kubernetes.node;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.system.kubernetes.api.ObjectKey;

/** The process of a container has ended. */
public record ContainerExited(ObjectKey pod, String container, String reason, int exitCode)
    implements TraceEvent {
  @Override
  public String kind() {
    return "container-exited";
  }

  @Override
  public void describe(TraceFields fields) {
    fields
        .put("pod", pod.name())
        .put("container", container)
        .put("reason", reason)
        .put("code", exitCode);
  }
}
