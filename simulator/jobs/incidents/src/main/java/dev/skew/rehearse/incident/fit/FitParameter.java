package dev.skew.rehearse.incident.fit;

import dev.skew.rehearse.incident.metrics.Finding;
import java.time.Duration;
import java.time.Instant;

/** The properties of a finding that fitting can change. */
enum FitParameter {
  START,
  END,
  SIZE;

  /** Moves a time by a fraction of its range, or the size by a fraction of itself. */
  Finding move(Finding finding, double step) {
    Instant start = finding.start();
    Instant end = finding.end();
    Finding.Range endRange = finding.endRange();
    return switch (this) {
      case START -> finding.with(shift(start, finding.startRange(), step), end, finding.size());
      case END ->
          end == null || endRange == null
              ? finding
              : finding.with(start, shift(end, endRange, step), finding.size());
      case SIZE ->
          finding.isSizeEstimated()
              ? finding.with(start, end, finding.size() * (1 + step))
              : finding;
    };
  }

  private static Instant shift(Instant time, Finding.Range range, double step) {
    long width = Duration.between(range.earliest(), range.latest()).toMillis();
    return range.clamp(time.plusMillis(Math.round(step * width)));
  }
}
