package dev.skew.serve.cli;

import dev.skew.kernel.EventQueue;
import dev.skew.kernel.Trace;
import dev.skew.kernel.pekko.VirtualActorSystem;
import dev.skew.rehearse.simulation.SimulationRunner;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Initializes Pekko on another thread while the command line and the scenario are parsed. */
final class Preloader {
  private static final Set<String> COMMANDS = Set.of("run", "query", "sql", "dashboard", "replay");

  private Preloader() {}

  /** Starts preloading if the command simulates. The returned runner waits for it to finish. */
  static SimulationRunner before(SimulationRunner runner, String... arguments) {
    if (arguments.length == 0 || !COMMANDS.contains(arguments[0])) {
      return runner;
    }
    CompletableFuture<Void> loaded = CompletableFuture.runAsync(Preloader::load);
    return (request, listener) -> {
      loaded.join();
      return runner.run(request, listener);
    };
  }

  private static void load() {
    EventQueue queue = new EventQueue();
    VirtualActorSystem.create(queue, new Trace(queue), VirtualActorSystem.Options.named("preload"))
        .close();
  }
}
