package dev.skew.observe.lint;

import dev.skew.observe.telemetry.LabelMatcher;
import java.util.List;
import java.util.Optional;

/** A fact about a {@link KnownMetric} that a check of the linter relies on. */
sealed interface Trait {

  /** The values of the metric lie in a fixed range. */
  record Bounds(double min, double max) implements Trait {}

  /** The largest finite bucket of a histogram. */
  record TopBucket(double bound) implements Trait {}

  /** The metric never exceeds another one. */
  record Within(String metric) implements Trait {}

  /** The series for the values of a label divide time among them, as the modes of a CPU do. */
  record TimeShares(String label) implements Trait {}

  /** The metric is a Unix time in seconds. */
  enum Timestamp implements Trait {
    PAST,
    /** It lies ahead while all is well, as the expiry of a certificate does. */
    FUTURE,
    /** It is the reading of a clock, which can be ahead or behind. */
    CLOCK
  }

  /** The metric is the highest value so far. Some exporters also have the current value. */
  record Peak(Optional<String> currentMetric) implements Trait {}

  /** The metric describes no pod, so its pod and container labels can only name its exporter. */
  record Podless(String exporter) implements Trait {}

  /** The metric has a series for each value of a label. One of them is 1, and the others are 0. */
  record States(String label) implements Trait {}

  /**
   * The condition {@code Ready} is unknown while an object does not report. The series given here
   * also shows that.
   */
  record LostContact(String metric, String label, String value) implements Trait {}

  /**
   * The metric is a limit, which is 0 if none is set.
   *
   * @param usageMetrics the metrics that it limits
   * @param ownerLabels each of them identifies what has the limit, such as a container
   * @param isUncertain whether installations differ so much that a finding is only a note
   */
  record ZeroIfUnlimited(List<String> usageMetrics, List<String> ownerLabels, boolean isUncertain)
      implements Trait {}

  /**
   * Current versions of the exporter lack the metric or label.
   *
   * @param version the first of the exporter that lacks it, such as {@code 1.0}
   * @param remark how the successor differs, such as in its unit; may be empty
   * @param isUncertain whether so many installations still have it that a finding is only a note
   */
  record Removal(
      String exporter,
      String version,
      Optional<Successor> successor,
      String remark,
      boolean isUncertain)
      implements Trait {
    String release() {
      return exporter + " " + version;
    }

    ServerFacts.Holds appliesTo(ServerFacts server) {
      return server.hasUpgraded(exporter, version);
    }

    /** The successor, if it can take the place of the old name without another change. */
    Optional<Successor> directSuccessor() {
      return remark.isEmpty() ? successor : Optional.empty();
    }

    boolean isReplacedBy(String name) {
      return successor.isPresent() && successor.get().name().equals(name);
    }

    String advice() {
      String advice =
          successor.map(each -> "use " + each.text()).orElse("there is no direct replacement");
      return remark.isEmpty() ? advice : advice + "; " + remark;
    }
  }

  /**
   * What replaces a removed metric or label.
   *
   * @param matcher selects the series of the new metric that the old one had
   * @param text the name and the matcher as they were written
   */
  record Successor(String name, Optional<LabelMatcher> matcher, String text) {}

  /**
   * The trait of an entry {@code PREFIX_*}: all metrics of an exporter with that prefix are known.
   */
  record CompletePrefix(String exporter) implements Trait {}

  /** The metric exists only with a setting that is off by default. */
  record OptIn(String setting) implements Trait {}

  /** The metric counts restarts, whose delay doubles for each owner, such as a pod. */
  record RestartDelay(long firstMillis, long maxMillis, String ownerLabel) implements Trait {}
}
