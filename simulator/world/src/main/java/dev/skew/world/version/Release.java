package dev.skew.world.version;

/**
 * The properties of a version that affect its compatibility with others.
 *
 * @param encoding the encoding in which it sends rows; it reads this and all earlier ones (like
 *     Cassandra's messaging and sstable versions)
 */
public record Release(Version version, RowHash rowHash, int encoding) {

  public static final int MAX_ENCODING = 1_000;

  public Release {
    if (encoding < 1 || encoding > MAX_ENCODING) {
      throw new IllegalArgumentException(
          "encoding must be from 1 to " + MAX_ENCODING + ", got " + encoding);
    }
  }

  /** A release with the default hash and encoding. */
  public static Release plain(Version version) {
    return new Release(version, RowHash.MURMUR3, 1);
  }

  public boolean reads(int otherEncoding) {
    return otherEncoding <= encoding;
  }
}
