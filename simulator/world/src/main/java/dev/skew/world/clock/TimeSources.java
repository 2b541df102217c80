package dev.skew.world.clock;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/** The NTP servers that a cluster uses. They are outside the sandbox, and shared by name. */
public final class TimeSources {

  /** Operators cannot introduce another name once there are this many. */
  public static final int MAX_NAMES = 256;

  private static final int DEFAULT_STRATUM = 2;
  private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
  private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");

  /**
   * A server as a node's configuration describes it.
   *
   * @param errorNanos how far it is ahead of true time, before faults
   */
  public record Source(NtpServer server, long errorNanos) {}

  /** The state of a server under faults. */
  public record Condition(boolean isReachable, long errorNanos) {

    public static final Condition HEALTHY = new Condition(/* isReachable= */ true, 0);
  }

  private final Map<String, Source> sources = new LinkedHashMap<>();
  private final Map<String, Condition> conditions = new LinkedHashMap<>();

  /** Declares a server. Nodes that add it later get the first declaration of its name. */
  public Source declare(String name, int stratum, long errorNanos) {
    Source source = new Source(new NtpServer(name, ".GPS.", stratum, addressOf(name)), errorNanos);
    sources.putIfAbsent(name, source);
    return source;
  }

  /** The server of a name or address. Any undeclared name is a correct public server. */
  public Source resolve(String name) {
    Source known = sources.get(name);
    if (known != null) {
      return known;
    }
    return sources.values().stream()
        .filter(source -> source.server().addressText().equals(name))
        .findFirst()
        .orElseGet(
            () -> new Source(new NtpServer(name, ".GPS.", DEFAULT_STRATUM, addressOf(name)), 0));
  }

  public List<String> names() {
    return List.copyOf(sources.keySet());
  }

  public void setCondition(String name, Condition condition) {
    conditions.put(name, condition);
  }

  /** Keeps the address of a resolved server, so that faults can name it. */
  void remember(Source source) {
    sources.putIfAbsent(source.server().name(), source);
  }

  /** How far a server is ahead of true time now; empty if it does not answer. */
  OptionalLong errorNanos(Source source) {
    Condition condition = conditions.getOrDefault(source.server().name(), Condition.HEALTHY);
    return condition.isReachable()
        ? OptionalLong.of(source.errorNanos() + condition.errorNanos())
        : OptionalLong.empty();
  }

  private int addressOf(String name) {
    if (IPV4.matcher(name).matches()) {
      return Pattern.compile("\\.")
          .splitAsStream(name)
          .mapToInt(Integer::parseInt)
          .reduce(0, (address, octet) -> address << 8 | octet);
    }
    Source known = sources.get(name);
    return known == null ? NtpServer.FIRST_ADDRESS + sources.size() : known.server().address();
  }
}
