package dev.skew.training.lesson;

import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The reference of a lesson, which simulates each answer when it is first needed. It holds nothing
 * of a run, so the learners of a lesson can share it.
 */
public final class Rehearsals implements Reference {

  private static final int MAX_FORECASTS = 64;

  /** What decides whether the effect of a step will show. */
  private record Situation(List<LessonState.Start> starts, List<Change> changes) {}

  private final Lesson lesson;
  private final Scenario scenario;
  private final AlertingConfig alerting;
  private final List<Runbook> runbooks;
  private final Map<Situation, Boolean> forecasts = new ConcurrentHashMap<>();
  private volatile @Nullable List<List<Expected>> steps;

  /**
   * @param scenario the scenario, as {@link Lesson#extend} leaves it
   */
  public Rehearsals(
      Lesson lesson, Scenario scenario, AlertingConfig alerting, List<Runbook> runbooks) {
    this.lesson = lesson;
    this.scenario = scenario;
    this.alerting = alerting;
    this.runbooks = runbooks;
  }

  @Override
  public Optional<List<Expected>> of(int step) {
    List<List<Expected>> known = steps;
    if (known == null) {
      try (SingleUserShell sandbox = open(lesson.setup(), lesson.startNanos())) {
        known = new Rehearsal(lesson, sandbox, lesson.initialState(), NONE).playSteps();
      }
      steps = known;
    }
    return Optional.of(known.get(step - 1));
  }

  @Override
  public boolean passesByWaiting(LessonState state, LessonRun run) {
    List<Change> changes = run.changesFrom(0).stream().filter(Change::altersSystem).toList();
    Situation situation = new Situation(state.starts(), changes);
    Boolean passes = forecasts.get(situation);
    if (passes == null) {
      try (SingleUserShell sandbox = open(run.commands(), run.nowNanos())) {
        Reference withoutForecasts = step -> of(step); // A failed wait looks for slips itself.
        passes = new Rehearsal(lesson, sandbox, state, withoutForecasts).passesByWaiting();
      }
      if (forecasts.size() >= MAX_FORECASTS) {
        forecasts.clear();
      }
      forecasts.put(situation, passes);
    }
    return passes;
  }

  private SingleUserShell open(List<TimedCommand> commands, long atNanos) {
    RunRequest request =
        new RunRequest(scenario, lesson.seed(), commands, OptionalLong.of(Lesson.LENGTH.toNanos()));
    return new SingleUserShell(request, atNanos, runbooks, alerting, RunListener.NONE);
  }
}
