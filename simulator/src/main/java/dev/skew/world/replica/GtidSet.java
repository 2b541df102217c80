package dev.skew.world.replica;

import static dev.skew.kernel.Checks.check;

import java.util.Arrays;
import java.util.StringJoiner;

/**
 * A set of transactions, as {@code gtid_executed}: of every server the first so many. A log is
 * applied in its order, so that no set here has a hole. Immutable.
 */
public final class GtidSet {

  public static final GtidSet EMPTY = new GtidSet(new String[0], new long[0]);

  private static final String FIRST = ":1-";

  // Two arrays, not a map: a set has as many servers as ever wrote, and each commit makes a new
  // one.

  /** Those with transactions, in order. */
  private final String[] servers;

  /** Of each the highest number. */
  private final long[] last;

  private GtidSet(String[] servers, long[] last) {
    this.servers = servers;
    this.last = last;
  }

  /**
   * Reads what {@link #toString} writes.
   *
   * @throws IllegalArgumentException for anything else
   */
  public static GtidSet parse(String text) {
    GtidSet set = EMPTY;
    if (!text.isEmpty()) {
      for (String part : text.split(",", -1)) {
        int at = part.indexOf(FIRST);
        if (at < 1) {
          throw new IllegalArgumentException("malformed GTID set specification '" + text + "'");
        }
        set = set.upTo(part.substring(0, at), Long.parseLong(part.substring(at + FIRST.length())));
      }
    }
    return set;
  }

  public boolean contains(Gtid gtid) {
    return gtid.number() <= lastOf(gtid.server());
  }

  /** The highest number of a server's transactions, 0 where there is none. */
  public long lastOf(String server) {
    for (int i = 0; i < servers.length; i++) {
      if (servers[i].equals(server)) {
        return last[i];
      }
    }
    return 0;
  }

  public boolean containsAll(GtidSet other) {
    return other.countOutside(this) == 0;
  }

  /** How many of these transactions another set lacks. */
  public long countOutside(GtidSet other) {
    long count = 0;
    for (int i = 0; i < servers.length; i++) {
      count += Math.max(0, last[i] - other.lastOf(servers[i]));
    }
    return count;
  }

  /** These transactions without those of another set, as {@code GTID_SUBTRACT} writes it. */
  String textOutside(GtidSet other) {
    StringJoiner text = new StringJoiner(",");
    for (int i = 0; i < servers.length; i++) {
      long first = other.lastOf(servers[i]) + 1;
      if (first <= last[i]) {
        text.add(servers[i] + ":" + first + (first < last[i] ? "-" + last[i] : ""));
      }
    }
    return text.toString();
  }

  /** What is in either. */
  public GtidSet union(GtidSet other) {
    GtidSet both = this;
    for (int i = 0; i < other.servers.length; i++) {
      if (other.last[i] > both.lastOf(other.servers[i])) {
        both = both.upTo(other.servers[i], other.last[i]);
      }
    }
    return both;
  }

  /** What is in both. */
  public GtidSet intersection(GtidSet other) {
    GtidSet common = EMPTY;
    for (int i = 0; i < servers.length; i++) {
      long number = Math.min(last[i], other.lastOf(servers[i]));
      if (number > 0) {
        common = common.upTo(servers[i], number);
      }
    }
    return common;
  }

  /** With one more transaction, the next of its server. */
  GtidSet with(Gtid gtid) {
    check(
        gtid.number() == lastOf(gtid.server()) + 1,
        "%s does not follow %s",
        gtid,
        this); // a hole could not be told from what is there
    return upTo(gtid.server(), gtid.number());
  }

  private GtidSet upTo(String server, long number) {
    int place = Arrays.binarySearch(servers, server);
    if (place >= 0) {
      long[] next = last.clone();
      next[place] = number;
      return new GtidSet(servers, next);
    }
    int added = -place - 1;
    String[] names = new String[servers.length + 1];
    System.arraycopy(servers, 0, names, 0, added);
    System.arraycopy(servers, added, names, added + 1, servers.length - added);
    names[added] = server;
    long[] next = new long[names.length];
    System.arraycopy(last, 0, next, 0, added);
    System.arraycopy(last, added, next, added + 1, last.length - added);
    next[added] = number;
    return new GtidSet(names, next);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof GtidSet set
        && Arrays.equals(set.servers, servers)
        && Arrays.equals(set.last, last);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(servers) + Arrays.hashCode(last);
  }

  /** As MySQL writes it: {@code mysql-0:1-100,mysql-1:1-7}. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < servers.length; i++) {
      text.append(i == 0 ? "" : ",").append(servers[i]).append(FIRST).append(last[i]);
    }
    return text.toString();
  }
}
