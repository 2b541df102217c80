package dev.skew.system.kubernetes.fault;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.Keyword;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.CronJob;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.Edits;
import dev.skew.system.kubernetes.api.JsonPatch;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.Patches;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Revisions;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.cluster.KubernetesSettings;
import dev.skew.world.fault.Fault;
import dev.skew.world.fault.spi.FaultTypes;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A request of an operator to the API server. */
public sealed interface KubeAction extends Fault {

  /** Its namespace is empty for that of the scenario. */
  ObjectKey object();

  /**
   * Checks the request, and changes nothing.
   *
   * @return what performs it
   * @throws ApiException if the server rejects it
   * @throws InvalidDataException if the resulting manifest is invalid
   */
  Runnable prepare(KubernetesCluster cluster);

  @Override
  default boolean isRemedy() {
    return true;
  }

  @Override
  default String summary() {
    String verb = FaultTypes.of(this).verb().name();
    return switch (verb) {
      case "restart", "undo" -> "kubectl rollout " + verb + " changed " + object();
      case "trigger" -> "kubectl create job ran " + object();
      case "delete", "evict" -> "kubectl removed " + object();
      default -> "kubectl " + verb + " changed " + object();
    };
  }

  default ObjectKey key(KubernetesSettings settings) {
    return settings.resolve(object());
  }

  default ApiObject<?> target(KubernetesCluster cluster) {
    return cluster.api().get(key(cluster.settings()));
  }

  static void requireKind(ObjectKey object, ObjectKind... kinds) {
    if (!List.of(kinds).contains(object.kind())) {
      throw new IllegalArgumentException(
          "expected a %s, got %s"
              .formatted(
                  Stream.of(kinds).map(ObjectKind::singular).collect(Collectors.joining(" or ")),
                  object));
    }
  }

  private static long graceNanos(Pod pod, OptionalInt seconds) {
    return seconds.isPresent() ? seconds.getAsInt() * SimTime.SECOND : pod.spec().graceNanos();
  }

  /** Creates or replaces one manifest. */
  sealed interface Write extends KubeAction {

    Manifest result(KubernetesCluster cluster);

    @Override
    default Runnable prepare(KubernetesCluster cluster) {
      Manifest result = result(cluster);
      cluster.api().checkPut(result);
      return () -> {
        cluster.noteIgnoredFields(result);
        cluster.api().put(result);
      };
    }
  }

  /**
   * Creates an object, or merges a configuration into it.
   *
   * @param namespace applies if the configuration names none
   */
  record Apply(Object configuration, String namespace) implements Write {

    public Apply {
      Configurations.check(configuration);
      configuration = Configurations.withoutServerFields(configuration);
    }

    @Override
    public ObjectKey object() {
      return Manifest.read(configuration, namespace).key();
    }

    @Override
    public Manifest result(KubernetesCluster cluster) {
      return Configurations.apply(cluster, key(cluster.settings()), configuration);
    }
  }

  /** How a patch is read. */
  enum PatchType implements Keyword {
    STRATEGIC,
    MERGE,
    JSON
  }

  record Patch(ObjectKey object, PatchType type, Object patch) implements Write {

    public Patch {
      if (!(type == PatchType.JSON ? patch instanceof List<?> : patch instanceof Map<?, ?>)) {
        throw new IllegalArgumentException(
            "a patch must be a map such as {\"spec\":{\"replicas\":3}}, or with --type json a list of operations");
      }
    }

    @Override
    public Manifest result(KubernetesCluster cluster) {
      return applyTo(target(cluster).manifest());
    }

    Manifest applyTo(Manifest old) {
      return switch (type) {
        case STRATEGIC -> old.patched(patch);
        case MERGE -> old.replacedBy(Patches.merge(old.tree(), patch));
        case JSON -> old.replacedBy(JsonPatch.apply(old.tree(), patch));
      };
    }
  }

  record Scale(ObjectKey object, int replicas) implements Write {

    public Scale {
      requireKind(object, ObjectKind.DEPLOYMENT, ObjectKind.STATEFUL_SET, ObjectKind.REPLICA_SET);
      if (replicas > Scalable.MAX_REPLICAS) {
        throw new IllegalArgumentException(
            "the simulation is limited to %d replicas, got %d"
                .formatted(Scalable.MAX_REPLICAS, replicas));
      }
    }

    @Override
    public Manifest result(KubernetesCluster cluster) {
      return Edits.scale(target(cluster).manifest(), replicas);
    }
  }

  /** Replaces the pods of a workload in a rollout. */
  record Restart(ObjectKey object) implements Write {

    public Restart {
      requireKind(object, ObjectKind.DEPLOYMENT, ObjectKind.STATEFUL_SET);
    }

    @Override
    public Manifest result(KubernetesCluster cluster) {
      ApiObject<?> workload = target(cluster);
      if (workload instanceof Deployment deployment && deployment.spec().isPaused()) {
        throw ApiException.badRequest(
            "deployments.apps \"%s\" can't restart paused deployment (run rollout resume first)"
                .formatted(workload.name()));
      }
      Manifest next =
          Edits.restart(workload.manifest(), cluster.store().secondsAt(cluster.store().nowNanos()));
      if (next.equals(workload.manifest())) {
        throw ApiException.badRequest(
            "failed to create patch for %s: if restart has already been triggered within the past second, please wait before attempting to trigger another"
                .formatted(workload.name()));
      }
      return next;
    }
  }

  /**
   * Returns to an earlier template.
   *
   * @param revision 0 for the previous one
   */
  record Undo(ObjectKey object, int revision) implements Write {

    public Undo {
      requireKind(object, ObjectKind.DEPLOYMENT, ObjectKind.STATEFUL_SET);
    }

    @Override
    public Manifest result(KubernetesCluster cluster) {
      ApiObject<?> workload = target(cluster);
      Revisions.Revision earlier = Revisions.find(workload, revision);
      if (workload instanceof Deployment deployment && deployment.spec().isPaused()) {
        throw ApiException.badRequest(
            "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again");
      }
      Manifest next = Edits.replaceTemplate(workload.manifest(), earlier.deployed());
      return next.equals(workload.manifest())
          ? next
          : next.with(
              List.of("metadata", "annotations", Deployment.CHANGE_CAUSE),
              earlier.changeCause().isEmpty() ? null : earlier.changeCause());
    }
  }

  /** Starts a job of a cron job now. */
  record Trigger(ObjectKey object, String job) implements Write {

    public Trigger {
      requireKind(object, ObjectKind.CRON_JOB);
    }

    @Override
    public Manifest result(KubernetesCluster cluster) {
      Manifest made = ((CronJob) target(cluster)).job(job, Map.of(CronJob.BY_HAND, "manual"));
      return made.replacedBy(made.tree());
    }

    @Override
    public Runnable prepare(KubernetesCluster cluster) {
      Manifest result = result(cluster);
      cluster.api().checkCreate(result);
      return () -> cluster.api().create(result, target(cluster));
    }
  }

  /**
   * Deletes an object and those that it owns.
   *
   * @param graceSeconds the grace period for a pod; empty for those of its specification
   */
  record Delete(ObjectKey object, OptionalInt graceSeconds) implements KubeAction {

    @Override
    public Runnable prepare(KubernetesCluster cluster) {
      ApiObject<?> target = target(cluster);
      cluster.api().checkDelete(target.key());
      return target instanceof Pod pod
          ? () -> cluster.api().delete(pod, graceNanos(pod, graceSeconds))
          : () -> cluster.api().delete(target);
    }
  }

  /** Deletes a pod if its disruption budget allows it. */
  record Evict(ObjectKey object, OptionalInt graceSeconds) implements KubeAction {

    public Evict {
      requireKind(object, ObjectKind.POD);
    }

    @Override
    public Runnable prepare(KubernetesCluster cluster) {
      Pod pod = (Pod) target(cluster);
      cluster.api().checkEvict(pod);
      return () -> cluster.api().evict(pod, graceNanos(pod, graceSeconds));
    }
  }
}
