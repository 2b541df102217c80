package dev.skew.system.kubernetes.api;

import static dev.skew.kernel.Checks.check;

import dev.skew.kernel.RandomSource;
import dev.skew.kernel.SimTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The objects of a cluster. It tracks whether the controllers have anything new to look at. */
public final class ObjectStore {
  /** Stands for a time that a mirrored machine does not record. */
  public static final long UNKNOWN_NANOS = Long.MIN_VALUE;

  private static final int SUFFIX_LENGTH = 5;
  private static final int MAX_PREFIX_LENGTH = 58;

  private final long startSeconds;
  private final RandomSource random;
  private final Events events = new Events(this);
  private final Map<ObjectKey, ApiObject<?>> objects = new HashMap<>(); // never iterated
  private final Map<Class<?>, Map<ObjectKey, ApiObject<?>>> byClass =
      new HashMap<>(); // never iterated
  private final Map<String, List<Pod>> byNode = new HashMap<>(); // never iterated
  private final Set<ObjectKey> removed = new HashSet<>(); // never iterated
  private long nowNanos;
  private long version;
  private long serial;
  private long wakeNanos = Long.MAX_VALUE;

  /**
   * @param startSeconds virtual time 0, since the epoch
   * @param random generates names
   */
  public ObjectStore(long startSeconds, RandomSource random) {
    this.startSeconds = startSeconds;
    this.random = random;
  }

  /** The virtual time of the last step of the cluster. */
  public long nowNanos() {
    return nowNanos;
  }

  public void setTime(long nanos) {
    nowNanos = nanos;
    if (wakeNanos <= nanos) {
      wakeNanos = Long.MAX_VALUE;
      onChanged();
    }
  }

  /** Whether a time has come. If it has not, its arrival will count as a change. */
  public boolean hasPassed(long nanos) {
    wakeAt(nanos);
    return nanos <= nowNanos;
  }

  /** Counts the arrival of a future time as a change, so that the controllers run again then. */
  public void wakeAt(long nanos) {
    if (nanos > nowNanos) {
      wakeNanos = Math.min(wakeNanos, nanos);
    }
  }

  /** Converts virtual time to seconds since the epoch. */
  public long secondsAt(long nanos) {
    return startSeconds + Math.floorDiv(nanos, SimTime.SECOND);
  }

  public long nanosAt(long seconds) {
    return (seconds - startSeconds) * SimTime.SECOND;
  }

  /** Grows with each change of an object. */
  public long version() {
    return version;
  }

  void onChanged() {
    version++;
  }

  public Events events() {
    return events;
  }

  public int size() {
    return objects.size();
  }

  public Optional<ApiObject<?>> find(ObjectKey key) {
    return Optional.ofNullable(objects.get(key));
  }

  /** Whether an object exists, or has existed. */
  public boolean hasEverHad(ObjectKey key) {
    return objects.containsKey(key) || removed.contains(key);
  }

  public <T> Optional<T> find(Class<T> type, ObjectKey key) {
    return find(key).filter(type::isInstance).map(type::cast);
  }

  /** A snapshot of the objects of a class, sorted by kind, namespace and name. */
  @SuppressWarnings("unchecked") // they are filed under their class
  public <T extends ApiObject<?>> List<T> all(Class<T> type) {
    return (List<T>) List.copyOf(byClass.getOrDefault(type, Map.of()).values());
  }

  /** All objects, in the same order. */
  public List<ApiObject<?>> all() {
    return objects.values().stream().sorted(Comparator.comparing(ApiObject::key)).toList();
  }

  public <T extends ApiObject<?>> List<T> inNamespace(Class<T> type, String namespace) {
    return all(type).stream().filter(each -> each.namespace().equals(namespace)).toList();
  }

  /** The pods that are bound to a node, in the order of binding. */
  public List<Pod> podsOn(String node) {
    return List.copyOf(byNode.getOrDefault(node, List.of()));
  }

  /** An unused key whose name is a prefix and five random characters. */
  public ObjectKey generate(ObjectKey prefix) {
    ObjectKey key;
    do {
      StringBuilder name = new StringBuilder(prefix.name());
      name.setLength(Math.min(name.length(), MAX_PREFIX_LENGTH));
      for (int i = 0; i < SUFFIX_LENGTH; i++) {
        name.append(Template.ALPHABET.charAt(random.nextInt(Template.ALPHABET.length())));
      }
      key = prefix.sibling(prefix.kind(), name.toString());
    } while (objects.containsKey(key));
    return key;
  }

  void add(ApiObject<?> object, @Nullable ApiObject<?> owner) {
    check(objects.put(object.key(), object) == null, "%s exists", object);
    byClass.computeIfAbsent(object.getClass(), type -> new TreeMap<>()).put(object.key(), object);
    object.onAdded(this, ++serial, owner);
    onChanged();
  }

  /** Adds an object that shows something outside a cluster. It is not subject to admission. */
  public ApiObject<?> mirror(Manifest manifest, @Nullable ApiObject<?> owner, long createdNanos) {
    ApiObject<?> object = manifest.preview();
    add(object, owner);
    object.onMirrored(createdNanos);
    return object;
  }

  public void bind(Pod pod, String node) {
    pod.setNode(node);
    pod.setCondition(Pod.SCHEDULED, true, "", "");
    byNode.computeIfAbsent(node, name -> new ArrayList<>()).add(pod);
  }

  /** Removes an object at once, without regard to its dependents. */
  public void remove(ApiObject<?> object) {
    check(objects.remove(object.key(), object), "%s does not exist", object);
    Objects.requireNonNull(byClass.get(object.getClass())).remove(object.key());
    if (object instanceof Pod pod && !pod.node().isEmpty()) {
      Objects.requireNonNull(byNode.get(pod.node())).remove(pod);
    }
    removed.add(object.key());
    object.onRemoved();
    onChanged();
  }

  /** Estimated heap of the objects and events. */
  public long estimatedBytes() {
    return objects.size() * 2_000L + removed.size() * 150L + events.estimatedBytes();
  }
}
