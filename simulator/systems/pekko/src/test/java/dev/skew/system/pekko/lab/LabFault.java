package dev.skew.system.pekko.lab;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** The faults of both sides. Nodes join in the order of their numbers, so node 0 is the oldest. */
enum LabFault {
  SPLIT(Action.PARTITION, 0, 1),
  SPLIT_KEEP_OLDEST(Action.PARTITION, 0, 1),
  SHORT_SPLIT(Action.PARTITION, 0, 1),
  CUT_LINK(Action.PARTITION, 0),
  KILL_OLDEST(Action.KILL, 0),
  KILL_MAJORITY(Action.KILL, 0, 1, 2),
  PAUSE_OLDEST(Action.PAUSE, 0),
  STOP_OLDEST(Action.STOP, 0);

  static final int NODES = 5;

  /** A trial ends this long after its fault began. */
  static final Duration OBSERVED = Duration.ofSeconds(90);

  enum Action {
    /** Packets between the targets and the peers are lost in both directions. */
    PARTITION("network partition"),
    /** SIGKILL. */
    KILL("node crash --kind kill"),
    /** SIGSTOP, and SIGCONT at the end. */
    PAUSE("node pause"),
    /** SIGTERM. */
    STOP("unit stop");

    private final String command;

    Action(String command) {
      this.command = command;
    }
  }

  private final Action action;

  @SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
  private final List<Integer> targets;

  LabFault(Action action, Integer... targets) {
    this.action = action;
    this.targets = List.of(targets);
  }

  static LabFault labeled(String label) {
    return valueOf(label.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  Action action() {
    return action;
  }

  List<Integer> targets() {
    return targets;
  }

  /** The other side of a partition. */
  List<Integer> peers() {
    return this == CUT_LINK
        ? List.of(1)
        : IntStream.range(0, NODES).filter(node -> !targets.contains(node)).boxed().toList();
  }

  /** Whether it keeps two nodes from hearing each other. */
  boolean separates(int one, int other) {
    return (targets.contains(one) && peers().contains(other))
        || (targets.contains(other) && peers().contains(one));
  }

  /** Empty if it lasts until the end of the trial. */
  Optional<Duration> duration() {
    return switch (this) {
      case SHORT_SPLIT -> Optional.of(Duration.ofSeconds(15));
      case PAUSE_OLDEST -> Optional.of(Duration.ofSeconds(60));
      default -> Optional.empty();
    };
  }

  /** What differs from the configuration of the built-in application. */
  Map<String, String> settings() {
    return this == SPLIT_KEEP_OLDEST
        ? Map.of("pekko.cluster.split-brain-resolver.active-strategy", "keep-oldest")
        : Map.of();
  }

  String chaosCommand() {
    return "chaos %s --nodes %s".formatted(action.command, names(targets))
        + (action == Action.PARTITION ? " --peers " + names(peers()) : "")
        + duration().map(time -> " --duration " + time.toSeconds() + "s").orElse("");
  }

  private static String names(List<Integer> nodes) {
    return nodes.stream().map(node -> "pekko-" + node).collect(joining(","));
  }
}
