package dev.skew.system.kubernetes.api;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of objects that are simulated. */
public enum ObjectKind {
  NAMESPACE("Namespace", ""),
  NODE("Node", ""),
  QUOTA("ResourceQuota", ""),
  CONFIG_MAP("ConfigMap", ""),
  SECRET("Secret", ""),
  CLAIM("PersistentVolumeClaim", ""),
  SERVICE("Service", ""),
  POD("Pod", ""),
  REPLICA_SET("ReplicaSet", "apps"),
  DEPLOYMENT("Deployment", "apps"),
  STATEFUL_SET("StatefulSet", "apps"),
  JOB("Job", "batch"),
  CRON_JOB("CronJob", "batch"),
  DISRUPTION_BUDGET("PodDisruptionBudget", "policy"),
  AUTOSCALER("HorizontalPodAutoscaler", "autoscaling");

  private final String title;
  private final String group;

  ObjectKind(String title, String group) {
    this.title = title;
    this.group = group;
  }

  /** Finds a kind by its title, in any case. */
  public static Optional<ObjectKind> titled(String title) {
    return Stream.of(values()).filter(kind -> kind.title.equalsIgnoreCase(title)).findFirst();
  }

  public static List<String> titles() {
    return Stream.of(values()).map(ObjectKind::title).toList();
  }

  /** As in the field {@code kind}. */
  public String title() {
    return title;
  }

  public String singular() {
    return title.toLowerCase(Locale.ROOT);
  }

  /** As in the errors of the API server: {@code deployments.apps}. */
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
