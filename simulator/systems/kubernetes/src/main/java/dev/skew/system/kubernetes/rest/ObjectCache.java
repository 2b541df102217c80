package dev.skew.system.kubernetes.rest;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.RemoteApi.Clock;
import dev.skew.system.kubernetes.api.StatusReason;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.kubectl.Kind;
import dev.skew.system.kubernetes.kubectl.ObjectView;
import dev.skew.system.kubernetes.kubectl.Resource;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Gives objects their resource versions, and keeps the recent changes for watches. It compares
 * snapshots when a client asks, so the run neither knows about watchers nor waits for them.
 *
 * <p>Each change has a version of its own. The retained changes are in order, and end at the
 * current version.
 */
final class ObjectCache {

  static final int MAX_CHANGES = 1_000;

  /** All watches of a kind share a snapshot for at least this long. */
  private static final long SNAPSHOT_NANOS = 200 * SimTime.MILLISECOND;

  private static final long MAX_SNAPSHOT_NANOS = 5 * SimTime.SECOND;

  /** A snapshot lasts this many times as long as it took, so that watches cannot starve the run. */
  private static final int REST_FACTOR = 20;

  /**
   * @param before null if the object is new
   * @param after the object, or its last state if it was deleted
   */
  record Revision(long version, @Nullable Resource before, Resource after, boolean isDeleted) {}

  /**
   * @param knownSince all later changes of the kind are retained
   * @param objects the objects, by UID
   * @param states the same objects with the dates of the run. Those of a client move with each
   *     fast-forward, which is no change of an object.
   */
  private record Snapshot(
      long takenNanos,
      long lifeNanos,
      long knownSince,
      Map<String, Resource> objects,
      Map<String, Resource> states) {

    /** The wall clock can be set back, so a snapshot from the future also expires. */
    boolean hasExpired(long nowNanos) {
      return Math.abs(nowNanos - takenNanos) >= lifeNanos;
    }

    /** Whether a client would see no difference, so that the states need not be read again. */
    boolean shows(Map<String, Resource> current) {
      return objects.size() == current.size()
          && current.entrySet().stream().allMatch(each -> shows(each.getKey(), each.getValue()));
    }

    private boolean shows(String uid, Resource object) {
      Resource known = objects.get(uid);
      return known != null && isSame(known, stamped(object, versionOf(known)));
    }

    Snapshot withKnownSince(long version) {
      return new Snapshot(takenNanos, lifeNanos, version, objects, states);
    }
  }

  private final Hosts hosts;
  private final Clock clock;
  private final Map<Kind, Snapshot> snapshots = new EnumMap<>(Kind.class);
  private final Deque<Revision> changes = new ArrayDeque<>();
  private long version;

  ObjectCache(Hosts hosts, Clock clock) {
    this.hosts = hosts;
    this.clock = clock;
    // A version from before the run was last loaded is lower, and so has expired.
    this.version = clock.nowNanos() / 1_000;
  }

  ObjectView view() {
    return ObjectView.of(hosts, clock);
  }

  Clock clock() {
    return clock;
  }

  long version() {
    return version;
  }

  static String versionOf(Resource object) {
    return String.valueOf(Trees.get(object.body(), "metadata", "resourceVersion"));
  }

  Resource get(Target target) {
    return find(target).orElseThrow(() -> StatusException.notFound(target.kind(), target.name()));
  }

  Optional<Resource> find(Target target) {
    return list(target.kind()).stream().filter(target::contains).findFirst();
  }

  /** The current objects. Takes a new snapshot, and records how it differs from the last one. */
  List<Resource> list(Kind kind) {
    long startNanos = clock.nowNanos();
    Map<String, Resource> current = readByUid(view(), kind);
    Snapshot old = snapshots.get(kind);
    Map<String, Resource> states =
        old != null && old.shows(current) ? old.states() : readByUid(ObjectView.of(hosts), kind);
    if (old == null) {
      current.replaceAll((uid, object) -> stamped(object, Long.toString(version)));
    } else {
      // An object that was replaced under the same name is deleted before its successor is added.
      recordDeletions(old, current.keySet());
      current.replaceAll(
          (uid, object) ->
              recordIfChanged(
                  old.objects().get(uid), object, isSame(old.states().get(uid), states.get(uid))));
    }
    long knownSince = old == null ? version : old.knownSince();
    long restNanos = REST_FACTOR * (clock.nowNanos() - startNanos);
    long lifeNanos = Math.min(Math.max(restNanos, SNAPSHOT_NANOS), MAX_SNAPSHOT_NANOS);
    snapshots.put(kind, new Snapshot(startNanos, lifeNanos, knownSince, current, states));
    dropOldChanges();
    return List.copyOf(current.values());
  }

  private static Map<String, Resource> readByUid(ObjectView view, Kind kind) {
    Map<String, Resource> objects = new LinkedHashMap<>();
    for (Resource each : view.list(kind)) {
      Resource served = ServedObjects.of(view, each);
      objects.put(served.text("metadata.uid"), served);
    }
    return objects;
  }

  private void recordDeletions(Snapshot old, Set<String> currentUids) {
    for (Map.Entry<String, Resource> entry : old.objects().entrySet()) {
      if (!currentUids.contains(entry.getKey())) {
        recordChange(entry.getValue(), entry.getValue(), /* isDeleted= */ true);
      }
    }
  }

  /** Returns the object with its resource version, which is new only if the object has changed. */
  private Resource recordIfChanged(@Nullable Resource before, Resource object, boolean isSame) {
    return before != null && isSame
        ? stamped(object, versionOf(before))
        : recordChange(before, object, /* isDeleted= */ false);
  }

  private static boolean isSame(@Nullable Resource before, @Nullable Resource after) {
    return before != null && after != null && before.body().equals(after.body());
  }

  private Resource recordChange(@Nullable Resource before, Resource object, boolean isDeleted) {
    version++;
    Resource after = stamped(object, Long.toString(version));
    changes.add(new Revision(version, before, after, isDeleted));
    return after;
  }

  /** A watch of the same kind can no longer start before a change that is dropped. */
  private void dropOldChanges() {
    while (changes.size() > MAX_CHANGES) {
      Revision dropped = changes.remove();
      snapshots.computeIfPresent(
          dropped.after().kind(), (kind, snapshot) -> snapshot.withKnownSince(dropped.version()));
    }
  }

  private static Resource stamped(Resource object, String version) {
    Map<String, Object> body =
        Trees.with(object.body(), List.of("metadata", "resourceVersion"), version);
    return new Resource(object.kind(), object.name(), body, object.cells());
  }

  /** The objects as they were at a version, found by undoing the later changes. */
  List<Resource> listAt(Kind kind, long wanted) {
    List<Revision> later = after(kind, wanted);
    Map<String, Resource> objects =
        new LinkedHashMap<>(Objects.requireNonNull(snapshots.get(kind)).objects());
    for (int i = later.size() - 1; i >= 0; i--) {
      Revision change = later.get(i);
      objects.compute(change.after().text("metadata.uid"), (uid, object) -> change.before());
    }
    return objects.values().stream()
        .sorted(Comparator.comparing(Resource::namespace).thenComparing(Resource::name))
        .toList();
  }

  void requireReached(long wanted) {
    if (wanted > version) {
      throw StatusException.futureVersion(wanted, version);
    }
  }

  /** The changes of a kind after a version, up to {@link #version}. */
  List<Revision> after(Kind kind, long since) {
    Snapshot last = snapshots.get(kind);
    if (last == null || last.hasExpired(clock.nowNanos())) {
      list(kind);
    }
    long oldest = Objects.requireNonNull(snapshots.get(kind)).knownSince();
    requireReached(since);
    if (since < oldest) {
      throw StatusException.of(
          StatusReason.Expired, "too old resource version: %d (%d)".formatted(since, oldest));
    }
    return changes.stream()
        .filter(each -> each.version() > since && each.after().kind() == kind)
        .toList();
  }
}
