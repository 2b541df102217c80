package dev.skew.system.etcd.server;

/**
 * The keys that a request covers.
 *
 * @param end the first key after the range; empty for only {@code from}, {@link #OPEN} for no limit
 */
public record KeyRange(String from, String end) {

  public static final String OPEN = "\0";

  public static KeyRange of(String key) {
    return new KeyRange(key, "");
  }

  public static KeyRange withPrefix(String prefix) {
    if (prefix.isEmpty()) {
      return new KeyRange("", OPEN);
    }
    int last = prefix.length() - 1;
    return new KeyRange(prefix, prefix.substring(0, last) + (char) (prefix.charAt(last) + 1));
  }

  public boolean contains(String key) {
    return end.isEmpty() ? key.equals(from) : key.compareTo(from) >= 0 && endsAfter(key);
  }

  /** Whether it overlaps the range from {@code low}, inclusive, to {@code high}, exclusive. */
  public boolean overlaps(String low, String high) {
    return from.compareTo(high) < 0 && (end.isEmpty() ? from.compareTo(low) >= 0 : endsAfter(low));
  }

  private boolean endsAfter(String key) {
    return end.equals(OPEN) || key.compareTo(end) < 0;
  }
}
