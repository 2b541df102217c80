package dev.skew.system.kubernetes.control;

import dev.skew.kernel.SimTime;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.ApiServer;
import dev.skew.system.kubernetes.api.Autoscaler;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.Edits;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.system.kubernetes.api.Scalable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Scales workloads by the utilization of their requests. */
final class AutoscalerController implements Controller {
  static final long PERIOD_NANOS = 15 * SimTime.SECOND;

  private static final String SOURCE = "horizontal-pod-autoscaler";
  private static final String ABLE = "AbleToScale";
  private static final String ACTIVE = "ScalingActive";
  private static final String LIMITED = "ScalingLimited";
  private static final double TOLERANCE = 0.1;

  private final ApiServer api;
  private final ObjectStore store;
  private final PodMetrics metrics;
  private final Map<Autoscaler, List<Recommendation>> history = new LinkedHashMap<>();

  private record Recommendation(long atNanos, int replicas) {}

  /** What one metric asks for, or why it cannot be measured. */
  private record Proposal(String resource, int replicas, int percent, String failure) {}

  AutoscalerController(ApiServer api, PodMetrics metrics) {
    this.api = api;
    this.store = api.store();
    this.metrics = metrics;
  }

  @Override
  public void sync() {
    history.keySet().removeIf(each -> !each.exists());
    for (Autoscaler scaler : store.all(Autoscaler.class)) {
      if (store.find(scaler.target()).orElse(null) instanceof Scalable target) {
        sync(scaler, target);
      } else {
        String message = ApiException.notFound(scaler.target()).getMessage();
        scaler.setCondition(
            ABLE,
            false,
            "FailedGetScale",
            "the HPA controller was unable to get the target's current scale: " + message);
        store.events().warning(scaler, SOURCE, "FailedGetScale", message);
      }
    }
  }

  private void sync(Autoscaler scaler, Scalable target) {
    Autoscaler.Spec spec = scaler.spec();
    int current = target.replicas();
    history.computeIfAbsent(
        scaler, absent -> new ArrayList<>(List.of(new Recommendation(store.nowNanos(), current))));
    scaler.setCondition(
        ABLE,
        true,
        "SucceededGetScale",
        "the HPA controller was able to get the target's current scale");
    if (current == 0) {
      scaler.setCondition(
          ACTIVE,
          false,
          "ScalingDisabled",
          "scaling is disabled since the replica count of the target is zero");
      scaler.setStatus(new Autoscaler.Status(0, 0, Map.of()));
    } else if (current > spec.max()) {
      rescale(
          scaler,
          current,
          spec.max(),
          Map.of(),
          "Current number of replicas above Spec.MaxReplicas");
    } else if (current < spec.min()) {
      rescale(
          scaler,
          current,
          spec.min(),
          Map.of(),
          "Current number of replicas below Spec.MinReplicas");
    } else {
      followMetrics(scaler, target);
    }
  }

  /** A metric that cannot be measured prevents scaling down, but not up. */
  private void followMetrics(Autoscaler scaler, Scalable target) {
    int current = target.replicas();
    List<Proposal> all =
        scaler.spec().percents().entrySet().stream()
            .map(each -> propose(target, each.getKey(), each.getValue()))
            .toList();
    Proposal best = Collections.max(all, Comparator.comparing(Proposal::replicas));
    Map<String, Integer> percents = new TreeMap<>();
    all.stream()
        .filter(each -> each.failure().isEmpty())
        .forEach(each -> percents.put(each.resource(), each.percent()));
    Proposal failed =
        all.stream().filter(each -> !each.failure().isEmpty()).findFirst().orElse(null);
    if (failed != null && best.replicas() < current) {
      String message =
          "failed to get %s utilization: %s".formatted(failed.resource(), failed.failure());
      scaler.setCondition(
          ACTIVE,
          false,
          "FailedGetResourceMetric",
          "the HPA was unable to compute the replica count: " + message);
      store.events().warning(scaler, SOURCE, "FailedGetResourceMetric", message);
      scaler.setStatus(new Autoscaler.Status(current, scaler.status().desired(), percents));
      return;
    }
    String metric = best.resource() + " resource utilization (percentage of request)";
    scaler.setCondition(
        ACTIVE,
        true,
        "ValidMetricFound",
        "the HPA was able to successfully calculate a replica count from " + metric);
    int stabilized = stabilize(scaler, current, best.replicas());
    reportStabilization(scaler, best.replicas(), stabilized);
    int desired = limit(scaler, current, stabilized);
    rescale(
        scaler,
        current,
        desired,
        percents,
        desired > current ? metric + " above target" : "All metrics below target");
  }

  /**
   * Pods without a measurement dampen a change: they count as idle when scaling up, and as fully
   * used when scaling down.
   */
  private Proposal propose(Scalable target, String resource, int goal) {
    boolean isCpu = resource.equals("cpu");
    ToLongFunction<Resources> amount = isCpu ? Resources::milliCpu : Resources::memoryBytes;
    Load measured = new Load();
    Load missing = new Load();
    Load unready = new Load();
    for (Pod pod : ReplicaSetController.active(target.pods())) {
      for (Container container : pod.spec().containers()) {
        if (amount.applyAsLong(container.requests()) == 0) {
          return new Proposal(
              resource,
              0,
              0,
              "missing request for %s in container %s of Pod %s"
                  .formatted(resource, container.name(), pod.name()));
        }
      }
      Optional<Resources> usage = metrics.usage(pod);
      boolean isStarting =
          pod.status().phase() == Pod.Phase.PENDING
              || (isCpu && usage.isPresent() && isWarmingUp(pod));
      Load group;
      if (isStarting) {
        group = unready;
      } else if (usage.isEmpty()) {
        group = missing;
      } else {
        group = measured;
      }
      group.add(
          amount.applyAsLong(usage.orElse(Resources.NONE)),
          amount.applyAsLong(pod.spec().requests()));
    }
    if (measured.pods == 0) {
      return new Proposal(
          resource, 0, 0, "did not receive metrics for targeted pods (pods might be unready)");
    }
    int percent = (int) (100 * measured.used / measured.requested);
    boolean isUp = percent > goal;
    int pods = measured.pods + missing.pods + (isUp ? unready.pods : 0);
    long used = measured.used + (isUp ? 0 : missing.requested * Math.max(100, goal) / 100);
    long dampened =
        100 * used / (measured.requested + missing.requested + (isUp ? unready.requested : 0));
    double ratio = (double) dampened / goal;
    int replicas = (int) Math.ceil(ratio * pods);
    boolean isReversed =
        isUp != ratio > 1 || (pods > measured.pods && isUp != replicas > target.replicas());
    return new Proposal(
        resource,
        (1 - TOLERANCE <= ratio && ratio <= 1 + TOLERANCE) || isReversed
            ? target.replicas()
            : replicas,
        percent,
        "");
  }

  /** The CPU usage of a young pod counts only after it has been ready for a whole measurement. */
  private boolean isWarmingUp(Pod pod) {
    long startNanos = pod.status().sandbox().map(Pod.Sandbox::startNanos).orElse(store.nowNanos());
    return store.nowNanos() - startNanos < 5 * SimTime.MINUTE
        ? pod.availableNanos(PERIOD_NANOS).orElse(Long.MAX_VALUE) > store.nowNanos()
        : !pod.isReady()
            && pod.condition(Condition.READY).orElseThrow().transitionNanos() - startNanos
                < 30 * SimTime.SECOND;
  }

  private static final class Load {
    int pods;
    long used;
    long requested;

    void add(long usage, long request) {
      pods++;
      used += usage;
      requested += request;
    }
  }

  /** Scales only as far as all recommendations of the window agree. */
  private int stabilize(Autoscaler scaler, int current, int proposed) {
    Autoscaler.Spec spec = scaler.spec();
    List<Recommendation> earlier = Objects.requireNonNull(history.get(scaler));
    long nowNanos = store.nowNanos();
    earlier.removeIf(
        each ->
            nowNanos - each.atNanos() >= Math.max(spec.upWindowNanos(), spec.downWindowNanos()));
    int lowest = proposed;
    int highest = proposed;
    for (Recommendation each : earlier) {
      lowest =
          nowNanos - each.atNanos() < spec.upWindowNanos()
              ? Math.min(lowest, each.replicas())
              : lowest;
      highest =
          nowNanos - each.atNanos() < spec.downWindowNanos()
              ? Math.max(highest, each.replicas())
              : highest;
    }
    earlier.add(new Recommendation(nowNanos, proposed));
    return spec.hasBehavior() ? Math.min(Math.max(current, lowest), highest) : highest;
  }

  private static void reportStabilization(Autoscaler scaler, int proposed, int stabilized) {
    String message =
        "recent recommendations were %s than current one, applying the %s recent recommendation";
    if (stabilized > proposed) {
      scaler.setCondition(
          ABLE, true, "ScaleDownStabilized", message.formatted("higher", "highest"));
    } else if (stabilized < proposed) {
      scaler.setCondition(ABLE, true, "ScaleUpStabilized", message.formatted("lower", "lowest"));
    } else {
      scaler.setCondition(ABLE, true, "ReadyForNewScale", "recommended size matches current size");
    }
  }

  private static int limit(Autoscaler scaler, int current, int desired) {
    Autoscaler.Spec spec = scaler.spec();
    int step = Math.max(2 * current, spec.hasBehavior() ? current + 4 : 4);
    if (desired < spec.min()) {
      scaler.setCondition(
          LIMITED,
          true,
          "TooFewReplicas",
          "the desired replica count is less than the minimum replica count");
    } else if (desired > step && step < spec.max()) {
      scaler.setCondition(
          LIMITED,
          true,
          "ScaleUpLimit",
          "the desired replica count is increasing faster than the maximum scale rate");
    } else if (desired > spec.max()) {
      scaler.setCondition(
          LIMITED,
          true,
          "TooManyReplicas",
          "the desired replica count is more than the maximum replica count");
    } else {
      scaler.setCondition(
          LIMITED, false, "DesiredWithinRange", "the desired count is within the acceptable range");
    }
    return Math.max(spec.min(), Math.min(desired, Math.min(step, spec.max())));
  }

  private void rescale(
      Autoscaler scaler, int current, int desired, Map<String, Integer> percents, String reason) {
    if (desired != current) {
      api.put(Edits.scale(api.get(scaler.target()).manifest(), desired));
      scaler.setCondition(
          ABLE,
          true,
          "SucceededRescale",
          "the HPA controller was able to update the target scale to " + desired);
      store
          .events()
          .normal(
              scaler,
              SOURCE,
              "SuccessfulRescale",
              "New size: %d; reason: %s".formatted(desired, reason));
    }
    scaler.setStatus(new Autoscaler.Status(current, desired, percents));
  }
}
