package dev.skew.rehearse.incident.metrics;

import static dev.skew.rehearse.incident.metrics.MetricNames.SCRAPE_DURATION;
import static dev.skew.rehearse.incident.metrics.MetricNames.TIME;

import dev.skew.rehearse.incident.metrics.Finding.Kind;
import dev.skew.rehearse.meter.Units;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Finds steps of a machine's clock relative to the clock of Prometheus. */
record ClockFaults(ServerInventory inventory, DetectorResults evidence) {
  private static final double MIN_STEP_SECONDS = 0.4;

  /** Without scrape durations, a step below this size is indistinguishable from a slow response. */
  private static final double MIN_UNTIMED_STEP_SECONDS = 1;

  private static final double SCRAPE_TIMEOUT_SECONDS = 10;

  void detect() {
    List<DetectedFault> steps = new ArrayList<>();
    inventory.servers().forEach(each -> steps.addAll(steps(each)));
    long clocks = inventory.servers().stream().filter(each -> !offset(each).isEmpty()).count();
    for (DetectedFault step : steps) {
      long similar =
          steps.stream()
              .filter(each -> each.when().coincides(step.when(), 0))
              .filter(each -> Math.abs(each.size() - step.size()) < MIN_UNTIMED_STEP_SECONDS)
              .count();
      if (similar == clocks && clocks > 1 && step.nodes().size() == 1) {
        evidence.note(
            "All clocks stepped together. Offsets are relative to Prometheus, so its own clock may have stepped instead.");
      }
      evidence.add(step);
    }
  }

  /** The offset from node_exporter, or else the shift of the start time of a running process. */
  private Curve offset(RecordedServer server) {
    if (server.host().has(TIME)) {
      Curve duration = server.host().max(SCRAPE_DURATION);
      // The exporter reads the clock at some point during the scrape.
      return server.clockOffset().without(time -> duration.at(time, 0) > MIN_STEP_SECONDS / 2);
    }
    if (!Restarts.movesWithClock(server)) {
      return Curve.EMPTY;
    }
    Curve start = Restarts.startTime(server);
    List<Restarts.Restart> restarts = Restarts.of(server);
    return start.compute(
        time ->
            start.at(time, 0)
                - restarts.stream()
                    .filter(each -> each.after() <= time)
                    .mapToDouble(each -> start.at(each.after(), 0) - start.at(each.before(), 0))
                    .sum());
  }

  private double threshold(RecordedServer server) {
    if (!server.host().has(TIME)) {
      return Restarts.START_TIME_JITTER_SECONDS;
    }
    if (inventory.isResampled()) {
      return server.host().intervalMillis() / 1000.0 + MIN_UNTIMED_STEP_SECONDS;
    }
    return server.host().has(SCRAPE_DURATION) ? MIN_STEP_SECONDS : MIN_UNTIMED_STEP_SECONDS;
  }

  private List<DetectedFault> steps(RecordedServer server) {
    Curve offset = offset(server);
    double threshold = threshold(server);
    Curve changes = offset.changes(Episode.OPEN / 2);
    List<DetectedFault> steps = new ArrayList<>();
    double drift = 0;
    double moved = 0;
    for (int i = 1; i < offset.size(); i++) {
      double change = offset.value(i) - offset.value(i - 1);
      if (Math.abs(change) > threshold && !isDrift(changes, i - 1)) {
        addStep(steps, server, Episode.startingBetween(offset.time(i - 1), offset.time(i)), change);
      } else {
        drift += change;
        moved = Math.max(moved, Math.abs(drift));
      }
    }
    // One slow response looks like a short step forward.
    steps.removeIf(
        each ->
            !server.host().has(SCRAPE_DURATION)
                && each.size() > 0
                && each.size() < SCRAPE_TIMEOUT_SECONDS
                && each.when().first() == each.when().last()
                && !each.when().isOpen());
    if (moved > 2 * threshold) {
      evidence.note(
          "The clock of %s moved by %s without a step; drift is not fitted."
              .formatted(server.name(), Units.duration(moved)));
    }
    return steps;
  }

  /** Whether the offset changes at a similar rate in an adjacent interval. */
  private static boolean isDrift(Curve changes, int index) {
    return IntStream.of(index - 1, index + 1)
        .filter(i -> i >= 0 && i < changes.size())
        .anyMatch(i -> Math.abs(changes.value(i) / changes.value(index) - 1) < 0.5);
  }

  /** Adds a step, or ends the earlier step that this one undoes. */
  private void addStep(
      List<DetectedFault> steps, RecordedServer server, Episode when, double change) {
    for (int i = steps.size() - 1; i >= 0; i--) {
      DetectedFault open = steps.get(i);
      if (open.when().isOpen() && Math.abs(open.size() + change) < threshold(server)) {
        Episode ended = open.when().endingIn(when.before(), when.first());
        steps.set(
            i, DetectedFault.of(open.kind(), server, ended, open.evidence()).withSize(open.size()));
        return;
      }
    }
    String text =
        server.host().has(TIME)
            ? "node_time_seconds jumped by %s between two scrapes."
            : "Its start time moved by %s without a restart.";
    steps.add(
        DetectedFault.of(Kind.CLOCK_STEP, server, when, text.formatted(Units.duration(change)))
            .withSize(change));
  }
}
