package dev.skew.serve.http.sandbox;

import dev.skew.serve.journal.Database;
import dev.skew.serve.journal.JournalSettings;
import dev.skew.serve.sandbox.BudgetedRunner;
import dev.skew.serve.sandbox.MemoryBudget;
import dev.skew.serve.sandbox.Sandboxes;
import dev.skew.serve.team.DebriefStore;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import org.apache.pekko.actor.typed.ActorSystem;

/** A keeper of debriefs that never runs anything, for tests that only have to construct one. */
public final class IdleKeeper {

  private IdleKeeper() {}

  public static DebriefKeeper of(ActorSystem<?> system) {
    Executor never = task -> {};
    MemoryBudget budget = MemoryBudget.of(system.settings().config().getConfig("skew.limits"));
    return new DebriefKeeper(
        new Sandboxes(system.ignoreRef(), system.ignoreRef(), system.scheduler()),
        new DebriefStore(new Database(JournalSettings.file(Path.of("unused"))), never),
        new DrillReplays(new BudgetedRunner(budget), never),
        () -> true);
  }
}
