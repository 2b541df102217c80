package dev.skew.rehearse.shell.session;

import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.runbook.Runbook;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.interpreter.Shell;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A run with a single user's shell. Virtual time advances only while a tool waits. */
public final class SingleUserShell implements AutoCloseable {

  private static final String OWNER = "oncall";

  private final Bastion bastion;

  /**
   * Runs to the given time and opens the shell.
   *
   * @param listener receives progress
   */
  public SingleUserShell(
      RunRequest request, long atNanos, List<Runbook> runbooks, RunListener listener) {
    this(
        request, atNanos, runbooks, AlertingConfig.of(request.scenario().builtInRules()), listener);
  }

  /** Runs to the given time with the given rules and routing, and opens the shell. */
  public SingleUserShell(
      RunRequest request,
      long atNanos,
      List<Runbook> runbooks,
      AlertingConfig alerting,
      RunListener listener) {
    this.bastion = new Bastion(request, runbooks, alerting, listener);
    bastion.advanceTo(atNanos);
  }

  public Shell shell() {
    return bastion.shellOf(OWNER);
  }

  /** The alerts and notifications so far, with silences applied. */
  public AlertHistory alerts() {
    return bastion.alerts(run().nowNanos());
  }

  public Bastion bastion() {
    return bastion;
  }

  public Run run() {
    return bastion.run();
  }

  /** Runs a command line to completion, including its actions. */
  public ShellAnswer type(String line) {
    return type(line, soFar -> true);
  }

  /**
   * Runs a command line for a terminal, which can interrupt it.
   *
   * @param shouldContinue called with the output so far before each wait; false interrupts the line
   */
  public ShellAnswer type(String line, Predicate<ShellAnswer> shouldContinue) {
    List<ShellAnswer> answers = new ArrayList<>();
    shell().cancel();
    bastion.type(OWNER, run().nowNanos(), line, (act, number) -> true, answers::add);
    while (answers.isEmpty()) {
      if (shell().isBusy()
          && bastion.nextNanos() > run().nowNanos()
          && !shouldContinue.test(shell().output())) {
        bastion.cancel(OWNER);
      } else {
        bastion.runNextStep();
      }
    }
    return answers.get(0);
  }

  @Override
  public void close() {
    bastion.close();
  }
}
