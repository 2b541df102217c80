package dev.skew.system.kubernetes;

import dev.skew.rehearse.scenario.HostSettings;
import dev.skew.rehearse.scenario.Placed;
import dev.skew.rehearse.tune.IncidentTarget;
import dev.skew.system.kubernetes.api.CronJob;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.PodRestartPolicy;
import dev.skew.system.kubernetes.api.Quota;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.cluster.KubernetesSettings;
import dev.skew.system.kubernetes.node.ImageSpec;
import dev.skew.world.fault.FaultScope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The workloads of a scenario, as the fault catalog refers to them. The kind {@code workload} runs
 * a server in the namespace of the scenario, and {@code pods} is any other deployment or stateful
 * set. Memory is in MiB, and CPU in thousandths of a core.
 */
record WorkloadTargets(KubernetesSettings settings, FaultScope scope) {
  private static final long WEEK_SECONDS = 7 * 86_400;
  private static final long MIB = 1 << 20;

  List<IncidentTarget> all() {
    List<Placed> servers = Placed.in(scope);
    return settings.workloads().stream().map(key -> target(key, servers)).toList();
  }

  private IncidentTarget target(ObjectKey key, List<Placed> servers) {
    boolean isLocal = key.namespace().equals(settings.namespace());
    Optional<Placed> server =
        servers.stream().filter(each -> each.workload().equals(key.name())).findFirst();
    Map<String, String> values = new TreeMap<>();
    values.put(IncidentTarget.PLACE, server.map(Placed::program).orElse(key.name()));
    values.put("object", key.toString());
    values.put("namespace", isLocal ? "" : " --namespace " + key.namespace());
    values.put("workload", key.name());
    values.put("type", key.kind().singular());
    values.put(key.kind().singular(), key.name());
    settings.containers().stream()
        .filter(use -> use.workload().key().equals(key))
        .findFirst()
        .ifPresent(use -> addSizes(use, values));
    addQuota(key.namespace(), values);
    for (Manifest each : settings.objects()) {
      if (each.key().equals(key) && each.preview() instanceof CronJob job) {
        addSchedule(job.spec(), values);
      }
    }
    return new IncidentTarget(catalogKind(key, isLocal && server.isPresent()), key.name(), values);
  }

  private static String catalogKind(ObjectKey key, boolean runsLocalServer) {
    if (key.kind() == ObjectKind.CRON_JOB) {
      return "cronjob";
    }
    return runsLocalServer ? "workload" : "pods";
  }

  private static void addSchedule(CronJob.Spec cron, Map<String, String> values) {
    values.put(IncidentTarget.PERIOD, Long.toString(longestPause(cron)));
    if (isRetried(cron)) {
      values.put("retries", Integer.toString(cron.job().backoffLimit()));
    }
  }

  /** Whether a new pod follows one that has failed. */
  private static boolean isRetried(CronJob.Spec cron) {
    return !cron.isSuspended()
        && cron.job().backoffLimit() > 0
        && cron.job().template().spec().restartPolicy() == PodRestartPolicy.NEVER;
  }

  /** The longest time between two runs in the first week, in seconds, and at most a week. */
  private static long longestPause(CronJob.Spec job) {
    long longest = job.isSuspended() ? WEEK_SECONDS : 0;
    for (long at = 0; at < WEEK_SECONDS && longest < WEEK_SECONDS; ) {
      long next = job.schedule().after(at);
      longest = Math.max(longest, Math.min(next - at, WEEK_SECONDS));
      at = next;
    }
    return longest;
  }

  /** Adds only positive sizes. The catalog skips a fault that needs a size which is absent. */
  private void addSizes(KubernetesSettings.Use use, Map<String, String> values) {
    ImageSpec image = settings.imageOf(use.container().program());
    Resources limits = use.container().limits();
    HostSettings hosts = scope.find(HostSettings.class).orElse(HostSettings.DEFAULT);
    Map<String, Long> sizes = new TreeMap<>();
    sizes.put("replicas", (long) use.replicas());
    sizes.put("redundant", use.replicas() - 1L);
    sizes.put("memory", image.memoryBytes() / MIB);
    sizes.put("limit", limits.memoryBytes() / MIB);
    sizes.put("headroom", (limits.memoryBytes() - image.memoryBytes()) / MIB);
    sizes.put("cpu", image.milliCpu());
    sizes.put("cpuLimit", limits.milliCpu());
    scope
        .withRole(KubernetesSettings.ROLE)
        .forEach(
            node -> sizes.merge("cores", (long) hosts.of(node.id().name()).cores(), Math::max));
    sizes.values().removeIf(size -> size <= 0);
    sizes.forEach((name, size) -> values.put(name, size.toString()));
  }

  private void addQuota(String namespace, Map<String, String> values) {
    int used = 0;
    for (var manifest : settings.objects()) {
      if (manifest.key().namespace().equals(namespace)) {
        Object object = manifest.preview();
        used += object instanceof Scalable servers ? servers.replicas() : 0;
        if (object instanceof Quota quota && quota.spec().containsKey("pods")) {
          values.put("quota", String.valueOf(quota.spec().get("pods")));
        }
      }
    }
    values.put("used", Integer.toString(used));
  }
}
