package dev.skew.world.check;

import dev.skew.kernel.text.Keyword;

/** Why the value of a key does not descend from an acknowledged update. */
public enum UpdateLossCause implements Keyword {
  /** Both updates had read the key before either was acknowledged. */
  CONCURRENT_UPDATE("overwritten by a concurrent update", "Use a conditional write or a lock."),
  /** A lock had passed to another client while its holder was still at its update. */
  TWO_HOLDERS(
      "overwritten while two clients believed that they held the lock",
      "Use fencing or a conditional write."),
  /** The client of the other write had given up on it before this update began its read. */
  LATE_WRITE(
      "overwritten by a write that arrived after its client had given up",
      "Use fencing or a conditional write; a lock alone does not help."),
  /** Both updates were fenced, but the key no longer had the newer token, as after a failover. */
  LOST_TOKEN(
      "overwritten because the store had lost a fencing token",
      "Use a conditional write, or replication that loses no acknowledged write."),
  /** A read missed the update, although it began after the acknowledgment. */
  STALE_READ(
      "overwritten by an update that had read a stale value",
      "Use a stronger read or a conditional write."),
  /** The store has lost the write itself, so the loss is also among the lost writes. */
  LOST_WRITE(
      "also counted as lost writes",
      "Keep the store from losing acknowledged writes; no lock or condition helps."),
  /** The key has an earlier value again, and no update has replaced that yet. */
  OLDER_VALUE("replaced by an earlier value", "Find what wrote the earlier value again.");

  private static final String KEEP_CONCURRENT_VALUES =
      "keep and merge concurrent values, as with vector-clock versioning.";

  private final String phrase;
  private final String remedy;

  UpdateLossCause(String phrase, String remedy) {
    this.phrase = phrase;
    this.remedy = remedy;
  }

  /**
   * What prevents such a loss, in sentences.
   *
   * @param hasConditionalWrites whether the store offers them; fencing needs them too
   */
  public String remedy(boolean hasConditionalWrites) {
    if (hasConditionalWrites) {
      return remedy;
    }
    return switch (this) {
      case CONCURRENT_UPDATE -> "Use a lock, or " + KEEP_CONCURRENT_VALUES;
      case TWO_HOLDERS, LATE_WRITE, LOST_TOKEN ->
          "This store cannot reject a late write. Use one that can, or " + KEEP_CONCURRENT_VALUES;
      case STALE_READ -> "Use a stronger read, or " + KEEP_CONCURRENT_VALUES;
      case LOST_WRITE, OLDER_VALUE -> remedy;
    };
  }

  public String phrase() {
    return phrase;
  }
}
