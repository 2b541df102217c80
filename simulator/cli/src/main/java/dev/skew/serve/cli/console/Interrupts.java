package dev.skew.serve.cli.console;

import java.util.concurrent.atomic.AtomicBoolean;
import org.jline.utils.Signals;

/** Lets a command react to Ctrl-C instead of ending. */
public interface Interrupts {
  /**
   * Runs a handler on the next Ctrl-C, on any thread. A further one ends the process.
   *
   * @return removes the handler
   */
  Runnable onNext(Runnable handler);

  /**
   * Handles SIGINT. A shutdown hook would not do, because the JVM ignores signals while one runs.
   */
  static Runnable onSignal(Runnable handler) {
    AtomicBoolean isRepeated = new AtomicBoolean();
    Object previous =
        Signals.register(
            "INT",
            () -> {
              if (isRepeated.getAndSet(true)) {
                Runtime.getRuntime().exit(ExitCode.INTERRUPTED);
              }
              handler.run();
            });
    return () -> Signals.unregister("INT", previous);
  }
}
