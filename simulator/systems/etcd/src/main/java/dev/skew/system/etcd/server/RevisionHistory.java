package dev.skew.system.etcd.server;

import static dev.skew.kernel.Checks.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The superseded versions of keys, which stay in the database until they are compacted.
 *
 * <p>Memory is bounded: only the latest changes keep their values. For older ones there are
 * checkpoints of the running total, which thin out as the history grows. A compaction between two
 * checkpoints interpolates.
 */
final class RevisionHistory {

  static final int CHANGES = 1_024;

  private static final int CHECKPOINTS = 512;

  /** The running totals of superseded data at a revision. */
  private record Total(long revision, long bytes, long versions) {}

  private final ArrayDeque<Change> changes = new ArrayDeque<>();
  private final List<Total> checkpoints = new ArrayList<>();
  private Total compacted = new Total(0, 0, 0);
  private long bytes;
  private long versions;
  private long stride = 1;
  private long oldestReadable = 1;

  RevisionHistory copy() {
    RevisionHistory copy = new RevisionHistory();
    copy.changes.addAll(changes);
    copy.checkpoints.addAll(checkpoints);
    copy.compacted = compacted;
    copy.bytes = bytes;
    copy.versions = versions;
    copy.stride = stride;
    copy.oldestReadable = oldestReadable;
    return copy;
  }

  /** Records a change, and the versions that it supersedes. */
  void add(Change change, long supersededBytes, int supersededVersions) {
    long last = changes.isEmpty() ? 0 : changes.getLast().revision();
    check(
        change.revision() >= last && change.revision() > compacted.revision(),
        "revision %d follows revision %d and the compaction at %d",
        change.revision(),
        last,
        compacted.revision());
    if (changes.size() == CHANGES) {
      oldestReadable = changes.removeFirst().revision();
    }
    changes.addLast(change);
    bytes += supersededBytes;
    versions += supersededVersions;
  }

  /** All changes of a revision have been added. */
  void onRevision(long revision) {
    if (revision % stride != 0) {
      return;
    }
    checkpoints.add(new Total(revision, bytes, versions));
    if (checkpoints.size() == CHECKPOINTS) {
      stride *= 2;
      checkpoints.removeIf(each -> each.revision() % stride != 0);
    }
  }

  /** Frees the versions that were superseded at or before a revision. */
  void compact(long revision, long currentRevision) {
    check(
        compacted.revision() <= revision && revision <= currentRevision,
        "compaction at %d is outside [%d, %d]",
        revision,
        compacted.revision(),
        currentRevision);
    Total low = compacted;
    Total high = new Total(currentRevision, bytes, versions);
    for (Total each : checkpoints) {
      if (each.revision() >= revision) {
        high = each;
        break;
      }
      low = each;
    }
    double fraction = (double) (revision - low.revision()) / (high.revision() - low.revision());
    compacted =
        new Total(
            revision,
            low.bytes() + Math.round(fraction * (high.bytes() - low.bytes())),
            low.versions() + Math.round(fraction * (high.versions() - low.versions())));
    check(
        bytes() >= 0 && versions() >= 0,
        "compaction left %d bytes in %d versions",
        bytes(),
        versions());
    checkpoints.removeIf(each -> each.revision() <= revision);
    changes.removeIf(each -> each.revision() < revision);
    while (stride > 1 && (currentRevision - revision) / stride < CHECKPOINTS / 8) {
      stride /= 2;
    }
  }

  /** The revision of the last compaction, 0 if there was none. */
  long compactedRevision() {
    return compacted.revision();
  }

  /** The oldest revision that undoing {@link #changes} can reach. */
  long oldestReadable() {
    return oldestReadable;
  }

  /** The latest changes, oldest first. */
  List<Change> changes() {
    return List.copyOf(changes);
  }

  long bytes() {
    return bytes - compacted.bytes();
  }

  long versions() {
    return versions - compacted.versions();
  }

  long estimatedBytes() {
    return changes.size() * 100L + checkpoints.size() * 48L;
  }
}
