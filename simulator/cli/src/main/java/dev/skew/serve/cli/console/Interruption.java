package dev.skew.serve.cli.console;

/** Remembers the first Ctrl-C, from {@link #expect} until it is closed. */
public final class Interruption implements AutoCloseable {
  private final Interrupts interrupts;
  private final Console console;
  private volatile boolean isRequested;
  private Runnable removeHandler = () -> {};

  public Interruption(Interrupts interrupts, Console console) {
    this.interrupts = interrupts;
    this.console = console;
  }

  /**
   * Keeps the first Ctrl-C from ending the process.
   *
   * @param reaction tells the user what the command does instead
   */
  public void expect(String reaction) {
    removeHandler =
        interrupts.onNext(
            () -> {
              console.clearLive();
              console.err().println(reaction + "; press Ctrl-C again to exit at once");
              isRequested = true;
            });
  }

  public boolean isRequested() {
    return isRequested;
  }

  @Override
  public void close() {
    removeHandler.run();
  }
}
