package dev.skew.rehearse.scenario;

import dev.skew.world.clock.ChronySettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The settings of the nodes' clocks.
 *
 * @param standard the default for nodes without an override
 * @param byNode complete settings by node name, with omitted values taken from {@code standard}
 */
public record ClockSettings(Clock standard, Map<String, Clock> byNode) {

  public static final ClockSettings DEFAULT = new ClockSettings(Clock.DEFAULT, Map.of());

  /** The defaults of model 1, which is frozen. */
  static final ClockSettings MODEL_1 =
      new ClockSettings(new Clock(Duration.ZERO, 0, Walk.NONE, Ntp.MODEL_1), Map.of());

  public ClockSettings {
    byNode = OrderedMaps.copy(byNode);
  }

  public Clock of(String node) {
    return byNode.getOrDefault(node, standard);
  }

  /** The names of all NTP servers, without duplicates. */
  public List<String> serverNames() {
    return Stream.concat(Stream.of(standard), byNode.values().stream())
        .flatMap(clock -> clock.ntp().servers().stream())
        .map(Server::name)
        .distinct()
        .toList();
  }

  /**
   * One clock.
   *
   * @param offset the initial offset from true time; positive is ahead
   * @param driftPpm microseconds gained per second
   */
  public record Clock(Duration offset, double driftPpm, Walk walk, Ntp ntp) {

    public static final Clock DEFAULT = new Clock(Duration.ZERO, 0, Walk.NONE, Ntp.DEFAULT);
  }

  /**
   * A random walk of the drift rate.
   *
   * @param interval the time between steps; zero for no walk
   * @param stepPpm the standard deviation of a step
   * @param boundPpm the maximum absolute value of the walk
   */
  public record Walk(Duration interval, double stepPpm, double boundPpm) {

    public static final Walk NONE = new Walk(Duration.ZERO, 0, 0);
  }

  /**
   * The NTP daemon of a node.
   *
   * @param minPoll the shortest poll interval, a power of two in seconds
   * @param maxPoll the longest poll interval, a power of two in seconds
   * @param chrony applies if the daemon is chrony
   * @param stoppable whether stopping ntpd ends its process, or only blocks its packets to servers
   * @param strictSelection whether ntpd selects by distance and a one-time step needs a majority
   */
  public record Ntp(
      boolean enabled,
      Duration minPoll,
      Duration maxPoll,
      List<Server> servers,
      Daemon daemon,
      ChronySettings chrony,
      boolean stoppable,
      boolean strictSelection) {

    public static final Ntp DEFAULT =
        new Ntp(
            /* enabled= */ true,
            Duration.ofSeconds(64),
            Duration.ofSeconds(1024),
            List.of(new Server("pool.ntp.org", 2, Duration.ZERO)));

    private static final Ntp MODEL_1 =
        new Ntp(
            /* enabled= */ true,
            Duration.ofSeconds(64),
            Duration.ofSeconds(1024),
            List.of(new Server("pool.ntp.org", 2, Duration.ZERO)),
            Daemon.NTPD,
            ChronySettings.DEFAULT,
            /* stoppable= */ false,
            /* strictSelection= */ false);

    public Ntp {
      servers = List.copyOf(servers);
    }

    /** Settings for ntpd. */
    public Ntp(boolean enabled, Duration minPoll, Duration maxPoll, List<Server> servers) {
      this(enabled, minPoll, maxPoll, servers, Daemon.NTPD, ChronySettings.DEFAULT, true, true);
    }

    /** The shortest poll interval in log2 seconds, as in ntpd. */
    public int minPollExponent() {
      return Long.numberOfTrailingZeros(minPoll.toSeconds());
    }

    /** The longest poll interval in log2 seconds, as in ntpd. */
    public int maxPollExponent() {
      return Long.numberOfTrailingZeros(maxPoll.toSeconds());
    }
  }

  /** The program that disciplines a clock. */
  public enum Daemon implements Labelled.ByName {
    NTPD,
    CHRONY
  }

  /**
   * An NTP server, shared by all nodes that list its name.
   *
   * @param error its offset from true time; positive is ahead
   */
  public record Server(String name, int stratum, Duration error) {}
}
