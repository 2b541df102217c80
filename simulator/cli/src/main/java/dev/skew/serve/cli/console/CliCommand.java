package dev.skew.serve.cli.console;

import java.util.concurrent.Callable;

/** A command of the command line. Its result is an {@link ExitCode}. */
@SuppressWarnings("NullAway.Init") // set by bind before the command is parsed
public abstract class CliCommand implements Callable<Integer> {

  protected Services services;
  protected Console console;

  public final CliCommand bind(Services services, Console console) {
    this.services = services;
    this.console = console;
    return this;
  }
}
