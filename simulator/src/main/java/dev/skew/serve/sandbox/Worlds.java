package dev.skew.serve.sandbox;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleGroup;
import dev.skew.observe.alert.RulePack;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.runbook.RunbookPack;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TimedCommand;
import dev.skew.rehearse.whatif.Fork;
import dev.skew.rehearse.whatif.ForkException;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/** Makes the worlds of sandboxes from what is stored of them. */
public final class Worlds {

  /** Threads for simulations alone: whoever answers HTTP never waits for one. */
  static final String DISPATCHER = "skew.worlds-dispatcher";

  private final Clock clock;
  private final List<Runbook> runbooks;
  private final Consumer<Firing> pager;
  private final Consumer<String> onOver;

  /**
   * @param clock the machine's
   * @param runbooks a team's own, which lie in each beside those that come with the program
   * @param pager told about once a second what fires in a sandbox that moves; must not wait
   * @param onOver told the id of a sandbox when its run is over; must not wait
   */
  public Worlds(
      Clock clock, List<Runbook> runbooks, Consumer<Firing> pager, Consumer<String> onOver) {
    this.clock = clock;
    this.runbooks = List.copyOf(runbooks);
    this.pager = pager;
    this.onOver = onOver;
  }

  Behavior<WorldActor.Command> behavior(String id, SandboxState state, ActorRef<Long> marks) {
    Plan plan = Objects.requireNonNull(state.plan());
    return WorldActor.create(
        () -> world(plan, state),
        state.pace(),
        state.reachedNanos(),
        clock,
        marks,
        world -> {
          pager.accept(world.firing(id));
          if (world.isOver()) {
            onOver.accept(id);
          }
        });
  }

  private World world(Plan plan, SandboxState state) {
    World world =
        new World(
            request(plan, state),
            state.injections(),
            rules(plan),
            RunbookPack.standardWith(runbooks),
            clock.millis(),
            checkpoint -> {});
    state.handling().ticks().forEach(world.checklists()::tick);
    return world;
  }

  private static RunRequest request(Plan plan, SandboxState state) {
    List<TimedCommand> commands =
        state.commands().stream().map(SandboxState.Given::command).toList();
    return new RunRequest(scenario(plan), plan.seed(), commands, OptionalLong.empty());
  }

  private static Scenario scenario(Plan plan) {
    Plan.Omission omission = plan.omission();
    try {
      Scenario whole = ScenarioReader.read(plan.scenarioFile(), plan.scenarioText());
      RunRequest undisturbed = RunRequest.of(whole, plan.seed());
      return omission.names().isEmpty()
          ? whole
          : Fork.of(undisturbed, omission.atNanos(), List.of(), omission.names())
              .request()
              .scenario();
    } catch (ScenarioException | ForkException e) {
      throw new IllegalStateException("a scenario was stored that cannot be read", e);
    }
  }

  private static List<RuleGroup> rules(Plan plan) {
    if (plan.ruleText().isEmpty()) {
      return RulePack.standard();
    }
    try {
      return RuleFile.read("rules", plan.ruleText(), RuleFile.Dialect.DEFAULT).groups();
    } catch (BadFileException e) {
      throw new IllegalStateException("rules were stored that cannot be read", e);
    }
  }
}
