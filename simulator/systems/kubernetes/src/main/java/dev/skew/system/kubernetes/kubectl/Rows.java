package dev.skew.system.kubernetes.kubectl;

import static dev.skew.system.kubernetes.kubectl.Resource.NONE;

import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Autoscaler;
import dev.skew.system.kubernetes.api.Claim;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.ConfigData;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.ContainerStatus;
import dev.skew.system.kubernetes.api.CronJob;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.DisruptionBudget;
import dev.skew.system.kubernetes.api.Job;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Portion;
import dev.skew.system.kubernetes.api.Quantity;
import dev.skew.system.kubernetes.api.Quota;
import dev.skew.system.kubernetes.api.ReplicaSet;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.api.Service;
import dev.skew.system.kubernetes.api.StatefulSet;
import dev.skew.system.kubernetes.api.Templated;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cells of each kind that follow its name, in the order of {@link Kind#columns}. */
record Rows(Times times) {

  static final String UNKNOWN = "<unknown>";
  static final String SYSTEM = "Debian GNU/Linux 12 (bookworm)";
  static final String ROLE_LABEL = "node-role.kubernetes.io/";

  /** The number of addresses that a table lists. */
  private static final int SHOWN_ADDRESSES = 3;

  List<Object> of(ApiObject<?> object) {
    String age = times.age(object.createdNanos());
    List<Object> cells =
        switch (object.key().kind()) {
          case NAMESPACE -> List.of(phase(object, "Active"), age);
          case NODE -> node((Node) object, age);
          case QUOTA -> List.of(quota((Quota) object, false), quota((Quota) object, true), age);
          case CONFIG_MAP -> List.of(((ConfigData) object).spec().size(), age);
          case SECRET ->
              List.of(
                  String.valueOf(object.manifest().get("type")),
                  ((ConfigData) object).spec().size(),
                  age);
          case CLAIM -> claim((Claim) object, age);
          case SERVICE -> service((Service) object, age);
          case POD -> pod((Pod) object, age);
          case REPLICA_SET -> replicaSet((ReplicaSet) object, age);
          case DEPLOYMENT -> deployment((Deployment) object, age);
          case STATEFUL_SET ->
              List.of(
                  ((StatefulSet) object).status().ready() + "/" + ((StatefulSet) object).replicas(),
                  age);
          case JOB -> job((Job) object, age);
          case CRON_JOB -> cronJob((CronJob) object, age);
          case DISRUPTION_BUDGET -> budget((DisruptionBudget) object, age);
          case AUTOSCALER -> autoscaler((Autoscaler) object, age);
        };
    if (!(object instanceof Templated workload)) {
      return cells;
    }
    List<Container> containers = workload.template().spec().containers();
    return Stream.concat(
            cells.stream(),
            Stream.of(
                join(containers, Container::name),
                join(containers, Container::image),
                selector(object)))
        .toList();
  }

  private static <T> String join(Collection<T> items, Function<T, String> text) {
    return items.stream().map(text).collect(Collectors.joining(","));
  }

  static String orNone(Object value) {
    return value.toString().isEmpty() ? NONE : value.toString();
  }

  static String selector(ApiObject<?> workload) {
    if (workload instanceof Scalable scalable) {
      return scalable.selector().toString();
    }
    return workload instanceof Job ? "batch.kubernetes.io/controller-uid=" + workload.uid() : NONE;
  }

  static String phase(ApiObject<?> object, String usual) {
    return object.isTerminating() ? "Terminating" : usual;
  }

  static String ip(Pod pod) {
    return pod.status().sandbox().map(Pod.Sandbox::ip).orElse("");
  }

  static String addresses(List<String> all) {
    int more = all.size() - SHOWN_ADDRESSES;
    return orNone(String.join(",", all.stream().limit(SHOWN_ADDRESSES).toList()))
        + (more > 0 ? " + " + more + " more..." : "");
  }

  static String accessModes(Claim claim) {
    return join(
        claim.spec().accessModes(), mode -> mode.replace("Many", "X").replaceAll("[a-z]", ""));
  }

  static String version(Node node) {
    return node.isMirror() ? MachineObjects.VERSION : ClusterView.VERSION;
  }

  /** Its containers then do not count as ready, whatever its kubelet last reported. */
  static boolean isLost(Pod pod) {
    return pod.status().reason().equals(Pod.NODE_LOST);
  }

  static String roles(Node node) {
    return orNone(
        join(
            node.labels().keySet().stream().filter(key -> key.startsWith(ROLE_LABEL)).toList(),
            key -> key.substring(ROLE_LABEL.length())));
  }

  private static List<Object> node(Node node, String age) {
    String status =
        (node.is(Condition.READY) ? "Ready" : "NotReady")
            + (node.spec().isUnschedulable() ? ",SchedulingDisabled" : "");
    return List.of(
        status,
        roles(node),
        age,
        version(node),
        node.status().ip(),
        NONE,
        SYSTEM,
        UNKNOWN,
        UNKNOWN);
  }

  private static String quota(Quota quota, boolean isLimit) {
    return quota.spec().entrySet().stream()
        .filter(hard -> hard.getKey().startsWith("limits.") == isLimit)
        .map(
            hard ->
                "%s: %s/%s"
                    .formatted(
                        hard.getKey(),
                        Quota.format(hard.getKey(), quota.used().getOrDefault(hard.getKey(), 0L)),
                        Quota.format(hard.getKey(), hard.getValue())))
        .collect(Collectors.joining(", "));
  }

  private static List<Object> claim(Claim claim, String age) {
    return List.of(
        phase(claim, "Bound"),
        claim.volumeName(),
        Quantity.bytes(claim.spec().capacityBytes()),
        accessModes(claim),
        claim.spec().storageClass(),
        "<unset>",
        age,
        "Filesystem");
  }

  private static List<Object> service(Service service, String age) {
    String type = String.valueOf(service.manifest().get("spec", "type"));
    String ports =
        JsonPath.render(
                "{range .spec.ports[*]},{.port}/{.protocol}{end}", service.manifest().tree())
            .replaceFirst(",", "");
    return List.of(
        type,
        service.clusterIp(),
        type.equals("LoadBalancer") ? "<pending>" : NONE,
        orNone(ports),
        age,
        orNone(service.spec().selector()));
  }

  private List<Object> pod(Pod pod, String age) {
    List<ContainerStatus> containers = pod.status().containers();
    OptionalLong lastRestart =
        containers.stream()
            .flatMap(each -> each.lastTermination().stream())
            .mapToLong(ContainerStatus.Terminated::finishedNanos)
            .filter(Times::isKnown)
            .max();
    String since =
        pod.restarts() > 0 && lastRestart.isPresent()
            ? " (" + times.age(lastRestart.getAsLong()) + " ago)"
            : "";

    return List.of(
        readiness(pod),
        status(pod),
        pod.restarts() + since,
        age,
        orNone(ip(pod)),
        orNone(pod.node()),
        NONE,
        NONE);
  }

  /** The ready containers of a pod and all of them, such as {@code 1/2}. */
  static String readiness(Pod pod) {
    long ready = isLost(pod) ? 0 : pod.status().containers().stream().filter(Rows::serves).count();
    return ready + "/" + pod.spec().containers().size();
  }

  private static boolean serves(ContainerStatus container) {
    return container.isReady() && container.state() instanceof ContainerStatus.Running;
  }

  /** The first container that is not running gives its reason. */
  static String status(Pod pod) {
    if (pod.isTerminating() && !pod.hasEnded()) {
      return "Terminating";
    }
    if (isLost(pod)) {
      return "Unknown";
    }
    String reason =
        pod.status().containers().stream()
            .map(ContainerStatus::state)
            .map(Rows::reasonOf)
            .filter(each -> !each.isEmpty())
            .findFirst()
            .orElse(
                pod.status().reason().isEmpty()
                    ? pod.status().phase().label()
                    : pod.status().reason());
    if (reason.equals("Completed") && pod.status().containers().stream().anyMatch(Rows::serves)) {
      return pod.isReady() ? "Running" : "NotReady";
    }
    return reason;
  }

  private static String reasonOf(ContainerStatus.State state) {
    if (state instanceof ContainerStatus.Waiting waiting) {
      return waiting.reason();
    }
    return state instanceof ContainerStatus.Terminated end ? end.reason() : "";
  }

  private static List<Object> replicaSet(ReplicaSet set, String age) {
    return List.of(set.replicas(), set.status().replicas(), set.status().ready(), age);
  }

  private static List<Object> deployment(Deployment deployment, String age) {
    Deployment.Status status = deployment.status();
    return List.of(
        status.ready() + "/" + deployment.replicas(), status.updated(), status.available(), age);
  }

  private List<Object> job(Job job, String age) {
    Job.Status status = job.status();
    long endNanos = status.completionNanos().orElse(times.premises().nowNanos());
    return List.of(
        Stream.of(Job.COMPLETE, Job.FAILED, Job.SUSPENDED, "FailureTarget")
            .filter(job::is)
            .findFirst()
            .orElse("Running"),
        status.succeeded() + "/" + job.spec().completions(),
        status.startNanos().isPresent()
            ? Times.duration(endNanos - status.startNanos().getAsLong())
            : "",
        age);
  }

  private List<Object> cronJob(CronJob cronJob, String age) {
    OptionalLong last = cronJob.status().lastScheduleNanos();
    return List.of(
        cronJob.spec().schedule(),
        Objects.toString(cronJob.manifest().get("spec", "timeZone"), NONE),
        Condition.Status.of(cronJob.spec().isSuspended()).label(),
        cronJob.activeJobs().size(),
        last.isPresent() ? times.age(last.getAsLong()) : NONE,
        age);
  }

  private static List<Object> budget(DisruptionBudget budget, String age) {
    return List.of(
        budget.spec().minAvailable().map(Portion::toString).orElse("N/A"),
        budget.spec().maxUnavailable().map(Portion::toString).orElse("N/A"),
        budget.status().disruptionsAllowed(),
        age);
  }

  private static List<Object> autoscaler(Autoscaler scaler, String age) {
    Autoscaler.Spec spec = scaler.spec();
    String targets =
        spec.percents().entrySet().stream()
            .map(
                each ->
                    each.getKey()
                        + ": "
                        + utilization(scaler, each.getKey())
                        + "/"
                        + each.getValue()
                        + "%")
            .collect(Collectors.joining(", "));
    return List.of(
        spec.targetKind().title() + "/" + spec.targetName(),
        targets,
        spec.min(),
        spec.max(),
        scaler.status().current(),
        age);
  }

  static String utilization(Autoscaler scaler, String resource) {
    Integer percent = scaler.status().percents().get(resource);
    return percent == null ? UNKNOWN : percent + "%";
  }
}
