package dev.skew.world.check;

import dev.skew.world.topology.NodeId;

/**
 * The sequence of committed entries, built from the nodes' commit indexes. Checks that no two nodes
 * commit different entries at one index and that no request is committed twice.
 */
final class CommittedLog {

  /** The minimum number of recent requests among which duplicates are detected. */
  private static final int RETAINED_REQUESTS = 1 << 19;

  private static final int FINGERPRINT = 0;
  private static final int TERM = 1;
  private static final int COMMIT_TERM = 2;

  private final ConsensusView view;
  private final Findings agreement;
  private final Findings duplicates;
  private final EntryWindow entries;
  private final RecentMap requests = new RecentMap(RETAINED_REQUESTS);
  private long last;

  CommittedLog(ConsensusView view, int window, Findings agreement, Findings duplicates) {
    this.view = view;
    this.entries = new EntryWindow(window, 3);
    this.agreement = agreement;
    this.duplicates = duplicates;
  }

  /**
   * Checks the entries that a node committed as its commit index advanced from {@code from} to
   * {@code to}.
   */
  void advance(long atNanos, NodeId node, long from, long to) {
    long first = view.firstIndex(node);
    long end = Math.min(to, view.lastIndex(node));
    if (from + 1 < first) {
      checkSnapshot(atNanos, node, first - 1);
    }
    for (long index = Math.max(from + 1, first); index <= end; index++) {
      long fingerprint = view.fingerprintAt(node, index);
      long known = entries.get(index, FINGERPRINT);
      agreement.checked();
      if (known == EntryWindow.MISSING) {
        append(atNanos, node, index, fingerprint);
      } else if (known != fingerprint) {
        reportDisagreement(atNanos, node, index, view.termAt(node, index));
      }
    }
  }

  /**
   * The index of the last entry committed in an earlier term if the leader lacks it, otherwise 0.
   */
  long missingAt(NodeId leader, long term) {
    long index = last;
    while (index > 0 && entries.get(index, COMMIT_TERM) >= term) {
      index--;
    }
    if (index == 0 || entries.get(index, TERM) == EntryWindow.MISSING) {
      return 0;
    }
    if (index < view.firstIndex(leader) - 1) {
      return 0;
    }
    boolean held =
        index <= view.lastIndex(leader) && view.termAt(leader, index) == entries.get(index, TERM);
    return held ? 0 : index;
  }

  void discardBelow(long index) {
    entries.discardBelow(Math.min(index, last));
  }

  private void append(long atNanos, NodeId node, long index, long fingerprint) {
    if (index < entries.first()) {
      return;
    }
    entries.put(index, FINGERPRINT, fingerprint);
    entries.put(index, TERM, view.termAt(node, index));
    entries.put(index, COMMIT_TERM, view.term(node));
    last = Math.max(last, index);
    long request = view.requestAt(node, index);
    if (request == 0) {
      return;
    }
    duplicates.checked();
    long before = requests.get(request);
    if (before != RecentMap.MISSING && before != index) {
      duplicates.violation(
          atNanos,
          "a request was committed twice, as entries " + before + " and " + index,
          "entry " + index + " of term " + view.termAt(node, index) + " on " + node);
    }
    requests.put(request, index);
  }

  private void checkSnapshot(long atNanos, NodeId node, long index) {
    long known = entries.get(index, TERM);
    if (known != EntryWindow.MISSING && known != view.termAt(node, index)) {
      reportDisagreement(atNanos, node, index, view.termAt(node, index));
    }
  }

  private void reportDisagreement(long atNanos, NodeId node, long index, long term) {
    agreement.violation(
        atNanos,
        "two entries were committed at index " + index,
        node
            + " has an entry from term "
            + term
            + "; the first committed entry was from term "
            + entries.get(index, TERM));
  }

  /** Estimated heap of entries and request ids. */
  long estimatedBytes() {
    return entries.estimatedBytes() + requests.estimatedBytes();
  }
}
