package dev.skew.system.kubernetes.metrics;

import dev.skew.observe.exporter.FilteredSink;
import dev.skew.observe.history.ScheduledMetrics;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.telemetry.MetricSink;
import dev.skew.rehearse.monitor.ScrapeEndpoint;
import dev.skew.rehearse.scenario.DiscoveredTarget;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Autoscaler;
import dev.skew.system.kubernetes.api.Claim;
import dev.skew.system.kubernetes.api.CronJob;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.DisruptionBudget;
import dev.skew.system.kubernetes.api.Job;
import dev.skew.system.kubernetes.api.Namespace;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Quota;
import dev.skew.system.kubernetes.api.ReplicaSet;
import dev.skew.system.kubernetes.api.Service;
import dev.skew.system.kubernetes.api.StatefulSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** kube-state-metrics 2.17 for a simulated cluster. It runs outside the cluster. */
final class StateMetrics implements ScrapeEndpoint {
  private final ObjectStore store;
  private final CronHistory cronHistory;
  private final List<ObjectPage> lasting = new ArrayList<>();
  private final List<ObjectPage> recent = new ArrayList<>();
  private Map<ApiObject<?>, Cached> cache = Map.of(); // never iterated
  private long version = -1;

  /**
   * How the objects of a class are exported.
   *
   * @param status what the series depend on, besides the manifest, conditions and deletion
   * @param anticipator writes the series that the object may have later
   */
  private record Exported<T extends ApiObject<?>>(
      Class<T> type,
      Function<T, Object> status,
      BiConsumer<T, ObjectPage> writer,
      BiConsumer<T, ObjectPage> anticipator) {
    Exported(Class<T> type, Function<T, Object> status, BiConsumer<T, ObjectPage> writer) {
      this(type, status, writer, (object, page) -> {});
    }
  }

  private record Cached(List<Object> state, ObjectPage page) {}

  StateMetrics(ObjectStore store) {
    this.store = store;
    this.cronHistory = new CronHistory(store);
  }

  /** Whether an object has existed throughout history, which jobs and their pods have not. */
  static boolean hasPast(ApiObject<?> object) {
    return object.createdNanos() <= 0
        && !(object instanceof Job)
        && object.owner().map(StateMetrics::hasPast).orElse(true);
  }

  private List<Exported<?>> kinds() {
    ServiceSeries services = new ServiceSeries(store);
    return List.of(
        new Exported<>(Namespace.class, Namespace::name, ResourceSeries::write),
        new Exported<>(
            Node.class,
            node -> List.of(node.status(), node.taints()),
            NodeSeries::write,
            NodeSeries::anticipate),
        new Exported<>(Quota.class, Quota::used, ResourceSeries::write),
        new Exported<>(Claim.class, Claim::name, ResourceSeries::write),
        new Exported<>(Service.class, services::addresses, services::write, services::anticipate),
        new Exported<>(
            Deployment.class,
            Deployment::status,
            DeploymentSeries::write,
            DeploymentSeries::anticipate),
        new Exported<>(ReplicaSet.class, ReplicaSet::status, DeploymentSeries::write),
        new Exported<>(StatefulSet.class, StatefulSet::status, StatefulSetSeries::write),
        new Exported<>(
            CronJob.class,
            cron -> List.of(cron.status(), cron.activeJobs().size()),
            CronJobSeries::write,
            CronJobSeries::anticipate),
        new Exported<>(Job.class, Job::status, JobSeries::write, JobSeries::anticipate),
        new Exported<>(
            Autoscaler.class, Autoscaler::status, ScalingSeries::write, ScalingSeries::anticipate),
        new Exported<>(DisruptionBudget.class, DisruptionBudget::status, ScalingSeries::write),
        new Exported<>(
            Pod.class,
            pod -> List.of(pod.status(), pod.node()),
            PodSeries::write,
            PodSeries::anticipate));
  }

  @Override
  public DiscoveredTarget target() {
    return DiscoveredTarget.KUBE_STATE;
  }

  @Override
  public void collect(MetricSink sink) {
    write(lasting, sink);
  }

  @Override
  public void collectRecent(MetricSink sink) {
    write(recent, sink);
  }

  private void write(List<ObjectPage> pages, MetricSink sink) {
    if (version != store.version()) {
      version = store.version();
      lasting.clear();
      recent.clear();
      Map<ApiObject<?>, Cached> before = cache;
      cache = new HashMap<>();
      kinds().forEach(kind -> refresh(kind, before));
    }
    MetricSink demanded = FilteredSink.demandedBy(sink);
    pages.forEach(page -> page.writeTo(demanded));
  }

  private <T extends ApiObject<?>> void refresh(
      Exported<T> kind, Map<ApiObject<?>, Cached> before) {
    for (T object : store.all(kind.type())) {
      List<Object> state =
          List.of(
              object.manifest(),
              List.copyOf(object.conditions()),
              object.deletionNanos(),
              kind.status().apply(object));
      Cached cached = before.get(object);
      if (cached == null || !cached.state().equals(state)) {
        cached = new Cached(state, new ObjectPage(store));
        kind.writer().accept(object, cached.page());
      }
      cache.put(object, cached);
      (hasPast(object) ? lasting : recent).add(cached.page());
    }
  }

  @Override
  public ScheduledMetrics schedule() {
    return cronHistory;
  }

  @Override
  public List<Labels> failureSeries() {
    ObjectPage page = new ObjectPage(store);
    kinds().forEach(kind -> anticipate(kind, page));
    return page.series();
  }

  private <T extends ApiObject<?>> void anticipate(Exported<T> kind, ObjectPage page) {
    for (T object : store.all(kind.type())) {
      kind.writer().accept(object, page);
      kind.anticipator().accept(object, page);
    }
  }
}
