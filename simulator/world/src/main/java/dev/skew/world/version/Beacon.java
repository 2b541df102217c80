package dev.skew.world.version;

/**
 * A version announcement that a node periodically sends to a random peer; its size is independent
 * of the cluster size.
 *
 * @param running the version of the sender's process
 * @param newest the newest revision that the sender knows of
 * @param stateHash the hash of the rows that both sender and receiver replicate
 */
public record Beacon(Version running, Revision newest, long stateHash) {

  public static final int BYTES = 24;
}
