package dev.skew.system.kubernetes.fault;

import dev.skew.world.fault.spi.FaultClass;
import java.util.List;

/** The drill classes of the faults of workloads. */
final class KubeFaultClasses {
  static final FaultClass WRONG_IMAGE =
      new FaultClass(
              200,
              "wrong-image",
              "read the events of the pods that do not start (kubectl describe pod)",
              List.of("PodCannotStart", "RolloutStuck"),
              "image-pull")
          .describedAs("an image cannot be pulled");
  static final FaultClass FAULTY_IMAGE =
      new FaultClass(
              201,
              "faulty-image",
              "compare the last two revisions, and read the log of the previous container (kubectl logs --previous)",
              List.of("PodCrashLooping", "PodOOMKilled", "CronJobNotSucceeding"),
              "crash-loop")
          .describedAs("a new image crashes, leaks, spins or hangs");
  static final FaultClass MISSING_KEY =
      new FaultClass(
              202,
              "missing-key",
              "read the events of the pods that do not start (kubectl describe pod)",
              List.of("PodCannotStart", "RolloutStuck"),
              "missing-config")
          .describedAs("a variable refers to a key that does not exist");
  static final FaultClass PROBE =
      new FaultClass(
              203,
              "bad-probe",
              "look for failed probes (kubectl get events)",
              List.of("PodNotReady", "PodCrashLooping", "RolloutStuck"),
              "probe")
          .describedAs("a probe fails on healthy containers");
  static final FaultClass LIMIT =
      new FaultClass(
              204,
              "low-limit",
              "compare the usage and last state of the containers with their limits (kubectl top, kubectl describe pod)",
              List.of("PodOOMKilled", "ContainerThrottled"),
              "limit",
              "memory-limit",
              "oom",
              "cpu-throttling")
          .describedAs("a memory or CPU limit is too low");
  static final FaultClass REQUEST =
      new FaultClass(
              205,
              "high-request",
              "read the events of the pending pods (kubectl describe pod)",
              List.of("PodUnschedulable", "RolloutStuck"),
              "unschedulable")
          .describedAs("no node has room for a pod's request");
  static final FaultClass QUOTA =
      new FaultClass(
              206,
              "resource-quota",
              "look for pods that could not be created (kubectl get events)",
              List.of("QuotaExhausted"),
              "pod-quota",
              "quota")
          .describedAs("a quota admits no more pods");
  static final FaultClass SELECTOR =
      new FaultClass(
              207,
              "wrong-selector",
              "compare the selectors of services with the labels of pods (kubectl get endpoints)",
              List.of("ServiceWithoutEndpoints"),
              "selector")
          .describedAs("a service selects no pod");
  static final FaultClass STALE_SECRET =
      new FaultClass(
              208,
              "stale-secret",
              "search the logs for rejected credentials, and compare the age of the pods with their secrets",
              List.of("DependencyFailing", "ErrorBudgetBurn"),
              "rotated-secret")
          .describedAs("pods hold a credential that was rotated");
  static final FaultClass JOB =
      new FaultClass(
              209,
              "stopped-job",
              "check when each cron job last ran (kubectl get cronjobs,jobs)",
              List.of("CronJobSuspended", "CronJobNotSucceeding"),
              "failed-job",
              "cron-job")
          .describedAs("a cron job fails or no longer runs");
  static final FaultClass DELETED =
      new FaultClass(
              210,
              "deleted-workload",
              "compare the workloads with their manifests (kubectl get all)",
              List.of("WorkloadMissing", "ServiceWithoutEndpoints"),
              "deleted")
          .describedAs("a workload was deleted");
  static final FaultClass VOLUME =
      new FaultClass(
              211,
              "full-volume",
              "compare the used bytes and inodes of each claim with its capacity",
              List.of("VolumeAlmostFull"),
              "volume")
          .describedAs("a persistent volume runs out of space or inodes");

  private KubeFaultClasses() {}
}
