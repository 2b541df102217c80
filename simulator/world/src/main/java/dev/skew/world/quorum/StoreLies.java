package dev.skew.world.quorum;

/**
 * How a Byzantine node falsifies its responses to peers.
 *
 * @param probability the probability that an eligible response is false
 * @param values whether it forges values
 * @param stale whether it returns an older value under the newest version
 * @param digests whether it falsifies the leaf hashes of its Merkle trees
 */
public record StoreLies(double probability, boolean values, boolean stale, boolean digests) {

  static final StoreLies NONE = new StoreLies(0, false, false, false);

  public StoreLies {
    if (!(probability >= 0 && probability <= 1)) {
      throw new IllegalArgumentException("probability must be between 0 and 1, got " + probability);
    }
  }
}
