package dev.skew.rehearse.review;

import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.DrillWatch;
import dev.skew.rehearse.drill.Mark;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.Score.Earned;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.rehearse.whatif.Fork;
import dev.skew.rehearse.whatif.ForkException;
import dev.skew.rehearse.whatif.MeasureDifference;
import dev.skew.rehearse.whatif.MeasureDifference.Change;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What an act was worth: how the same drill ends without it.
 *
 * @param medals that would have been others, or earned notably sooner or later
 * @param measures that would have been notably better or worse, the largest difference first
 */
public record Worth(TimedCommand act, List<Difference> medals, List<MeasureDifference> measures) {

  /** Each costs a run; whoever does more wants to know of the first ones. */
  private static final int MOST_ACTS = 10;

  private static final int MOST_MEASURES = 3;

  /** Less than this is what a message that takes another way brings about. */
  private static final double NOTABLE = 0.1;

  /** A medal as it was, and as it would have been. */
  public record Difference(String what, Mark with, Mark without) {

    String label() {
      return new Earned(what, with).label();
    }

    boolean isNotable() {
      double larger = Math.max(with.value(), without.value());
      return with.medal() != without.medal()
          || (Double.isFinite(larger)
              && Math.abs(with.value() - without.value()) > NOTABLE * larger);
    }
  }

  public Worth {
    medals = List.copyOf(medals);
    measures = List.copyOf(measures);
  }

  /**
   * Lives through a drill once more for each act of people on call, without that act.
   *
   * @param report of the drill as it was
   * @param played its watch
   */
  static List<Worth> ofAll(
      SimulationRunner runner, RunRequest request, DrillLog log, Report report, DrillWatch played) {
    Score score = Score.of(played, report, log);
    List<Worth> worths = new ArrayList<>();
    for (int i = 0; i < request.commands().size() && worths.size() < MOST_ACTS; i++) {
      TimedCommand act = request.commands().get(i);
      if (act.atNanos() < report.virtualNanos() && !log.injections().contains(i) && isAction(act)) {
        RunRequest without = without(request, i);
        DrillLog said = log.withoutCommand(i);
        DrillWatch watch = new DrillWatch(without, said);
        watch.keepOpenUntil(Long.MAX_VALUE);
        watch.reuseUnattendedRunOf(played);
        Report other = runner.run(without, watch);
        worths.add(
            new Worth(
                act,
                medals(score.earned(), Score.of(watch, other, said).earned()),
                measures(report, other)));
      }
    }
    return worths;
  }

  private static boolean isAction(TimedCommand command) {
    try {
      return !FaultGrammar.parse(command.line()).steps().stream()
          .allMatch(step -> step.command().fault().isTelemetryOnly());
    } catch (FaultSyntaxException e) {
      return true;
    }
  }

  private static RunRequest without(RunRequest request, int number) {
    long atNanos = request.commands().get(number).atNanos();
    try {
      return Fork.of(request, atNanos, List.of(), List.of(Run.commandId(number))).request();
    } catch (ForkException e) {
      throw new IllegalStateException("an act that was done cannot be left out", e);
    }
  }

  /** Both have the same faults, for those do not depend on what people on call do. */
  private static List<Difference> medals(List<Earned> with, List<Earned> without) {
    List<Difference> differences = new ArrayList<>();
    for (int i = 0; i < Math.min(with.size(), without.size()); i++) {
      Difference difference =
          new Difference(with.get(i).what(), with.get(i).mark(), without.get(i).mark());
      if (difference.isNotable()) {
        differences.add(difference);
      }
    }
    return differences;
  }

  private static List<MeasureDifference> measures(Report with, Report without) {
    return MeasureDifference.between(with, without).stream()
        .filter(MeasureDifference::isNotable)
        .filter(each -> each.change() != Change.OTHER)
        .sorted(Comparator.comparingDouble(MeasureDifference::share).reversed())
        .limit(MOST_MEASURES)
        .toList();
  }
}
