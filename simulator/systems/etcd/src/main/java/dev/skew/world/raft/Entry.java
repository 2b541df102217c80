package dev.skew.world.raft;

/**
 * One entry of the log.
 *
 * @param term the term of the leader that created it
 * @param index its position, from 1
 * @param payload the command or change to apply
 */
public record Entry(long term, long index, Payload payload) {

  static final int HEADER_BYTES = 16;

  /**
   * Whether the entries are equal, including payloads. Equal terms are not enough if two clusters
   * have elected leaders in the same term.
   */
  public boolean isSameAs(Entry other) {
    return term == other.term
        && index == other.index
        && payload.fingerprint() == other.payload.fingerprint();
  }

  /** Bytes on the wire and on disk. */
  public int sizeBytes() {
    return HEADER_BYTES + payload.sizeBytes();
  }
}
