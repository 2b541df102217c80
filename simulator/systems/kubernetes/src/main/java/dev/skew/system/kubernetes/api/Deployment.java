package dev.skew.system.kubernetes.api;

import dev.skew.kernel.SimTime;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** A deployment. */
public final class Deployment extends ObjectWithStatus<Deployment.Spec, Deployment.Status>
    implements Scalable {
  public static final String AVAILABLE = "Available";
  public static final String PROGRESSING = "Progressing";
  public static final String TIMED_OUT = "ProgressDeadlineExceeded";
  public static final String CHANGE_CAUSE = "kubernetes.io/change-cause";

  /**
   * The desired pods, and how they are replaced.
   *
   * @param rollingUpdate empty for the strategy {@code Recreate}
   */
  public record Spec(
      ReplicaSet.Spec pods,
      Optional<RollingUpdate> rollingUpdate,
      boolean isPaused,
      long deadlineNanos,
      int historyLimit) {
    static Spec read(Fields spec) {
      ReplicaSet.Spec pods = ReplicaSet.Spec.read(spec);
      spec.at("strategy", "type").choice("RollingUpdate", "Recreate");
      Fields deadline = spec.at("progressDeadlineSeconds");
      long deadlineNanos = deadline.count(1, Integer.MAX_VALUE) * SimTime.SECOND;
      if (deadlineNanos <= pods.minReadyNanos()) {
        throw deadline.invalid("must be greater than minReadySeconds");
      }
      return new Spec(
          pods,
          spec.at("strategy", "rollingUpdate").ifPresent(RollingUpdate::read),
          spec.at("paused").flag(),
          deadlineNanos,
          spec.at("revisionHistoryLimit").count(0, Integer.MAX_VALUE));
    }
  }

  public record RollingUpdate(Portion maxSurge, Portion maxUnavailable) {
    static RollingUpdate read(Fields limits) {
      RollingUpdate update =
          new RollingUpdate(
              Portion.read(limits.at("maxSurge")), Portion.read(limits.at("maxUnavailable")));
      if (update.maxSurge.value() == 0 && update.maxUnavailable.value() == 0) {
        throw limits.at("maxUnavailable").invalid("may not be 0 when `maxSurge` is 0");
      }
      return update;
    }
  }

  /** Counts of its active pods. */
  public record Status(int replicas, int updated, int ready, int available, int unavailable) {}

  Deployment(Manifest manifest) {
    super(manifest, fields -> Spec.read(fields.at("spec")), new Status(0, 0, 0, 0, 0));
  }

  /** Its replica sets, oldest first. */
  public List<ReplicaSet> replicaSets() {
    return dependents(ReplicaSet.class);
  }

  /** The replica set of its current template. */
  public Optional<ReplicaSet> newReplicaSet() {
    if (isMirror()) { // its template also shows settings that no rollout has set
      return replicaSets().stream().max(Comparator.comparingInt(ReplicaSet::revision));
    }
    return replicaSets().stream()
        .filter(each -> each.deployedTemplate().equals(template().tree()))
        .findFirst();
  }

  public int maxSurge() {
    return spec().rollingUpdate().map(each -> each.maxSurge().roundedUp(replicas())).orElse(0);
  }

  /** If both limits round to zero, one pod may be unavailable. */
  public int maxUnavailable() {
    return spec()
        .rollingUpdate()
        .map(
            each ->
                Math.max(each.maxUnavailable().roundedDown(replicas()), maxSurge() == 0 ? 1 : 0))
        .map(count -> Math.min(count, replicas()))
        .orElse(0);
  }

  /** Whether all its pods are of the current template, and available. */
  public boolean isComplete() {
    return status().updated() == replicas()
        && status().replicas() == replicas()
        && status().available() == replicas();
  }

  @Override
  public ReplicaSet.Spec desiredPods() {
    return spec().pods();
  }

  @Override
  public List<Pod> pods() {
    return replicaSets().stream().flatMap(each -> each.pods().stream()).toList();
  }
}
