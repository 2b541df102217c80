package dev.skew.system.kubernetes.api;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.observe.log.LogLine;
import java.util.List;

/**
 * Something that a component reports about an object.
 *
 * @param source the component, such as {@code kubelet}
 */
public record Event(
    ObjectKey object, boolean isWarning, String reason, String source, String message)
    implements TraceEvent, LogLine.Origin {

  /** The reasons that the simulated controllers and kubelets give. */
  public static final List<String> REASONS =
      List.of(
          "BackOff",
          "BackoffLimitExceeded",
          "Completed",
          "Created",
          "DeadlineExceeded",
          "Evicted",
          "Failed",
          "FailedCreate",
          "FailedGetResourceMetric",
          "FailedGetScale",
          "FailedMount",
          "FailedScheduling",
          "JobAlreadyActive",
          "Killing",
          "NodeHasDiskPressure",
          "NodeHasInsufficientMemory",
          "NodeHasNoDiskPressure",
          "NodeHasSufficientMemory",
          "NodeHasSufficientPID",
          "NodeNotReady",
          "NodeReady",
          "Pulled",
          "Pulling",
          "Resumed",
          "SawCompletedJob",
          "ScalingReplicaSet",
          "Scheduled",
          "Started",
          "SuccessfulCreate",
          "SuccessfulDelete",
          "SuccessfulRescale",
          "Suspended",
          "TaintManagerEviction",
          "Unhealthy");

  /** Ends the message of a container that is killed because of a probe. */
  public static final String WILL_RESTART = "will be restarted";

  /** Ends the message of a probe that found no listener. */
  public static final String REFUSED = "connection refused";

  public String type() {
    return isWarning ? "Warning" : "Normal";
  }

  @Override
  public String origin() {
    return "kubernetes";
  }

  @Override
  public String kind() {
    return "kube-event";
  }

  @Override
  public void describe(TraceFields fields) {
    fields.put("namespace", object.namespace()).put("object", object.toString());
    fields.put("reason", reason).put("message", message);
  }
}
