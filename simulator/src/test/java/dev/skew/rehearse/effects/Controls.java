package dev.skew.rehearse.effects;

import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.effects.Observation.Course;
import dev.skew.rehearse.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;

/**
 * Runs with the same seed, but without the fault. Any command can shift the random numbers of a
 * run, so the controls differ a little in load and latency. Only a series that is far outside all
 * of them has changed.
 */
record Controls(List<Observation> runs) {

  private static final List<Double> LOADS = List.of(1.0, 0.96, 0.97, 0.985, 1.015, 1.03, 1.04);

  /** In multiples of the noise of a series. */
  private static final double MARGIN = 2;

  static Controls of(Setting setting) throws ScenarioException {
    List<Observation> runs = new ArrayList<>();
    for (double load : LOADS) {
      String disturbance =
          "workload --factor %s && chaos network delay --latency %dus"
              .formatted(load, 1 + 5 * runs.size());
      runs.add(Observation.of(setting.withoutFault(disturbance)));
    }
    return new Controls(runs);
  }

  /** The series that the fault of a run has changed. */
  List<Labels> changedIn(Observation faulty, Witness witness) {
    Set<Labels> all = new TreeSet<>(faulty.series().keySet());
    all.addAll(runs.get(0).series().keySet());
    return all.stream()
        .filter(witness::sees)
        .filter(series -> isChanged(series, faulty.courseOf(series)))
        .toList();
  }

  private boolean isChanged(Labels series, Course faulty) {
    double largestStep = range(series, Course::largestStep).getMax();
    return runs.stream().allMatch(run -> run.courseOf(series).hasEnded() != faulty.hasEnded())
        || isOutside(faulty.scrapes(), range(series, Course::scrapes), 1)
        || isOutside(faulty.shift(), range(series, Course::shift), largestStep);
  }

  private DoubleSummaryStatistics range(Labels series, ToDoubleFunction<Course> figure) {
    return runs.stream().map(run -> run.courseOf(series)).mapToDouble(figure).summaryStatistics();
  }

  /** Controls can agree by chance, so the noise is at least what one scrape can add. */
  private static boolean isOutside(double value, DoubleSummaryStatistics controls, double step) {
    double margin = MARGIN * Math.max(step, controls.getMax() - controls.getMin());
    return value < controls.getMin() - margin || value > controls.getMax() + margin;
  }
}
