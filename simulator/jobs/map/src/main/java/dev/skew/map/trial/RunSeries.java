package dev.skew.map.trial;

import dev.skew.judge.evidence.Episode;
import dev.skew.judge.evidence.Evidence;
import dev.skew.observe.alert.RuleSetup;
import dev.skew.observe.pager.Silence;
import dev.skew.observe.telemetry.Labels;
import java.util.List;
import java.util.Map;

/**
 * The series of a finished run, under the names of one view. Times count from the epoch.
 *
 * @param setup evaluates rules on the series; later queries can read what those rules record
 * @param routedUntilMillis until when notifications are sent, which can be after the series end
 * @param hasDuplicates whether the run's event is there to show errors from duplicate series
 */
record RunSeries(
    RuleSetup setup,
    List<Labels> series,
    Map<String, Long> scrapeMillisByJob,
    Evidence evidence,
    long routedUntilMillis,
    List<Silence> silences,
    boolean hasDuplicates) {

  /** Discards the output of rules, so that evaluating one cannot affect another. */
  RunSeries readOnly() {
    RuleSetup discarding = setup.with(setup.source(), (labels, at, value) -> {});
    return new RunSeries(
        discarding,
        series,
        scrapeMillisByJob,
        evidence,
        routedUntilMillis,
        silences,
        hasDuplicates);
  }

  long startMillis() {
    return evidence.range().fromMillis();
  }

  /** The start of the run's routine event, or of the run if it has none. */
  long eventMillis() {
    return evidence.startMillisOf(Episode.Kind.HARMLESS);
  }

  long endMillis() {
    return evidence.range().toMillis();
  }
}
