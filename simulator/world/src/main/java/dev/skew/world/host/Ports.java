package dev.skew.world.host;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The TCP ports that a firewall rule names, such as {@code 2379,7000:7001}.
 *
 * @param ranges empty if it names none, and so matches any packet
 */
public record Ports(List<Range> ranges) {

  public static final Ports ANY = new Ports(List.of());

  private static final int LAST = 65_535;

  /** The limit of iptables' multiport match. */
  private static final int MAX_RANGES = 15;

  /** Linux's default {@code ip_local_port_range}. */
  private static final Range EPHEMERAL = new Range(32_768, 60_999);

  private static final Pattern RANGE = Pattern.compile("(\\d{1,5})|(\\d{0,5}):(\\d{0,5})");

  /** It includes both ends. */
  public record Range(int first, int last) {

    private boolean covers(Range other) {
      return first <= other.first && other.last <= last;
    }

    @Override
    public String toString() {
      return first == last ? Integer.toString(first) : first + ":" + last;
    }
  }

  public Ports {
    ranges = List.copyOf(ranges);
  }

  /**
   * Reads the value of {@code --dport} or {@code --dports}.
   *
   * @throws IllegalArgumentException if the text is invalid, or its effect cannot be simulated
   */
  public static Ports parse(String text) {
    List<Range> ranges = Stream.of(text.split(",", -1)).map(Ports::range).toList();
    if (ranges.size() > MAX_RANGES) {
      throw new IllegalArgumentException("too many ports specified; the limit is " + MAX_RANGES);
    }
    return new Ports(ranges);
  }

  private static Range range(String text) {
    Matcher parts = RANGE.matcher(text);
    if (!parts.matches()) {
      throw invalid(text);
    }
    Range range =
        parts.group(1) != null
            ? new Range(number(text, 0), number(text, 0))
            : new Range(number(parts.group(2), 0), number(parts.group(3), LAST));
    if (range.first > range.last || range.last > LAST) {
      throw invalid(text);
    }
    boolean overlaps = range.first <= EPHEMERAL.last && range.last >= EPHEMERAL.first;
    if (overlaps && range.first < range.last && !range.covers(EPHEMERAL)) {
      throw new IllegalArgumentException(
          "the range %s is not supported, because outgoing connections have no exact port; cover all of %s or none"
              .formatted(text, EPHEMERAL));
    }
    return range;
  }

  private static int number(String digits, int fallback) {
    return digits.isEmpty() ? fallback : Integer.parseInt(digits);
  }

  private static IllegalArgumentException invalid(String text) {
    return new IllegalArgumentException(
        "invalid port `%s'; give a number up to %d, or FIRST:LAST".formatted(text, LAST));
  }

  public boolean isAny() {
    return ranges.isEmpty();
  }

  /** Whether it lists a port of a {@link Packet}. */
  public boolean names(int port) {
    Range wanted = port == Packet.EPHEMERAL ? EPHEMERAL : new Range(port, port);
    return ranges.stream().anyMatch(range -> range.covers(wanted));
  }

  /** Whether a rule with these ports accepts a port of a {@link Packet}. */
  public boolean matches(int port) {
    return isAny() || names(port);
  }

  @Override
  public String toString() {
    return ranges.stream().map(Range::toString).collect(Collectors.joining(","));
  }
}
