package dev.skew.system.kubernetes.api;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/** A stateful set. */
public final class StatefulSet extends ObjectWithStatus<StatefulSet.Spec, StatefulSet.Status>
    implements Scalable {
  public static final String REVISION_LABEL = "controller-revision-hash";

  /**
   * The desired pods and their volumes.
   *
   * @param partition the first ordinal that is updated; empty for the strategy {@code OnDelete}
   * @param claims the specification of each claim template, by name
   */
  public record Spec(
      ReplicaSet.Spec pods,
      boolean isOrdered,
      OptionalInt partition,
      Map<String, Object> claims,
      int historyLimit) {
    static Spec read(Fields spec) {
      ReplicaSet.Spec pods = ReplicaSet.Spec.read(spec);
      Map<String, Object> claims = new TreeMap<>();
      for (Fields claim : spec.at("volumeClaimTemplates").items()) {
        Claim.Spec.read(claim.at("spec"));
        claims.put(claim.at("metadata", "name").name(), claim.at("spec").map());
      }
      Fields strategy = spec.at("updateStrategy");
      return new Spec(
          pods,
          spec.at("podManagementPolicy").choice("OrderedReady", "Parallel").equals("OrderedReady"),
          strategy.at("type").choice("RollingUpdate", "OnDelete").equals("OnDelete")
              ? OptionalInt.empty()
              : OptionalInt.of(strategy.at("rollingUpdate", "partition").count(0, MAX_REPLICAS)),
          Collections.unmodifiableMap(claims),
          spec.at("revisionHistoryLimit").count(0, Integer.MAX_VALUE));
    }
  }

  /** A template that it has had. */
  public record Revision(int number, String name, Template template, String changeCause) {}

  /**
   * The pods by revision.
   *
   * @param current the number of pods of the revision that all of them last shared
   * @param updated the number of pods of the latest revision
   */
  public record Status(
      int replicas,
      int ready,
      int available,
      int current,
      int updated,
      String currentRevision,
      String updateRevision) {}

  private List<Revision> history = List.of();

  StatefulSet(Manifest manifest) {
    super(manifest, fields -> Spec.read(fields.at("spec")), new Status(0, 0, 0, 0, 0, "", ""));
  }

  /** Oldest first. */
  public List<Revision> history() {
    return history;
  }

  public void setHistory(List<Revision> revisions) {
    history = List.copyOf(revisions);
  }

  @Override
  public ReplicaSet.Spec desiredPods() {
    return spec().pods();
  }

  @Override
  public List<Pod> pods() {
    return dependents(Pod.class);
  }
}
