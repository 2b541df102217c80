package dev.skew.rehearse.ledger;

import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.writes.WriteDiagram;
import dev.skew.rehearse.writes.WriteList;
import dev.skew.rehearse.writes.WriteRecorder;
import dev.skew.rehearse.writes.WriteSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Compares everything that a run says about lost writes with what the naive checker found. */
final class Contradictions {

  private final InspectedRun run;
  private final Report report;
  private final long lost;
  private final long outOfReach;
  private final List<String> found = new ArrayList<>();

  private Contradictions(InspectedRun run) {
    this.run = run;
    this.report = run.report();
    this.lost = run.naive().lost().size();
    this.outOfReach = run.naive().outOfReach().size();
  }

  static List<String> of(Store store, InspectedRun run) {
    Contradictions contradictions = new Contradictions(run);
    contradictions.compareMeasures(store);
    contradictions.compareCriterion();
    contradictions.compareInvariant();
    contradictions.compareList();
    return contradictions.found;
  }

  private void compareMeasures(Store store) {
    compareMeasure("acknowledged-writes-lost", (double) lost);
    compareMeasure("data-loss", (double) lost / Math.max(1, run.acknowledged()));
    if (run.reads() > 0) {
      compareMeasure("stale-reads", run.naive().staleReads().size());
    }
    switch (store) {
      case MYSQL -> compareMeasure("transactions-lost", (double) lost);
      case POSTGRES, PATRONI -> compareMeasure("commits-lost", (double) lost);
      default -> {}
    }
  }

  private void compareCriterion() {
    Criterion criterion =
        report.criteria().stream()
            .filter(each -> each.name().equals("no-data-loss"))
            .findFirst()
            .orElseThrow();
    compare("the criterion's lost writes", figure(criterion, "lost"), lost);
    compare("the criterion's writes out of reach", figure(criterion, "out-of-reach"), outOfReach);
    compare("the criterion's writes", figure(criterion, "acknowledged"), run.acknowledged());
    compare("the criterion fails", criterion.judgement() == Criterion.Judgement.NOT_MET, lost > 0);
  }

  /** The scenario expects a violation. */
  private void compareInvariant() {
    Report.ExpectationResult expectation =
        report.expectations().stream()
            .filter(each -> each.what().contains("acknowledged-writes"))
            .findFirst()
            .orElseThrow();
    compare("the invariant is violated", expectation.met(), lost > 0);
    compareMeasure("acknowledged-writes-violations", (double) lost);
  }

  private void compareList() {
    WriteList list = WriteRecorder.list(new Simulation(), run.request(), "");
    compare("the list's lost writes", list.lost().count(), lost);
    compare("the list's writes out of reach", list.outOfReach().count(), outOfReach);
    for (WriteSummary first : list.lost().writes().stream().limit(1).toList()) {
      Optional<WriteDiagram> diagram =
          WriteRecorder.draw(new Simulation(), run.request(), first.id());
      compare(
          "the fate in the diagram",
          diagram.map(each -> each.write().fate()),
          Optional.of(first.fate()));
    }
  }

  private void compareMeasure(String name, double expected) {
    Optional<Number> value = Optional.ofNullable(report.measures().get(name));
    compare(name, value.map(Number::doubleValue), Optional.of(expected));
  }

  private void compare(String what, Object actual, Object expected) {
    if (!actual.equals(expected)) {
      found.add("%s: %s instead of %s".formatted(what, actual, expected));
    }
  }

  private static long figure(Criterion criterion, String name) {
    return Objects.requireNonNull(criterion.figures().get(name), name).longValue();
  }
}
