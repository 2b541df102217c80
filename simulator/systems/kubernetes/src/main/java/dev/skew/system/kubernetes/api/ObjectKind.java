package dev.skew.system.kubernetes.api;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of objects that are simulated. */
public enum ObjectKind {
  NAMESPACE("Namespace", "", "ns"),
  NODE("Node", "", "no"),
  QUOTA("ResourceQuota", "", "quota"),
  CONFIG_MAP("ConfigMap", "", "cm"),
  SECRET("Secret", "", ""),
  CLAIM("PersistentVolumeClaim", "", "pvc"),
  SERVICE("Service", "", "svc"),
  POD("Pod", "", "po"),
  REPLICA_SET("ReplicaSet", "apps", "rs"),
  DEPLOYMENT("Deployment", "apps", "deploy"),
  STATEFUL_SET("StatefulSet", "apps", "sts"),
  JOB("Job", "batch", ""),
  CRON_JOB("CronJob", "batch", "cj"),
  DISRUPTION_BUDGET("PodDisruptionBudget", "policy", "pdb"),
  AUTOSCALER("HorizontalPodAutoscaler", "autoscaling", "hpa");

  private final String title;
  private final String group;
  private final String shortName;

  ObjectKind(String title, String group, String shortName) {
    this.title = title;
    this.group = group;
    this.shortName = shortName;
  }

  /** Finds a kind by its title, in any case. */
  public static Optional<ObjectKind> titled(String title) {
    return Stream.of(values()).filter(kind -> kind.title.equalsIgnoreCase(title)).findFirst();
  }

  /** Finds a kind by a name that kubectl accepts, such as {@code deploy} or {@code jobs.batch}. */
  public static Optional<ObjectKind> named(String typed) {
    String name =
        typed
            .toLowerCase(Locale.ROOT)
            .replaceFirst("\\.(v\\d\\.)?(apps|batch|policy|autoscaling)$", "");
    return Stream.of(values())
        .filter(
            kind ->
                !name.isEmpty()
                    && List.of(kind.singular(), kind.singular() + "s", kind.shortName)
                        .contains(name))
        .findFirst();
  }

  public static List<String> titles() {
    return Stream.of(values()).map(ObjectKind::title).toList();
  }

  /** Its name, as in the field {@code kind}. */
  public String title() {
    return title;
  }

  /** Returns an empty string if it has none. */
  public String shortName() {
    return shortName;
  }

  public String singular() {
    return title.toLowerCase(Locale.ROOT);
  }

  /** Its name, as in the errors of the API server: {@code deployments.apps}. */
  public String resource() {
    return singular() + "s" + (group.isEmpty() ? "" : "." + group);
  }

  public String apiVersion() {
    return group.isEmpty() ? "v1" : group + (this == AUTOSCALER ? "/v2" : "/v1");
  }

  public boolean isNamespaced() {
    return this != NAMESPACE && this != NODE;
  }

  /** The path of its pod template; empty if it has none. */
  public List<String> templatePath() {
    return switch (this) {
      case REPLICA_SET, DEPLOYMENT, STATEFUL_SET, JOB -> List.of("spec", "template");
      case CRON_JOB -> List.of("spec", "jobTemplate", "spec", "template");
      default -> List.of();
    };
  }

  /** A new object, which no store holds yet. */
  ApiObject<?> create(Manifest manifest) {
    return switch (this) {
      case NAMESPACE -> new Namespace(manifest);
      case NODE -> new Node(manifest);
      case QUOTA -> new Quota(manifest);
      case CONFIG_MAP, SECRET -> new ConfigData(manifest);
      case CLAIM -> new Claim(manifest);
      case SERVICE -> new Service(manifest);
      case POD -> new Pod(manifest);
      case REPLICA_SET -> new ReplicaSet(manifest);
      case DEPLOYMENT -> new Deployment(manifest);
      case STATEFUL_SET -> new StatefulSet(manifest);
      case JOB -> new Job(manifest);
      case CRON_JOB -> new CronJob(manifest);
      case DISRUPTION_BUDGET -> new DisruptionBudget(manifest);
      case AUTOSCALER -> new Autoscaler(manifest);
    };
  }
}
