package dev.skew.serve.sandbox;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.drill.Drills;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.runbook.TeamRunbooks;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.Checkpoint;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.rehearse.whatif.Fork;
import dev.skew.rehearse.whatif.ForkException;
import dev.skew.rehearse.whatif.Takeover;
import dev.skew.training.lesson.Lesson;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/**
 * Creates the runs of sandboxes from their stored state.
 *
 * @param clock the wall clock
 * @param runbooks custom runbooks, in addition to the built-in ones
 * @param alerts receives the alerts of an advancing sandbox about once a second; must not block
 * @param onRunEnded receives the ID of a sandbox whose run has ended; must not block
 */
public record SandboxRunFactory(
    Clock clock,
    List<Runbook> runbooks,
    AlertSink alerts,
    Consumer<String> onRunEnded,
    MemoryBudget budget) {

  /** Reserved for simulations, so that they never block HTTP handlers. */
  static final String DISPATCHER = "skew.worlds-dispatcher";

  public SandboxRunFactory {
    runbooks = List.copyOf(runbooks);
  }

  /** Why this server cannot open a stored sandbox. Parses it, and runs nothing. */
  Optional<SandboxException> problem(SandboxState state) {
    return Optional.ofNullable(state.damage())
        .or(() -> problemOfPlan(state))
        .map(
            reason ->
                new SandboxException(
                    SandboxException.Kind.UNREADABLE,
                    "the sandbox cannot be opened: "
                        + reason
                        + ". Its data is kept until you delete it."));
  }

  private Optional<String> problemOfPlan(SandboxState state) {
    SandboxDefinition plan = state.plan();
    if (plan == null) {
      return Optional.empty();
    }
    try {
      Scenario scenario = scenario(plan);
      MonitoringSetup setup = setup(plan, scenario);
      for (StoredCommand stored : state.commands()) {
        FaultGrammar.parse(stored.command().line());
      }
      return budget.rejectionReason(scenario, setup.rules().groups());
    } catch (FaultSyntaxException e) {
      return Optional.of("a stored command is invalid: " + e.getMessage());
    } catch (RuntimeException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  Behavior<RunProtocol.Command> behavior(
      String id,
      SandboxState state,
      ActorRef<SandboxProtocol.Command> entity,
      SandboxStatus status) {
    SandboxDefinition plan = Objects.requireNonNull(state.plan());
    Consumer<SandboxRun> onProgress =
        run -> {
          // Opening an old sandbox must not send its alerts again.
          if (run.nowNanos() > state.reachedNanos()) {
            alerts.accept(run.firingAlerts(id));
          }
          if (run.isOver()) {
            alerts.onReleased(id);
          }
          if (run.isOver() && state.score() == null && plan.lesson() == null) {
            onRunEnded.accept(id);
          }
        };
    return SandboxRunActor.create(
        new RunSetup(
            () -> request(plan, state),
            (request, checkpoints) -> createRun(plan, state, request, checkpoints),
            state,
            entity,
            status,
            onProgress),
        budget,
        clock);
  }

  private SandboxRun createRun(
      SandboxDefinition plan,
      SandboxState state,
      RunRequest request,
      Consumer<Checkpoint> checkpoints) {
    MonitoringSetup setup = setup(plan, request.scenario());
    SandboxRun run =
        new SandboxRun(
            request, state.injections(), setup, runbooksWith(setup), clock.millis(), checkpoints);
    state.handling().ticks().forEach(run.checklists()::tick);
    state.handling().shells().typed().forEach(run.checklists()::add);
    if (plan.isDrill()) {
      resumeDrill(run, request, state);
    }
    return run;
  }

  /** The sandbox's own runbooks replace the server's by name. */
  private List<Runbook> runbooksWith(MonitoringSetup setup) {
    try {
      List<Runbook> own = TeamRunbooks.read(setup.files().runbooks(), setup.alerting().alerts());
      return RunbookPack.standardWith(Stream.concat(runbooks.stream(), own.stream()).toList());
    } catch (BadFileException e) {
      throw new IllegalStateException("a stored runbook is invalid: " + e.getMessage(), e);
    }
  }

  /** A replay must end where the drill ended before, which depends on the claims. */
  private static void resumeDrill(SandboxRun run, RunRequest request, SandboxState state) {
    run.endWhenResolved();
    run.drill().keepOpenUntil(state.reachedNanos());
    state.handling().claims(request.scenario()).forEach(run.drill()::onClaim);
  }

  private static RunRequest request(SandboxDefinition plan, SandboxState state) {
    List<TimedCommand> commands = state.commands().stream().map(StoredCommand::command).toList();
    RunRequest request =
        new RunRequest(scenario(plan), plan.seed(), commands, OptionalLong.empty());
    if (plan.lesson() != null) {
      return Lesson.extend(request);
    }
    return plan.isDrill() ? Drills.request(request) : request;
  }

  private static Scenario scenario(SandboxDefinition plan) {
    SandboxDefinition.Omission omission = plan.omission();
    try {
      Scenario full =
          ScenarioReader.read(plan.scenarioFile(), plan.scenarioText(), Model.of(plan.model()));
      RunRequest baseline = RunRequest.of(full, plan.seed());
      Scenario forked =
          omission.names().isEmpty()
              ? full
              : Fork.scenarioWithout(baseline, omission.atNanos(), omission.names());
      return plan.monitoring().applyTo(Takeover.without(forked, omission.steps()));
    } catch (BadFileException e) {
      throw new IllegalStateException("the stored profile is invalid: " + e.getMessage(), e);
    } catch (ScenarioException | ForkException e) {
      throw new IllegalStateException("the stored scenario is invalid: " + e.getMessage(), e);
    }
  }

  private static MonitoringSetup setup(SandboxDefinition plan, Scenario scenario) {
    MonitoringFiles files = plan.monitoring();
    try {
      return (files.rules().isEmpty() ? files.withRules(plan.builtInRules()) : files)
          .read(scenario);
    } catch (BadFileException e) {
      throw new IllegalStateException("the stored rules are invalid: " + e.getMessage(), e);
    }
  }
}
