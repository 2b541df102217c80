package dev.skew.rehearse.incident.metrics;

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
 * @param nodes names of simulated nodes
 * @param end null if it lasts to the end of the data, or has no duration
 * @param size in seconds: the added latency, the delay or the clock step; 0 for other kinds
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
    List<Kind> alternatives,
    String evidence,
    String flags,
    Range startRange,
    @Nullable Range endRange) {

  /** The kinds without a command are only ever alternatives. */
  public enum Kind {
    CRASH("crash", "chaos node crash --nodes NODES"),
    PAUSE("pause", "chaos node pause --nodes NODES"),
    PARTITION("partition", "chaos network partition --nodes NODES"),
    CLOCK_STEP("clock step", "chaos time jump --by SIZE --nodes NODES"),
    SLOW_DISK("slow disk", "chaos node disk --fault slow --latency SIZE --nodes NODES"),
    DISK_STALL("disk stall", "chaos node disk --fault stall --nodes NODES"),
    LINK_DELAY("link delay", "chaos network delay --latency SIZE --nodes NODES"),
    REPLICATION_DELAY(
        "replication delay", "chaos throttle replication --latency SIZE --replicas NODES"),
    REPLICATION_STOPPED("stopped replication", "chaos replication stop --nodes NODES"),
    FAILOVER("promotion", "chaos replication promote --node NODES"),
    OVERLOAD("overload", ""),
    PACKET_LOSS("packet loss", ""),
    SCRAPE_FAILURE("scrape failure", "");

    private final String label;
    private final String template;

    Kind(String label, String template) {
      this.label = label;
      this.template = template;
    }

    public String label() {
      return label;
    }

    /** Whether an operator or automation does this in response to a fault. */
    public boolean isAction() {
      return this == FAILOVER;
    }
  }

  /** A closed range of time. */
  public record Range(Instant earliest, Instant latest) {
    static Range of(long earliestMillis, long latestMillis) {
      return new Range(Instant.ofEpochMilli(earliestMillis), Instant.ofEpochMilli(latestMillis));
    }

    /** The time at a fraction of the range, to a tenth of a second. */
    public Instant at(double fraction) {
      long width = Duration.between(earliest, latest).toMillis();
      return clamp(earliest.plusMillis(Math.round(fraction * width)));
    }

    /** The nearest time in the range, to a tenth of a second. */
    public Instant clamp(Instant time) {
      long millis =
          Math.max(earliest.toEpochMilli(), Math.min(latest.toEpochMilli(), time.toEpochMilli()));
      return Instant.ofEpochMilli(millis - Math.floorMod(millis, 100));
    }
  }

  public Finding {
    nodes = List.copyOf(nodes);
    alternatives = List.copyOf(alternatives);
  }

  /** The {@code chaos} command, without a duration. */
  public String command() {
    String amount = (kind == Kind.CLOCK_STEP && size > 0 ? "+" : "") + Units.duration(size);
    String command =
        kind.template.replace("SIZE", amount).replace("NODES", String.join(",", nodes));
    return flags.isEmpty() ? command : command + " " + flags;
  }

  public Optional<Duration> duration() {
    return Optional.ofNullable(end)
        .map(time -> Duration.ofMillis(Math.max(100, Duration.between(start, time).toMillis())));
  }

  /** Such as {@code pause or partition of etcd-1}. */
  public String summary() {
    String kinds =
        Stream.concat(Stream.of(kind), alternatives.stream())
            .map(Kind::label)
            .collect(Collectors.joining(" or "));
    return size == 0
        ? kinds + " of " + String.join(", ", nodes)
        : kinds + " (" + Units.duration(size) + ") on " + String.join(", ", nodes);
  }

  /** The same finding with other parameters. */
  public Finding with(Instant otherStart, @Nullable Instant otherEnd, double otherSize) {
    return new Finding(
        kind,
        nodes,
        otherStart,
        otherEnd,
        otherSize,
        alternatives,
        evidence,
        flags,
        startRange,
        endRange);
  }
}
