package dev.skew.system.kubernetes.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An object of the API server. Its specification is read from its manifest, and its status is
 * written by a controller or a kubelet.
 */
public abstract class ApiObject<S> {
  private final Function<Fields, S> reader;
  private final Map<String, Condition> conditions = new LinkedHashMap<>(2);
  private final List<ApiObject<?>> dependents = new ArrayList<>(0);
  private Manifest manifest;
  private S spec;
  private Map<String, String> labels;
  private @Nullable ObjectStore store;
  private @Nullable ApiObject<?> owner;
  private long serial;
  private long generation = 1;
  private long createdNanos;
  private boolean isMirror;
  private OptionalLong deletionNanos = OptionalLong.empty();

  ApiObject(Manifest manifest, Function<Fields, S> reader) {
    this.reader = reader;
    this.manifest = manifest;
    this.spec = reader.apply(manifest.fields());
    this.labels = manifest.fields().at("metadata", "labels").texts();
    manifest.fields().at("metadata", "annotations").texts();
  }

  public final ObjectKey key() {
    return manifest.key();
  }

  public final String name() {
    return key().name();
  }

  public final String namespace() {
    return key().namespace();
  }

  public final Manifest manifest() {
    return manifest;
  }

  public final S spec() {
    return spec;
  }

  public final Map<String, String> labels() {
    return labels;
  }

  public final Map<String, String> annotations() {
    return manifest.fields().at("metadata", "annotations").texts();
  }

  /** Its position in the order of creation, which no other object of the run has. */
  public final long serial() {
    return serial;
  }

  /** A mirror has the same one in each snapshot, whatever other objects exist. */
  public final String uid() {
    long identity = isMirror ? createdNanos : serial;
    return UUID.nameUUIDFromBytes((key() + "#" + identity).getBytes(UTF_8)).toString();
  }

  /** Whether it shows a machine or its server; see {@link ObjectStore#mirror}. */
  public final boolean isMirror() {
    return isMirror;
  }

  /** Grows with each change of its specification. */
  public final long generation() {
    return generation;
  }

  /** Returns a negative number for the objects that are older than the run. */
  public final long createdNanos() {
    return createdNanos;
  }

  /** Present once it is being deleted: the end of its grace period. */
  public final OptionalLong deletionNanos() {
    return deletionNanos;
  }

  public final boolean isTerminating() {
    return deletionNanos.isPresent();
  }

  /** Whether the store holds it. */
  public final boolean exists() {
    return store != null;
  }

  /** The object whose controller created it. */
  public final Optional<ApiObject<?>> owner() {
    return Optional.ofNullable(owner);
  }

  /** The end of its chain of owners, such as the deployment of a pod; itself if it has none. */
  public final ApiObject<?> workload() {
    return owner == null ? this : owner.workload();
  }

  /** The existing objects of a class that it owns, oldest first. */
  public final <T> List<T> dependents(Class<T> type) {
    return dependents.stream().filter(type::isInstance).map(type::cast).toList();
  }

  public final Collection<Condition> conditions() {
    return Collections.unmodifiableCollection(conditions.values());
  }

  public final Optional<Condition> condition(String type) {
    return Optional.ofNullable(conditions.get(type));
  }

  /** Whether a condition is true. */
  public final boolean is(String type) {
    Condition condition = conditions.get(type);
    return condition != null && condition.status() == Condition.Status.TRUE;
  }

  public final void setCondition(String type, boolean holds, String reason, String message) {
    setCondition(type, Condition.Status.of(holds), reason, message);
  }

  /** Sets a condition, unless it is so already. */
  public final void setCondition(
      String type, Condition.Status status, String reason, String message) {
    Condition old = conditions.get(type);
    if (old == null
        || old.status() != status
        || !old.reason().equals(reason)
        || !old.message().equals(message)) {
      renewCondition(type, status, reason, message);
    }
  }

  /** Sets a condition and the time of its update. */
  public final void renewCondition(
      String type, Condition.Status status, String reason, String message) {
    long nowNanos = Objects.requireNonNull(store, "the object does not exist").nowNanos();
    Condition old = conditions.get(type);
    long transitionNanos = old != null && old.status() == status ? old.transitionNanos() : nowNanos;
    Condition next = new Condition(type, status, reason, message, nowNanos, transitionNanos);
    if (key().kind() == ObjectKind.DEPLOYMENT) {
      conditions.remove(type); // it lists its conditions in the order of their updates
    }
    conditions.put(type, changed(old, next));
  }

  public final void removeCondition(String type) {
    if (conditions.remove(type) != null) {
      onChanged();
    }
  }

  /** Returns a new value, and wakes the controllers if it differs from the old one. */
  final <T> T changed(@Nullable T old, T next) {
    if (!next.equals(old)) {
      onChanged();
    }
    return next;
  }

  private void onChanged() {
    if (store != null) {
      store.onChanged();
    }
  }

  final void update(Manifest next) {
    S read = reader.apply(next.fields());
    generation += Objects.equals(next.get("spec"), manifest.get("spec")) ? 0 : 1;
    manifest = changed(manifest, next);
    spec = read;
    labels = next.fields().at("metadata", "labels").texts();
  }

  final void onAdded(ObjectStore holder, long number, @Nullable ApiObject<?> creator) {
    store = holder;
    serial = number;
    createdNanos = holder.nowNanos();
    owner = creator;
    if (creator != null) {
      creator.dependents.add(this);
    }
  }

  final void onMirrored(long sinceNanos) {
    isMirror = true;
    createdNanos = sinceNanos;
  }

  public final void markDeleted(long atNanos) {
    deletionNanos =
        changed(deletionNanos, OptionalLong.of(Math.min(atNanos, deletionNanos.orElse(atNanos))));
  }

  /** Separates it from its owner. */
  final void release() {
    Objects.requireNonNull(owner).dependents.remove(this);
    owner = null;
  }

  final void onRemoved() {
    store = null;
    if (owner != null) {
      owner.dependents.remove(this);
    }
  }

  @Override
  public final String toString() {
    return key().toString();
  }
}
