package dev.skew.rehearse.incident.metrics;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.meter.Units;
import dev.skew.world.fault.NetworkFault.Delay;
import dev.skew.world.fault.NetworkFault.Partition;
import dev.skew.world.fault.NodeFault.Crash;
import dev.skew.world.fault.NodeFault.Disk;
import dev.skew.world.fault.NodeFault.DiskTrouble;
import dev.skew.world.fault.NodeFault.Pause;
import dev.skew.world.fault.TimeFault.Jump;
import dev.skew.world.fault.grammar.ChaosLine;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A fault or operator action that the metrics show.
 *
 * @param nodes names of simulated nodes or services
 * @param end null if it lasts to the end of the data, or has no duration
 * @param size the added latency, the delay or the clock step in seconds, or a factor or a share; 0
 *     for other kinds
 * @param isSizeEstimated whether fitting may change the size
 * @param alternatives other kinds that the data does not rule out
 * @param evidence a sentence that describes the supporting metrics
 * @param flags further flags of the command
 * @param startRange the possible start times
 * @param endRange the possible end times
 */
public record Finding(
    Kind kind,
    List<String> nodes,
    Instant start,
    @Nullable Instant end,
    double size,
    boolean isSizeEstimated,
    List<Kind> alternatives,
    String evidence,
    String flags,
    Range startRange,
    @Nullable Range endRange) {

  /**
   * A kind of finding. A system can define its own.
   *
   * @param template the command, with NODES and one of SIZE, FACTOR and SHARE as placeholders;
   *     empty for a kind that is only ever an alternative
   * @param topics the topics of the timeline phrases that can describe it, separated by spaces
   * @param isAction whether an operator or automation does this in response to a fault
   */
  public record Kind(String label, String template, String topics, boolean isAction) {
    public static final String SIZE = "SIZE";
    public static final String FACTOR = "FACTOR";
    public static final String SHARE = "SHARE";
    public static final String NODES = "NODES";

    public static final Kind CRASH =
        fault("crash", chaos(Crash.class), "crash restart reboot stop memory data-loss");
    public static final Kind PAUSE = fault("pause", chaos(Pause.class), "pause");
    public static final Kind PARTITION =
        fault("partition", chaos(Partition.class), "partition certificate");
    public static final Kind CLOCK_STEP =
        fault(
            "clock step",
            chaos(Jump.class).with("by", SIZE),
            "clock drift time-source sync-clock leap");
    public static final Kind SLOW_DISK =
        fault(
            "slow disk",
            chaos(Disk.class).with("fault", DiskTrouble.SLOW).with("latency", SIZE),
            "disk io");
    public static final Kind DISK_STALL =
        fault("disk stall", chaos(Disk.class).with("fault", DiskTrouble.STALL), "disk io");
    public static final Kind LINK_DELAY =
        fault("link delay", chaos(Delay.class).with("latency", SIZE), "delay bandwidth loss");
    public static final Kind OVERLOAD = fault("overload", "", "none");
    public static final Kind PACKET_LOSS = fault("packet loss", "", "none");
    public static final Kind SCRAPE_FAILURE = fault("scrape failure", "", "none");

    public static Kind fault(String label, String template, String topics) {
      return new Kind(label, template, topics, /* isAction= */ false);
    }

    public static Kind fault(String label, ChaosLine command, String topics) {
      return fault(label, command.on(NODES).toString(), topics);
    }

    public static Kind action(String label, ChaosLine command, String topics) {
      return new Kind(label, command.on(NODES).toString(), topics, /* isAction= */ true);
    }
  }

  /** A closed range of time. */
  public record Range(Instant earliest, Instant latest) {
    static Range of(long earliestMillis, long latestMillis) {
      return new Range(Instant.ofEpochMilli(earliestMillis), Instant.ofEpochMilli(latestMillis));
    }

    /** The time at a fraction of the range, to a tenth of a second. */
    public Instant at(double fraction) {
      return shift(earliest, fraction);
    }

    /** Moves a time by a fraction of the range, but not out of it. */
    public Instant shift(Instant time, double fraction) {
      long width = Duration.between(earliest, latest).toMillis();
      return clamp(time.plusMillis(Math.round(fraction * width)));
    }

    /** The nearest time in the range, to a tenth of a second. */
    public Instant clamp(Instant time) {
      long millis =
          Math.max(earliest.toEpochMilli(), Math.min(latest.toEpochMilli(), time.toEpochMilli()));
      return Instant.ofEpochMilli(millis - Math.floorMod(millis, 100));
    }
  }

  public Finding {
    size = kind.template.contains(Kind.SHARE) ? Math.min(1, size) : size;
    nodes = List.copyOf(nodes);
    alternatives = List.copyOf(alternatives);
  }

  /** The {@code chaos} command, without a duration. */
  public String command() {
    String amount = (kind.equals(Kind.CLOCK_STEP) && size > 0 ? "+" : "") + amount();
    String command =
        kind.template
            .replaceAll(String.join("|", Kind.SIZE, Kind.FACTOR, Kind.SHARE), amount)
            .replace(Kind.NODES, String.join(",", nodes));
    return flags.isEmpty() ? command : command + " " + flags;
  }

  /** Whether the size is a time in seconds. */
  public boolean hasTimeAsSize() {
    return !kind.template.contains(Kind.FACTOR) && !kind.template.contains(Kind.SHARE);
  }

  private String amount() {
    if (kind.template.contains(Kind.SHARE)) {
      return Units.percent(size);
    }
    return hasTimeAsSize() ? Units.duration(size) : Units.number(size);
  }

  public Optional<Duration> duration() {
    return Optional.ofNullable(end)
        .map(time -> Duration.ofMillis(Math.max(100, Duration.between(start, time).toMillis())));
  }

  /** A phrase such as {@code pause or partition of NODE}. */
  public String summary() {
    String kinds =
        Stream.concat(Stream.of(kind), alternatives.stream())
            .map(Kind::label)
            .collect(Collectors.joining(" or "));
    String unit = kind.template.contains(Kind.FACTOR) ? "x" : "";
    return kinds
        + (size == 0 ? " of " : " (" + amount() + unit + ") on ")
        + String.join(", ", nodes);
  }

  /** The same finding with other parameters. */
  public Finding with(Instant otherStart, @Nullable Instant otherEnd, double otherSize) {
    return new Finding(
        kind,
        nodes,
        otherStart,
        otherEnd,
        otherSize,
        isSizeEstimated,
        alternatives,
        evidence,
        flags,
        startRange,
        endRange);
  }
}
