package dev.skew.rehearse.shell.kubectl;

import dev.skew.kernel.text.Suggestions;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The resource types, with their names and the columns of {@code kubectl get}. */
enum Kind {
  POD("Pod", "po", "", "NAME,READY,STATUS,RESTARTS,AGE", "IP,NODE,NOMINATED NODE,READINESS GATES"),
  NODE("Node", "no", "", "NAME,STATUS,ROLES,AGE,VERSION", "INTERNAL-IP,EXTERNAL-IP,OS-IMAGE"),
  DEPLOYMENT(
      "Deployment",
      "deploy",
      ".apps",
      "NAME,READY,UP-TO-DATE,AVAILABLE,AGE",
      "CONTAINERS,IMAGES,SELECTOR"),
  STATEFUL_SET("StatefulSet", "sts", ".apps", "NAME,READY,AGE", "CONTAINERS,IMAGES"),
  CLAIM(
      "PersistentVolumeClaim",
      "pvc",
      "",
      "NAME,STATUS,VOLUME,CAPACITY,ACCESS MODES,AGE",
      "VOLUMEMODE"),
  VOLUME("PersistentVolume", "pv", "", "NAME,CAPACITY,ACCESS MODES,STATUS,CLAIM,AGE", "VOLUMEMODE"),
  REPLICA_SET("ReplicaSet", "rs", ".apps", "NAME,DESIRED,CURRENT,READY", "CONTAINERS,IMAGES"),
  SERVICE("Service", "svc", "", "NAME,TYPE,CLUSTER-IP,EXTERNAL-IP,PORT(S),AGE", "SELECTOR"),
  ENDPOINTS("Endpoints", "ep", "", "NAME,ENDPOINTS,AGE", ""),
  DISRUPTION_BUDGET("PodDisruptionBudget", "pdb", ".policy", "NAME", ""),
  QUOTA("ResourceQuota", "quota", "", "NAME", ""),
  NAMESPACE("Namespace", "ns", "", "NAME,STATUS,AGE", ""),
  EVENT("Event", "ev", "", "LAST SEEN,TYPE,REASON,OBJECT,MESSAGE", "NAME"),
  JOB("Job", "job", ".batch", "NAME", ""),
  CRON_JOB("CronJob", "cj", ".batch", "NAME", ""),
  DAEMON_SET("DaemonSet", "ds", ".apps", "NAME", ""),
  AUTOSCALER("HorizontalPodAutoscaler", "hpa", ".autoscaling", "NAME", "");

  private static final String UNSIMULATED =
      "(configmap|cm|secret|endpointslice|ingress(e)?|ing|storageclass(e)?|sc|serviceaccount|sa|networkpolic(y|ie)|netpol|lease|crd|controllerrevision)s?";

  private final String title;
  private final String shortName;
  private final String group;
  private final String columns;
  private final String wideColumns;

  Kind(String title, String shortName, String group, String columns, String wideColumns) {
    this.title = title;
    this.shortName = shortName;
    this.group = group;
    this.columns = columns;
    this.wideColumns = wideColumns;
  }

  static Kind named(String typed) {
    String name = typed.toLowerCase(Locale.ROOT).replaceFirst("\\.(v1\\.)?apps$", "");
    for (Kind kind : values()) {
      if (List.of(kind.singular(), kind.plural(), kind.shortName).contains(name)) {
        return kind;
      }
    }
    if (name.matches("cs|componentstatus(es)?")) {
      throw KubectlException.error(
          "the resource type \"" + typed + "\"" + KubectlException.NO_CONTROL_PLANE);
    }
    if (name.matches(UNSIMULATED)) {
      throw KubectlException.unsupported("the resource type \"" + typed + "\"");
    }
    throw KubectlException.error(
        "the server doesn't have a resource type \""
            + typed
            + "\""
            + Suggestions.hint(name, plurals()));
  }

  static List<String> plurals() {
    return Stream.of(values()).map(Kind::plural).toList();
  }

  String title() {
    return title;
  }

  /** Empty if it has none. */
  String shortName() {
    return shortName.equals(singular()) ? "" : shortName;
  }

  String singular() {
    return title.toLowerCase(Locale.ROOT);
  }

  String plural() {
    return this == ENDPOINTS ? singular() : singular() + "s";
  }

  /** As in {@code deployment.apps/web}. */
  String qualified() {
    return singular() + group;
  }

  /** As in the errors of the API server. */
  String resource() {
    return plural() + group;
  }

  String apiVersion() {
    return group.isEmpty() ? "v1" : group.substring(1) + (this == AUTOSCALER ? "/v2" : "/v1");
  }

  boolean isNamespaced() {
    return this != NODE && this != NAMESPACE && this != VOLUME;
  }

  boolean isWorkload() {
    return this == DEPLOYMENT || this == STATEFUL_SET;
  }

  List<String> columns(boolean isWide) {
    return List.of(
        (isWide && !wideColumns.isEmpty() ? columns + "," + wideColumns : columns).split(",", -1));
  }
}
