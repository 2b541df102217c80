package dev.skew.rehearse.incident.fit;

import dev.skew.rehearse.incident.ImpactRecorder;
import dev.skew.rehearse.incident.ImpactRecorder.Observed;
import dev.skew.rehearse.incident.RecordedImpact;
import dev.skew.rehearse.incident.ReplayCheck;
import dev.skew.rehearse.incident.ReplayCheck.Result;
import dev.skew.rehearse.incident.draft.Draft;
import dev.skew.rehearse.incident.draft.Mechanism;
import dev.skew.rehearse.incident.impact.CauseChain;
import dev.skew.rehearse.incident.impact.Fact;
import dev.skew.rehearse.incident.impact.Topic;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.world.fault.Quantities;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs causes on the first minutes of an incident, to rank them and to fit them to the record. */
public record CauseTrials(Draft draft, long seed, SimulationRunner runner) {

  /** How many causes {@link #rank} tries. */
  public static final int TRIED = 8;

  /** The most runs that {@link #fit} needs. */
  public static final int MAX_RUNS = 6;

  private static final Duration LENGTH = Duration.ofMinutes(6);
  private static final Duration ON_TIME = Duration.ofSeconds(20);
  private static final double MAX_STEP = 3;

  /** From the best. */
  private static final List<Result> ORDER =
      List.of(Result.MATCHES, Result.UNCHECKED, Result.DIFFERS, Result.NOT_REPRODUCED);

  /**
   * The outcome of a cause.
   *
   * @param cause an answer that gives the same replay again
   * @param result the label of a {@link Result}
   */
  public record Trial(String cause, String description, String result, String summary) {}

  /** A run, with how late its impact began and how many times too small it was. */
  private record Run(
      Trial trial, Mechanism fault, Result result, Duration late, double shortfall) {}

  /** Tries the causes that the text suggests. Those that reproduce the symptom come first. */
  public List<Trial> rank() {
    return draft.causes().stream()
        .limit(TRIED)
        .map(each -> CauseChain.parse(each.name()).orElseThrow())
        // Without its lead-up, a slow cause has the same effect within minutes.
        .map(chain -> chain.withLast(Optional.of(Duration.ZERO), Optional.empty()))
        .flatMap(chain -> tried(chain, true).stream())
        .sorted(Comparator.comparing(each -> ORDER.indexOf(each.result)))
        .map(Run::trial)
        .toList();
  }

  /**
   * Finds the lead and the size of the last fault of the draft's cause, unless the user gave them.
   */
  public Trial fit() {
    CauseChain given = draft.impact().chain().orElseThrow().value();
    CauseChain chain = given;
    Run run = run(chain, drafts(chain), false);
    Run best = run;
    double low = 0;
    double high = Double.POSITIVE_INFINITY;
    for (int i = 1; i < MAX_RUNS; i++) {
      Optional<Duration> lead = chain.last().lead();
      if (given.last().lead().isEmpty() && run.late.abs().compareTo(ON_TIME) > 0) {
        Duration moved = lead.orElse(run.fault.leadUp()).plus(run.late);
        lead = Optional.of(Duration.ofSeconds(Math.max(0, moved.toSeconds())));
      }
      Optional<String> size = chain.last().size();
      if (given.last().size().isEmpty() && run.shortfall != 1 && run.fault.size().isPresent()) {
        String unit = run.fault.size().get().replaceAll("[\\d.]", "");
        double now = Double.parseDouble(run.fault.size().get().replace(unit, ""));
        low = run.shortfall > 1 ? now : low;
        high = run.shortfall < 1 ? now : high;
        double step = Math.max(1 / MAX_STEP, Math.min(MAX_STEP, run.shortfall));
        double next = low > 0 && Double.isFinite(high) ? Math.sqrt(low * high) : now * step;
        next = unit.equals("%") ? Math.min(100, next) : Math.max(1, next);
        size =
            next == now
                ? size
                : Optional.of(new BigDecimal(next, new MathContext(3)).toPlainString() + unit);
      }
      CauseChain next = chain.withLast(lead, size);
      Optional<Run> another = next.equals(chain) ? Optional.empty() : tried(next, false);
      if (another.isEmpty()) {
        break;
      }
      chain = next;
      run = another.get();
      best = error(run) < error(best) ? run : best;
    }
    return best.trial;
  }

  /** Empty if the scenario cannot run a cause or a size that the user did not give. */
  private Optional<Run> tried(CauseChain chain, boolean isRough) {
    Drafts drafts;
    try {
      drafts = drafts(chain);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
    return Optional.of(run(chain, drafts, isRough));
  }

  private static double error(Run run) {
    return ORDER.indexOf(run.result) * 100
        + Math.abs(Math.log(run.shortfall))
        + run.late.abs().toSeconds() / 60.0;
  }

  /** The incident with a cause, and the first minutes of it, which a trial runs. */
  private record Drafts(Draft whole, Draft trial) {}

  private Drafts drafts(CauseChain chain) {
    Draft whole = draft.withAnswers(Map.of(Topic.CAUSE, chain.toString()));
    Duration length = LENGTH.plus(whole.mechanism().orElseThrow().buildUp());
    return new Drafts(whole, whole.withAnswers(firstMinutes(length)));
  }

  /** A rough run is not judged by its start, since a fit would correct that. */
  private Run run(CauseChain chain, Drafts drafts, boolean isRough) {
    Draft whole = drafts.whole();
    Draft trial = drafts.trial();
    Mechanism fault = whole.mechanism().orElseThrow();
    RecordedImpact record = trial.recorded().orElseThrow();
    ImpactRecorder recorder =
        new ImpactRecorder(trial.recorded(), Draft.routineEntries(trial.scenario()));
    runner.run(RunRequest.of(trial.scenario().withoutMeasuredExpectations(), seed), recorder);
    ReplayCheck check = ReplayCheck.of(recorder, true, nanos -> "");
    Optional<Observed> seen = recorder.observed();
    boolean hasSize = !differs(check, "size");
    Result result =
        isRough && check.result() == Result.DIFFERS && hasSize && !differs(check, "end")
            ? Result.MATCHES
            : check.result();
    if (result == Result.MATCHES && record.failedShare().isEmpty() && record.latency().isEmpty()) {
      result = Result.UNCHECKED;
    }
    String summary =
        seen.isEmpty() ? "Users are not affected." : "In a trial, " + describe(seen.get()) + ".";
    Optional<String> conflict = whole.conflict();
    result = conflict.isPresent() && seen.isPresent() ? Result.DIFFERS : result;
    boolean isDifferent = check.result() == Result.DIFFERS && result == Result.DIFFERS;
    summary = (isDifferent ? check.summary() : summary) + conflict.map(" "::concat).orElse("");
    String cause = isRough ? chain.last().name() : chain.toString();
    return new Run(
        new Trial(cause, fault.description(), result.label(), summary),
        fault,
        result,
        Duration.ofNanos(seen.map(each -> each.startNanos() - record.startNanos()).orElse(0L)),
        seen.map(each -> hasSize ? 1 : shortfall(record, each)).orElse(MAX_STEP));
  }

  private static boolean differs(ReplayCheck check, String aspect) {
    return check.rows().stream()
        .anyMatch(row -> row.aspect().equals(aspect) && Boolean.FALSE.equals(row.agrees()));
  }

  /** The answers that cut the impact short, and give it the size of its smallest phase. */
  private Map<Topic, String> firstMinutes(Duration most) {
    long start = draft.impact().start().orElseThrow().value();
    long end = draft.impact().end().map(Fact::value).orElse(start + most.toNanos());
    Map<Topic, String> answers = new EnumMap<>(Topic.class);
    answers.put(
        Topic.END,
        Quantities.duration(Collections.min(List.of(most, Duration.ofNanos(end - start)))));
    answers.put(Topic.PHASES, "none");
    var least = draft.impact().leastShare();
    least.ifPresent(share -> answers.put(Topic.SEVERITY, Quantities.share(share)));
    return answers;
  }

  private static double shortfall(RecordedImpact record, Observed seen) {
    if (record.failedShare().isPresent()) {
      return record.failedShare().getAsDouble() / Math.max(0.001, seen.failedShare());
    }
    return seen.medianNanos().isEmpty()
        ? 1 / MAX_STEP
        : (double) record.latency().orElseThrow().toNanos() / seen.medianNanos().getAsLong();
  }

  private static String describe(Observed seen) {
    return seen.failedShare() == 0 && seen.medianNanos().isPresent()
        ? "requests take "
            + Quantities.duration(Duration.ofMillis(seen.medianNanos().getAsLong() / 1_000_000))
        : Quantities.share(Math.rint(1000 * seen.failedShare()) / 1000) + " of the requests fail";
  }
}
