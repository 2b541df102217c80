package dev.skew.system.pekko.lab;

import static java.util.Comparator.comparingDouble;
import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The outcome of one trial. Times are in seconds since the fault began.
 *
 * @param survivors the nodes that still run at the end, and have not begun to shut down
 * @param handover when the singleton first started on a node other than the oldest
 * @param twoSingletons for how long it ran on several nodes, not counting paused ones
 * @param oldestEnds when the process of the oldest node ended
 * @param oldestDecides the first decision of that node's split brain resolver
 * @param hanging the nodes that have begun to shut down, but whose process does not end
 */
record TrialResult(
    LabFault fault,
    List<Integer> survivors,
    Optional<Double> handover,
    double twoSingletons,
    Optional<Double> oldestEnds,
    Optional<String> oldestDecides,
    List<Integer> hanging) {

  private static final String COLUMNS = "%-18s %-10s %-9s %-15s %-12s %-28s %s";
  private static final String NONE = "-";
  private static final double TOLERANCE_RATIO = 0.2;
  private static final double TOLERANCE_SECONDS = 3;

  static final String HEADING =
      COLUMNS.formatted(
          "# fault",
          "survivors",
          "handover",
          "two-singletons",
          "oldest-ends",
          "oldest-decides",
          "hanging");

  /** Of the trials with the most frequent survivors, the one with the median handover time. */
  static TrialResult typical(List<TrialResult> trials) {
    List<TrialResult> alike =
        trials.stream()
            .map(trial -> trials.stream().filter(trial::hasSurvivorsOf).toList())
            .max(comparingLong(List::size))
            .orElseThrow();
    return alike.stream()
        .sorted(comparingDouble(trial -> trial.handover().orElse(Double.POSITIVE_INFINITY)))
        .toList()
        .get(alike.size() / 2);
  }

  /** Whether it has the same survivors, and a handover time within 20 % or 3 seconds. */
  boolean predicts(TrialResult real) {
    if (handover.isEmpty() || real.handover.isEmpty()) {
      return hasSurvivorsOf(real) && handover.equals(real.handover);
    }
    double tolerance = Math.max(TOLERANCE_SECONDS, TOLERANCE_RATIO * real.handover.get());
    return hasSurvivorsOf(real) && Math.abs(handover.get() - real.handover.get()) <= tolerance;
  }

  private boolean hasSurvivorsOf(TrialResult other) {
    return survivors.equals(other.survivors);
  }

  /** The first predictions lack the last column. */
  static TrialResult parse(String row) {
    String[] cells = row.split(" +", -1);
    return new TrialResult(
        LabFault.labeled(cells[0]),
        nodes(cells[1]),
        cell(cells[2]).map(Double::valueOf),
        Double.parseDouble(cells[3]),
        cell(cells[4]).map(Double::valueOf),
        cell(cells[5]),
        cells.length > 6 ? nodes(cells[6]) : List.of());
  }

  private static List<Integer> nodes(String text) {
    return cell(text).stream()
        .flatMap(nodes -> Stream.of(nodes.split(",", -1)))
        .map(Integer::valueOf)
        .toList();
  }

  private static Optional<String> cell(String text) {
    return text.equals(NONE) ? Optional.empty() : Optional.of(text);
  }

  /** Its row below {@link #HEADING}. */
  @Override
  public String toString() {
    return COLUMNS.formatted(
        fault.label(),
        format(survivors),
        handover.map(TrialResult::format).orElse(NONE),
        format(twoSingletons),
        oldestEnds.map(TrialResult::format).orElse(NONE),
        oldestDecides.orElse(NONE),
        format(hanging));
  }

  private static String format(List<Integer> nodes) {
    return nodes.isEmpty() ? NONE : nodes.stream().map(String::valueOf).collect(joining(","));
  }

  private static String format(double seconds) {
    return String.format(Locale.ROOT, "%.2f", seconds);
  }
}
