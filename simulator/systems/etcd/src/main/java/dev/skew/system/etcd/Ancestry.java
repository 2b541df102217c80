package dev.skew.system.etcd;

import dev.skew.system.etcd.server.EtcdImage;
import dev.skew.system.etcd.server.Identity;
import dev.skew.world.check.HistoryMark;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The data from which each restored or forced cluster has started. Only observers read it. */
final class Ancestry {

  /** A forced cluster keeps the ID of the cluster that it replaces, but not the lineage. */
  private record Line(int cluster, int lineage) {

    static Line of(Identity identity) {
      return new Line(identity.cluster(), identity.lineage());
    }
  }

  /**
   * An index in the log of a cluster.
   *
   * @param origin where the cluster has started; null if it started empty
   */
  private record Position(Line line, long index, @Nullable HistoryMark origin)
      implements HistoryMark {

    @Override
    public boolean includes(HistoryMark other) {
      Position earlier = (Position) other;
      return line.equals(earlier.line)
          ? earlier.index <= index
          : origin != null && origin.includes(other);
    }
  }

  /** The database in a snapshot file, and the position at which it was saved. */
  record Saved(EtcdImage image, HistoryMark position) {}

  private final Map<String, Saved> files = new TreeMap<>();
  private final Map<Line, HistoryMark> origins = new HashMap<>(); // never iterated

  HistoryMark positionOf(Identity member, long index) {
    return new Position(Line.of(member), index, origins.get(Line.of(member)));
  }

  void onSaved(String file, Saved saved) {
    files.put(file, saved);
  }

  void onRestored(String file, Identity created) {
    onCreated(created, Objects.requireNonNull(files.get(file)).position());
  }

  Collection<Saved> snapshots() {
    return files.values();
  }

  void onCreated(Identity created, HistoryMark origin) {
    origins.put(Line.of(created), origin);
  }
}
