package dev.skew.system.kubernetes.api;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** A replica set. */
public final class ReplicaSet extends ObjectWithStatus<ReplicaSet.Spec, ReplicaSet.Status>
    implements Scalable {
  public static final String FAILURE = "ReplicaFailure";
  public static final String HASH_LABEL = "pod-template-hash";

  /** The annotation with its position in the history of its deployment. */
  public static final String REVISION = "deployment.kubernetes.io/revision";

  /** The annotation with its earlier positions, separated by commas. */
  public static final String REVISION_HISTORY = "deployment.kubernetes.io/revision-history";

  public record Spec(int replicas, Selector selector, Template template, long minReadyNanos) {
    static Spec read(Fields spec) {
      Template template = Template.read(spec.required().at("template"), PodRestartPolicy.ALWAYS);
      return new Spec(
          spec.at("replicas").count(0, Integer.MAX_VALUE),
          Template.selector(spec, template),
          template,
          spec.at("minReadySeconds").nanos(0));
    }
  }

  /** Counts of its active pods. */
  public record Status(int replicas, int ready, int available) {}

  private OptionalLong revisedNanos = OptionalLong.empty();

  ReplicaSet(Manifest manifest) {
    super(manifest, fields -> Spec.read(fields.at("spec")), new Status(0, 0, 0));
  }

  /** A numeric annotation; 0 if it is absent. */
  public int number(String annotation) {
    String text = String.valueOf(manifest().get("metadata", "annotations", annotation));
    return text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
  }

  public int revision() {
    return number(REVISION);
  }

  /** When its revision began. That is later than its creation if a rollback has reused it. */
  public long revisedNanos() {
    return revisedNanos.orElse(createdNanos());
  }

  /** Only views read this time, so setting it is no change that controllers react to. */
  public void markRevised(long atNanos) {
    revisedNanos = OptionalLong.of(atNanos);
  }

  /** The revisions that it was before its template returned. */
  public List<String> earlierRevisions() {
    String history = annotations().get(REVISION_HISTORY);
    return history == null ? List.of() : List.of(history.split(",", -1));
  }

  /** Its template as its deployment had it. */
  public Map<String, Object> deployedTemplate() {
    return Trees.with(template().tree(), List.of("metadata", "labels", HASH_LABEL), null);
  }

  @Override
  public Spec desiredPods() {
    return spec();
  }

  @Override
  public List<Pod> pods() {
    return dependents(Pod.class);
  }
}
