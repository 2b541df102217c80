package dev.skew.system.pekko.lab;

import static java.util.Comparator.comparingDouble;

import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the nodes of one trial logged. Real and simulated trials are measured from it alike. */
record TrialLog(LabFault fault, List<Line> lines) {

  static final Path DIRECTORY = Checkout.path("simulator/target/conformance/pekko");

  // The side that runs the processes adds these lines.
  static final String ENDED = "The process has ended";
  static final String PAUSED = "The process is paused";
  static final String RESUMED = "The process has resumed";

  private static final Pattern STARTS = Pattern.compile("starting singleton actor \\S+/invoicer]");
  private static final Pattern STOPS = Pattern.compile("stopping singleton actor \\S+/invoicer]");
  private static final Pattern DECISION = Pattern.compile("SBR took decision (\\w+)");
  private static final Pattern SHUTDOWN = Pattern.compile("Running CoordinatedShutdown");
  private static final Pattern LATE_HEARTBEAT = Pattern.compile("heartbeat was delayed");
  private static final Pattern SUSPICION =
      Pattern.compile("Marking node as UNREACHABLE \\[Member\\(\\S+@([\\d.]+):\\d+, Up\\)");
  private static final double QUIET_SECONDS = 15;

  /**
   * One line of a node.
   *
   * @param seconds since the fault began; negative before it
   */
  record Line(double seconds, int node, String text) {

    boolean has(Pattern pattern) {
      return pattern.matcher(text).find();
    }

    @Override
    public String toString() {
      return String.format(Locale.ROOT, "%8.3f %d %s", seconds, node, text);
    }
  }

  TrialLog {
    lines = lines.stream().sorted(comparingDouble(Line::seconds)).toList();
  }

  TrialResult result() {
    requireOneSingletonOnTheOldest();
    List<Integer> running =
        IntStream.range(0, LabFault.NODES).filter(node -> end(node).isEmpty()).boxed().toList();
    return new TrialResult(
        fault,
        running.stream().filter(node -> !beginsShutdown(node)).toList(),
        lines.stream()
            .filter(line -> line.node() != 0 && line.has(STARTS))
            .map(Line::seconds)
            .findFirst(),
        secondsWithTwoSingletons(),
        end(0),
        linesOf(0)
            .flatMap(line -> DECISION.matcher(line.text()).results())
            .map(decision -> decision.group(1))
            .findFirst(),
        running.stream().filter(this::beginsShutdown).toList());
  }

  private boolean beginsShutdown(int node) {
    return linesOf(node).anyMatch(line -> line.has(SHUTDOWN));
  }

  private void requireOneSingletonOnTheOldest() {
    List<Line> before =
        lines.stream()
            .filter(line -> line.seconds() < 0)
            .filter(line -> line.has(STARTS) || line.has(STOPS) || line.text().equals(ENDED))
            .toList();
    if (before.size() != 1 || before.get(0).node() != 0 || !before.get(0).has(STARTS)) {
      throw new IllegalStateException("the cluster was not healthy before the fault: " + before);
    }
  }

  /**
   * The signs that a real node lacked CPU time: a late heartbeat, or a suspicion that the fault
   * does not explain. Clusters that start cause late heartbeats, so those count only near the
   * fault.
   */
  List<Line> disturbances() {
    return lines.stream().filter(line -> isLateHeartbeat(line) || isFalseSuspicion(line)).toList();
  }

  private boolean isLateHeartbeat(Line line) {
    boolean isPaused =
        fault.action() == LabFault.Action.PAUSE && fault.targets().contains(line.node());
    return line.has(LATE_HEARTBEAT)
        && line.seconds() > -QUIET_SECONDS
        && !(isPaused && line.seconds() > 0);
  }

  private boolean isFalseSuspicion(Line line) {
    Matcher suspicion = SUSPICION.matcher(line.text());
    if (!suspicion.find()) {
      return false;
    }
    int suspect = LabNetwork.nodeAt(suspicion.group(1));
    boolean hasEnded = end(suspect).filter(seconds -> seconds < line.seconds()).isPresent();
    return line.seconds() < 0 || !(hasEnded || fault.separates(line.node(), suspect));
  }

  /** When the process of a node ended. */
  private Optional<Double> end(int node) {
    return linesOf(node).filter(line -> line.text().equals(ENDED)).map(Line::seconds).findFirst();
  }

  /** The singleton of a paused process does not run. */
  private double secondsWithTwoSingletons() {
    Set<Integer> hosts = new HashSet<>();
    Set<Integer> paused = new HashSet<>();
    List<Line> untilTheEnd = new ArrayList<>(lines);
    untilTheEnd.add(new Line((double) LabFault.OBSERVED.toSeconds(), 0, ENDED));
    double total = 0;
    double previous = 0;
    for (Line line : untilTheEnd) {
      if (hosts.stream().filter(node -> !paused.contains(node)).count() > 1) {
        total += line.seconds() - previous;
      }
      previous = line.seconds();
      if (line.has(STARTS)) {
        hosts.add(line.node());
      } else if (line.has(STOPS) || line.text().equals(ENDED)) {
        hosts.remove(line.node());
      } else if (line.text().equals(PAUSED)) {
        paused.add(line.node());
      } else if (line.text().equals(RESUMED)) {
        paused.remove(line.node());
      }
    }
    return total;
  }

  private Stream<Line> linesOf(int node) {
    return lines.stream().filter(line -> line.node() == node);
  }

  /** Keeps the lines, so that a difference can be investigated. */
  void save(String trial) throws IOException {
    Files.createDirectories(DIRECTORY);
    Files.write(
        DIRECTORY.resolve(fault.label() + "." + trial + ".log"),
        lines.stream().map(Line::toString).toList());
  }
}
