package dev.skew.rehearse.incident.fit;

import dev.skew.rehearse.incident.ImpactRecorder;
import dev.skew.rehearse.incident.ImpactRecorder.Observed;
import dev.skew.rehearse.incident.RecordedImpact;
import dev.skew.rehearse.incident.ReplayCheck;
import dev.skew.rehearse.incident.ReplayCheck.Result;
import dev.skew.rehearse.incident.draft.Mechanism;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Describes the trial of a cause, without passing off its figures as those of the whole replay. */
record TrialSummary(ImpactRecorder run, ReplayCheck check, Mechanism fault) {

  String text(Result result, boolean isShortened) {
    Observed seen = run.observed().orElse(null);
    if (run.mishap().isPresent()) {
      return "The replay did not run as written: " + run.mishap().get() + ".";
    }
    if (fault.isWeakness()) {
      return "A weakness needs a trigger; join it to a fault with +.";
    }
    if (seen == null) {
      return "Users are not affected.";
    }
    if (check.result() != Result.DIFFERS || result != Result.DIFFERS) {
      return "In a trial, " + size(seen) + ".";
    }
    return isShortened ? differences(seen) : check.summary();
  }

  private String differences(Observed seen) {
    RecordedImpact record = run.recorded().orElseThrow();
    long endNanos = record.endNanos().orElseThrow();
    List<String> all = new ArrayList<>();
    if (check.differsIn("start")) {
      long lateNanos = seen.startNanos() - record.startNanos();
      all.add("the impact starts " + seconds(lateNanos) + (lateNanos < 0 ? " earlier" : " later"));
    }
    if (check.differsIn("end")) {
      all.add(seen.endNanos() < endNanos ? earlyEnd(seen) : "the impact outlasts the repair");
    }
    if (check.differsIn("size")) {
      all.add(wrongSize(record, seen));
    }
    return "A trial of the first %s differs from the record: %s."
        .formatted(seconds(endNanos - record.startNanos()), String.join("; ", all));
  }

  private String earlyEnd(Observed seen) {
    return "the impact lasts only "
        + seconds(seen.endNanos() - seen.startNanos())
        + (ReplayCheck.recoversAlone(run) ? ", because the system recovers by itself" : "");
  }

  private static String wrongSize(RecordedImpact record, Observed seen) {
    if (record.failedShare().isEmpty()) {
      return size(seen);
    }
    return seen.failedShare() < record.failedShare().getAsDouble()
        ? "too few requests fail"
        : "too many requests fail";
  }

  private static String size(Observed seen) {
    return seen.failedShare() == 0 && seen.medianNanos().isPresent()
        ? "requests take "
            + Quantities.duration(Duration.ofMillis(seen.medianNanos().getAsLong() / 1_000_000))
        : Quantities.share(Math.rint(1000 * seen.failedShare()) / 1000) + " of the requests fail";
  }

  private static String seconds(long nanos) {
    return Quantities.duration(Duration.ofSeconds(Math.round(Math.abs(nanos) / 1e9)));
  }
}
