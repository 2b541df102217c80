package dev.skew.training.review;

import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.DrillMonitor;
import dev.skew.rehearse.drill.Grade;
import dev.skew.rehearse.drill.Score;
import dev.skew.rehearse.drill.Score.CategoryGrade;
import dev.skew.rehearse.measure.ResponseLog;
import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.Measure;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.simulation.Listeners;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.rehearse.whatif.Fork;
import dev.skew.rehearse.whatif.ForkException;
import dev.skew.rehearse.whatif.MeasureDifference;
import dev.skew.rehearse.whatif.MeasureDifference.Change;
import dev.skew.rehearse.whatif.ServedRequests;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * The impact of an action, measured by replaying the drill without it.
 *
 * @param medals the grades whose medal or value would have differed notably
 * @param measures the measures that would have been notably better or worse, the largest difference
 *     first
 */
public record ActionImpact(
    TimedCommand action, List<Difference> medals, List<MeasureDifference> measures) {

  /** Each action costs a run, so only the first ones are analyzed. */
  private static final int MAX_ACTIONS = 10;

  private static final int MAX_MEASURES = 3;

  /** A smaller relative difference can result from message timing alone. */
  private static final double MIN_RELATIVE_CHANGE = 0.1;

  /** A grade with and without the action. */
  public record Difference(String category, Grade with, Grade without) {

    String label() {
      return new CategoryGrade(category, with).label();
    }

    boolean isNotable() {
      double larger = Math.max(with.value(), without.value());
      return with.medal() != without.medal()
          || (Double.isFinite(larger)
              && Math.abs(with.value() - without.value()) > MIN_RELATIVE_CHANGE * larger);
    }
  }

  public ActionImpact {
    medals = List.copyOf(medals);
    measures = List.copyOf(measures);
  }

  /**
   * Replays a drill once for each responder action, without that action.
   *
   * @param report the report of the actual drill
   * @param played the monitor of the actual drill
   * @param served the requests of the actual drill
   */
  static List<ActionImpact> ofAll(
      SimulationRunner runner,
      RunRequest request,
      DrillLog log,
      Report report,
      DrillMonitor played,
      ServedRequests served) {
    Score score = Score.of(played, report, log);
    List<ActionImpact> impacts = new ArrayList<>();
    for (int i = 0; i < request.commands().size() && impacts.size() < MAX_ACTIONS; i++) {
      TimedCommand action = request.commands().get(i);
      if (action.atNanos() < report.virtualNanos()
          && !log.injections().contains(i)
          && isAction(action)) {
        RunRequest without = without(request, i);
        DrillLog reducedLog = log.withoutCommand(i);
        DrillMonitor monitor = new DrillMonitor(without, reducedLog);
        monitor.keepOpenUntil(Long.MAX_VALUE);
        monitor.reuseUnattendedRunOf(played);
        monitor.reusePagesOf(played);
        ServedRequests servedWithout = new ServedRequests();
        Report other = runner.run(without, new Listeners(List.of(monitor, servedWithout)));
        impacts.add(
            new ActionImpact(
                action,
                medals(score.earned(), Score.of(monitor, other, reducedLog).earned()),
                measures(
                    report,
                    other,
                    served.possibleGainsOver(servedWithout, action.atNanos()),
                    ResponseLog.isScaled(request.scenario()))));
      }
    }
    return impacts;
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
      throw new IllegalStateException("cannot replay without an executed action", e);
    }
  }

  /**
   * Pairs the grades by position; both runs have the same faults, which do not depend on
   * responders.
   */
  private static List<Difference> medals(List<CategoryGrade> with, List<CategoryGrade> without) {
    List<Difference> differences = new ArrayList<>();
    for (int i = 0; i < Math.min(with.size(), without.size()); i++) {
      Difference difference =
          new Difference(with.get(i).category(), with.get(i).mark(), without.get(i).mark());
      if (difference.isNotable()) {
        differences.add(difference);
      }
    }
    return differences;
  }

  /**
   * The action has helped if a measure is worse without it, which needs evidence.
   *
   * @param isSampled whether counts would be those of a sample of the traffic, and are left out
   */
  private static List<MeasureDifference> measures(
      Report with, Report without, Predicate<String> canHelp, boolean isSampled) {
    return MeasureDifference.between(with, without, measure -> true).stream()
        .filter(each -> canHelp.test(each.name()) || each.change() != Change.WORSE)
        .filter(each -> !isSampled || !isCount(each.name()))
        .filter(MeasureDifference::isNotable)
        .filter(each -> each.change() != Change.OTHER)
        .sorted(Comparator.comparingDouble(MeasureDifference::relativeSize).reversed())
        .limit(MAX_MEASURES)
        .toList();
  }

  private static boolean isCount(String measure) {
    return MeasureType.labelled(measure).filter(it -> it.unit() == Measure.Unit.COUNT).isPresent();
  }
}
