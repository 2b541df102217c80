package dev.skew.serve.cli;

import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceFields;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.Criterion;
import dev.skew.rehearse.simulation.Criterion.Judgement;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.Report.ExpectationResult;
import dev.skew.rehearse.simulation.Report.Level;
import dev.skew.rehearse.simulation.Report.Scope;
import dev.skew.rehearse.simulation.Report.TimelineEntry;
import dev.skew.rehearse.simulation.Report.ViolationReport;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A runner that returns canned reports. */
public final class FakeRunner implements SimulationRunner {

  private static final long SECOND_NANOS = 1_000_000_000L;

  public static final String SCENARIO =
      """
      name: quiet
      duration: 3s
      topology:
        nodes:
          - { role: etcd, count: 3 }
      """;

  private final Set<Long> failingSeeds = new TreeSet<>();
  private final Set<Long> matchingSeeds = new TreeSet<>();
  private boolean hasSomeSeedExpectation;
  private long divergenceSecond;

  /** Makes these seeds violate an invariant. */
  public FakeRunner failsAt(long... seeds) {
    for (long seed : seeds) {
      failingSeeds.add(seed);
    }
    return this;
  }

  /** Adds a some-seed expectation that these seeds meet. */
  public FakeRunner meetsSomeSeedExpectationAt(long... seeds) {
    hasSomeSeedExpectation = true;
    for (long seed : seeds) {
      matchingSeeds.add(seed);
    }
    return this;
  }

  /** Changes the trace hash from this virtual second on. */
  public FakeRunner changedFromSecond(long second) {
    divergenceSecond = second;
    return this;
  }

  public static Path scenarioIn(Path directory) throws IOException {
    return Files.writeString(directory.resolve("quiet.yaml"), SCENARIO);
  }

  @Override
  public Report run(RunRequest request, RunListener listener) {
    long endNanos = request.endNanos();
    listener
        .traceListener()
        .ifPresent(trace -> trace.onTraceEvent(1_500_000_000L, new FakeEvent(request.seed())));
    for (long at = SECOND_NANOS; at <= endNanos; at += SECOND_NANOS) {
      listener.onCheckpoint(new Checkpoint(at, at / SECOND_NANOS, hash(request.seed(), at)));
    }
    boolean fails = failingSeeds.contains(request.seed());
    return new Report(
        request.scenario().name(),
        request.seed(),
        fails ? Report.Verdict.FAILED : Report.Verdict.PASSED,
        hash(request.seed(), endNanos),
        endNanos,
        12_345,
        23_456,
        expectations(request.seed(), fails),
        fails ? 70 : 0,
        fails ? List.of(violation()) : List.of(),
        criteria(fails),
        Map.of("leader-changes", 2, "write-availability", 0.975),
        List.of(
            new TimelineEntry(250_000_000L, Level.NOTE, "etcd-1 leads in term 2"),
            new TimelineEntry(1_000_000_000L, Level.FAULT, "chaos network partition"),
            new TimelineEntry(2_000_000_000L, Level.HEAL, "over: chaos network partition")));
  }

  private static List<Criterion> criteria(boolean fails) {
    return List.of(
        new Criterion(
            "no-data-loss",
            "no permanent data loss",
            fails ? Judgement.NOT_MET : Judgement.MET,
            fails ? "1 of 8 acknowledged writes lost" : "0 of 8 acknowledged writes lost",
            Map.of("lost", fails ? 1 : 0)),
        new Criterion(
            "conflicts-resolved",
            "conflicts resolve themselves",
            Judgement.NOT_APPLICABLE,
            "there was no conflict",
            Map.of()));
  }

  private List<ExpectationResult> expectations(long seed, boolean fails) {
    ExpectationResult always =
        new ExpectationResult(
            "leader-changes at most 3", !fails, fails ? "was 4" : "was 2", Scope.EVERY_SEED);
    boolean matches = matchingSeeds.contains(seed);
    ExpectationResult sometimes =
        new ExpectationResult("a split brain is seen", matches, "", Scope.SOME_SEED);
    return hasSomeSeedExpectation ? List.of(always, sometimes) : List.of(always);
  }

  private static ViolationReport violation() {
    return new ViolationReport(
        2_750_000_000L, "one-leader-per-term", "etcd-0 and etcd-2 in 4", List.of("2.7 vote"));
  }

  private String hash(long seed, long atNanos) {
    boolean shifted = divergenceSecond > 0 && atNanos >= divergenceSecond * SECOND_NANOS;
    return String.format("%08x%08x", seed, atNanos / SECOND_NANOS + (shifted ? 1000 : 0));
  }

  /** The only trace event of a run. */
  public record FakeEvent(long seed) implements TraceEvent {

    @Override
    public String kind() {
      return "happened";
    }

    @Override
    public void describe(TraceFields fields) {
      fields.put("seed", seed);
    }
  }
}
