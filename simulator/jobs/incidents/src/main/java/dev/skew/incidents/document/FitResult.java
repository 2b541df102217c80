package dev.skew.incidents.document;

import dev.skew.rehearse.incident.fit.Fit;
import dev.skew.rehearse.incident.metrics.Finding;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The fitted times and sizes of the faults in an incident's metrics.
 *
 * @param initialError before fitting, from 0 to 1
 * @param faults one per finding
 */
public record FitResult(double initialError, double error, int runs, List<Fault> faults) {

  /** The times are in RFC 3339, and the size is in seconds. */
  public record Fault(String start, @Nullable String end, double size) {

    static Fault of(Finding finding) {
      Instant end = finding.end();
      return new Fault(
          finding.start().toString(), end == null ? null : end.toString(), finding.size());
    }

    Finding applyTo(Finding finding) {
      return finding.with(Instant.parse(start), end == null ? null : Instant.parse(end), size);
    }
  }

  public static FitResult of(Fit fit) {
    List<Fault> faults = fit.findings().stream().map(Fault::of).toList();
    return new FitResult(fit.initialError(), fit.error(), fit.runs(), faults);
  }

  /** The findings stay as they are if a later version of Skew detects other faults. */
  List<Finding> applyTo(List<Finding> findings) {
    return findings.size() != faults.size()
        ? findings
        : IntStream.range(0, faults.size())
            .mapToObj(index -> faults.get(index).applyTo(findings.get(index)))
            .toList();
  }
}
