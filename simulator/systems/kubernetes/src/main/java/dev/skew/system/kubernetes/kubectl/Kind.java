package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.text.Suggestions;
import dev.skew.system.kubernetes.api.ObjectKind;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The resource types, with their names and the columns of {@code kubectl get}. */
public enum Kind {
  POD(ObjectKind.POD, "NAME,READY,STATUS,RESTARTS,AGE|IP,NODE,NOMINATED NODE,READINESS GATES"),
  NODE(
      ObjectKind.NODE,
      "NAME,STATUS,ROLES,AGE,VERSION|INTERNAL-IP,EXTERNAL-IP,OS-IMAGE,KERNEL-VERSION,CONTAINER-RUNTIME"),
  DEPLOYMENT(
      ObjectKind.DEPLOYMENT, "NAME,READY,UP-TO-DATE,AVAILABLE,AGE|CONTAINERS,IMAGES,SELECTOR"),
  STATEFUL_SET(ObjectKind.STATEFUL_SET, "NAME,READY,AGE|CONTAINERS,IMAGES"),
  CLAIM(
      ObjectKind.CLAIM,
      "NAME,STATUS,VOLUME,CAPACITY,ACCESS MODES,STORAGECLASS,VOLUMEATTRIBUTESCLASS,AGE|VOLUMEMODE"),
  VOLUME(
      "PersistentVolume",
      "v1",
      "pv",
      "NAME,CAPACITY,ACCESS MODES,RECLAIM POLICY,STATUS,CLAIM,STORAGECLASS,VOLUMEATTRIBUTESCLASS,REASON,AGE|VOLUMEMODE"),
  REPLICA_SET(ObjectKind.REPLICA_SET, "NAME,DESIRED,CURRENT,READY,AGE|CONTAINERS,IMAGES,SELECTOR"),
  SERVICE(ObjectKind.SERVICE, "NAME,TYPE,CLUSTER-IP,EXTERNAL-IP,PORT(S),AGE|SELECTOR"),
  ENDPOINTS("Endpoints", "v1", "ep", "NAME,ENDPOINTS,AGE"),
  ENDPOINT_SLICE(
      "EndpointSlice", "discovery.k8s.io/v1", "", "NAME,ADDRESSTYPE,PORTS,ENDPOINTS,AGE"),
  NETWORK_POLICY("NetworkPolicy", "networking.k8s.io/v1", "netpol", "NAME,POD-SELECTOR,AGE"),
  LIMIT_RANGE("LimitRange", "v1", "limits", "NAME,CREATED AT"),
  SERVICE_ACCOUNT("ServiceAccount", "v1", "sa", "NAME,SECRETS,AGE"),
  INGRESS("Ingress", "networking.k8s.io/v1", "ing", "NAME,CLASS,HOSTS,ADDRESS,PORTS,AGE"),
  DISRUPTION_BUDGET(
      ObjectKind.DISRUPTION_BUDGET, "NAME,MIN AVAILABLE,MAX UNAVAILABLE,ALLOWED DISRUPTIONS,AGE"),
  QUOTA(ObjectKind.QUOTA, "NAME,REQUEST,LIMIT,AGE"),
  NAMESPACE(ObjectKind.NAMESPACE, "NAME,STATUS,AGE"),
  EVENT("Event", "v1", "ev", "LAST SEEN,TYPE,REASON,OBJECT,MESSAGE|SOURCE,FIRST SEEN,COUNT,NAME"),
  GROUPED_EVENT("Event", "events.k8s.io/v1", "ev", EVENT.columns),
  JOB(ObjectKind.JOB, "NAME,STATUS,COMPLETIONS,DURATION,AGE|CONTAINERS,IMAGES,SELECTOR"),
  CRON_JOB(
      ObjectKind.CRON_JOB,
      "NAME,SCHEDULE,TIMEZONE,SUSPEND,ACTIVE,LAST SCHEDULE,AGE|CONTAINERS,IMAGES,SELECTOR"),
  DAEMON_SET("DaemonSet", "apps/v1", "ds", "NAME"),
  REVISION("ControllerRevision", "apps/v1", "", "NAME,CONTROLLER,REVISION,AGE"),
  AUTOSCALER(ObjectKind.AUTOSCALER, "NAME,REFERENCE,TARGETS,MINPODS,MAXPODS,REPLICAS,AGE"),
  CONFIG_MAP(ObjectKind.CONFIG_MAP, "NAME,DATA,AGE"),
  SECRET(ObjectKind.SECRET, "NAME,TYPE,DATA,AGE");

  /** What {@code kubectl get all} lists. */
  public static final List<Kind> ALL =
      List.of(POD, SERVICE, DEPLOYMENT, REPLICA_SET, STATEFUL_SET, AUTOSCALER, CRON_JOB, JOB);

  private static final String UNSIMULATED =
      "(configmap|cm|secret|ingress(e)?|ing|storageclass(e)?|sc|lease|crd)s?";

  private final String title;
  private final String apiVersion;
  private final String shortName;

  /** The titles, separated by commas. Those after a bar are only in {@code -o wide}. */
  private final String columns;

  Kind(ObjectKind stored, String columns) {
    this(stored.title(), stored.apiVersion(), stored.shortName(), columns);
  }

  Kind(String title, String apiVersion, String shortName, String columns) {
    this.title = title;
    this.apiVersion = apiVersion;
    this.shortName = shortName;
    this.columns = columns;
  }

  static Kind of(ObjectKind stored) {
    return valueOf(stored.name());
  }

  static Kind named(String typed, List<Kind> known) {
    String name =
        ObjectKind.named(typed)
            .map(ObjectKind::singular)
            .orElse(typed.toLowerCase(Locale.ROOT).replaceFirst("\\.(v1\\.)?apps$", ""));
    for (Kind kind : known) {
      if (!name.isEmpty()
          && List.of(
                  kind.singular(), kind.plural(), kind.shortName, kind.qualified(), kind.resource())
              .contains(name)) {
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
            + Suggestions.hint(name, known.stream().map(Kind::plural).toList()));
  }

  /** Returns empty if its objects are derived from others. */
  public Optional<ObjectKind> stored() {
    return ObjectKind.titled(title);
  }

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

  public String plural() {
    String ending =
        switch (this) {
          case ENDPOINTS -> "";
          case INGRESS -> "es";
          default -> "s";
        };
    return singular().replaceFirst("y$", "ie") + ending;
  }

  /** Its name with its group, as in {@code deployment.apps/web}. */
  public String qualified() {
    return singular() + (group().isEmpty() ? "" : "." + group());
  }

  /** Its plural with its group, as in the errors of the API server. */
  public String resource() {
    return plural() + (group().isEmpty() ? "" : "." + group());
  }

  /** Returns an empty string for the core group. */
  public String group() {
    return apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/')));
  }

  public String apiVersion() {
    return apiVersion;
  }

  public boolean isNamespaced() {
    return this != NODE && this != NAMESPACE && this != VOLUME;
  }

  public boolean isWorkload() {
    return this == DEPLOYMENT || this == STATEFUL_SET;
  }

  /** The titles of the columns that are always shown. */
  public List<String> columns() {
    return List.of(columns.replaceFirst("\\|.*", "").split(",", -1));
  }

  /** The titles of all columns, including those that only {@code -o wide} shows. */
  public List<String> wideColumns() {
    return List.of(columns.split("[,|]", -1));
  }
}
