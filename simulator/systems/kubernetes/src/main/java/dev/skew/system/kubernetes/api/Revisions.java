package dev.skew.system.kubernetes.api;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The templates that a deployment or a stateful set has had. */
public final class Revisions {

  /**
   * One template.
   *
   * @param deployed the template as the workload had it
   * @param changeCause empty if none was recorded
   */
  public record Revision(
      int number, Template template, Map<String, Object> deployed, String changeCause) {}

  private Revisions() {}

  /** The revisions of a workload, by number. */
  public static NavigableMap<Integer, Revision> of(ApiObject<?> workload) {
    NavigableMap<Integer, Revision> all = new TreeMap<>();
    for (ReplicaSet each : workload.dependents(ReplicaSet.class)) {
      String cause = each.annotations().getOrDefault(Deployment.CHANGE_CAUSE, "");
      all.put(
          each.revision(),
          new Revision(each.revision(), each.template(), each.deployedTemplate(), cause));
    }
    if (workload instanceof StatefulSet set) {
      for (StatefulSet.Revision each : set.history()) {
        all.put(
            each.number(),
            new Revision(
                each.number(), each.template(), each.template().tree(), each.changeCause()));
      }
    }
    return all;
  }

  /** The template of a revision, even if it has returned under a later number. */
  public static Optional<Map<String, Object>> deployedAs(ApiObject<?> workload, int number) {
    return Optional.ofNullable(of(workload).get(number))
        .map(Revision::deployed)
        .or(
            () ->
                workload.dependents(ReplicaSet.class).stream()
                    .filter(each -> each.earlierRevisions().contains(Integer.toString(number)))
                    .map(ReplicaSet::deployedTemplate)
                    .findFirst());
  }

  /**
   * One revision.
   *
   * @param number 0 for the one before the latest
   */
  public static Revision find(ApiObject<?> workload, int number) {
    NavigableMap<Integer, Revision> all = of(workload);
    Integer key =
        number == 0 && !all.isEmpty() ? all.lowerKey(all.lastKey()) : Integer.valueOf(number);
    Revision found = key == null ? null : all.get(key);
    if (found == null) {
      throw ApiException.badRequest(
          number == 0
              ? "no rollout history found for %s \"%s\""
                  .formatted(workload.key().kind().singular(), workload.name())
              : "unable to find specified revision " + number + " in history");
    }
    return found;
  }
}
