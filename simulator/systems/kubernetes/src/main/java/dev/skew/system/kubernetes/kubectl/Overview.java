package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.kubectl.WorkloadOverview.ChangeRow;
import dev.skew.rehearse.shell.kubectl.WorkloadOverview.Listing;
import dev.skew.rehearse.shell.kubectl.WorkloadOverview.PodRow;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.ChangeCause;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.PodSpec;
import dev.skew.system.kubernetes.api.ReplicaSet;
import dev.skew.system.kubernetes.api.Revisions;
import dev.skew.system.kubernetes.api.Revisions.Revision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The pods and revisions of all workloads, from the objects that kubectl reads. */
record Overview(ObjectStore store, Times times) {
  private record Dated(long atNanos, ChangeRow row) {}

  static Listing of(Hosts hosts) {
    View view = Kubectl.view(hosts, Map.of());
    if (view instanceof MachineView && !runsApplication(hosts)) {
      return Listing.EMPTY;
    }
    Overview overview = new Overview(view.store(), new Times(hosts.premises()));
    return new Listing(
        view.store().all(Pod.class).stream().map(overview::row).toList(), overview.changes());
  }

  /** On machines, data stores are stateful sets, and the deployments of clients have no pods. */
  private static boolean runsApplication(Hosts hosts) {
    return Workload.all(hosts).stream()
        .anyMatch(each -> each.status().isDeployment() && !each.pods().isEmpty());
  }

  private PodRow row(Pod pod) {
    return new PodRow(
        pod.name(),
        pod.workload().name(),
        pod.node(),
        Rows.readiness(pod),
        Rows.status(pod),
        pod.restarts(),
        times.age(pod.createdNanos()));
  }

  /** The revisions of all workloads, newest first. */
  private List<ChangeRow> changes() {
    List<Dated> all = new ArrayList<>();
    for (ApiObject<?> workload : store.all()) {
      Revisions.of(workload).values().forEach(revision -> all.add(change(workload, revision)));
    }
    all.sort(
        Comparator.comparingLong(Dated::atNanos)
            .thenComparingInt(each -> each.row().revision())
            .reversed());
    return all.stream().map(Dated::row).toList();
  }

  private Dated change(ApiObject<?> workload, Revision revision) {
    ChangeCause cause = ChangeCause.parse(revision.changeCause());
    long atNanos = startNanos(workload, revision);
    List<String> difference =
        Revisions.deployedAs(workload, revision.number() - 1)
            .map(before -> difference(before, revision))
            .orElse(List.of());
    ChangeRow row =
        new ChangeRow(
            workload.name(),
            revision.number(),
            times.age(atNanos),
            cause.author(),
            cause.text(),
            difference);
    return new Dated(atNanos, row);
  }

  private static long startNanos(ApiObject<?> workload, Revision revision) {
    return workload.dependents(ReplicaSet.class).stream()
        .filter(set -> set.revision() == revision.number())
        .findFirst()
        .map(ReplicaSet::revisedNanos)
        .orElseGet(() -> firstPodNanos(workload, revision));
  }

  /** A stateful set does not date its revisions, so the oldest pod with a revision's image does. */
  private static long firstPodNanos(ApiObject<?> workload, Revision revision) {
    if (revision.number() <= 1) {
      return workload.createdNanos();
    }
    String image = image(revision.template().spec());
    return workload.dependents(Pod.class).stream()
        .filter(pod -> image(pod.spec()).equals(image))
        .mapToLong(Pod::createdNanos)
        .min()
        .orElse(workload.createdNanos());
  }

  private static String image(PodSpec spec) {
    return spec.containers().get(0).image();
  }

  /** The removed and added lines, without context and without the headers of hunks. */
  private static List<String> difference(Map<String, Object> before, Revision after) {
    return Differences.of(Yaml.write(before), Yaml.write(after.deployed()), steps -> {})
        .unified(0)
        .lines()
        .filter(line -> !line.startsWith("@@"))
        .toList();
  }
}
