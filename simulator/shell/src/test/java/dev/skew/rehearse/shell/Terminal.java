package dev.skew.rehearse.shell;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.TraceEvent;
import dev.skew.kernel.TraceListener;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.world.fault.nemesis.FaultEvent;
import dev.skew.world.host.DamageEvent;
import dev.skew.world.host.DamageReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A shell, 20 seconds into a run, that shows what its last line has recorded. */
public final class Terminal implements AutoCloseable {
  private final List<TraceEvent> events = new ArrayList<>();
  private final SingleUserShell shell;

  /**
   * @param keys of the scenario, besides its name and duration
   */
  public Terminal(String keys) {
    RunListener listener =
        new RunListener() {
          @Override
          public Optional<TraceListener> traceListener() {
            return Optional.of(
                (atNanos, event) -> {
                  if (event instanceof DamageEvent || event instanceof FaultEvent.Injected) {
                    events.add(event);
                  }
                });
          }
        };
    RunRequest request = RunRequest.of(TestScenarios.read("name: t\nduration: 1h\n" + keys), 1);
    shell = new SingleUserShell(request, 20 * SimTime.SECOND, List.of(), listener);
  }

  public ShellAnswer type(String line) {
    events.clear();
    return shell.type(line);
  }

  public String text(String line) {
    return type(line).text();
  }

  public List<DamageEvent> damage() {
    return events.stream()
        .filter(DamageEvent.class::isInstance)
        .map(DamageEvent.class::cast)
        .toList();
  }

  /** The effect of the last line, as {@code changes.txt} names it. */
  public String effect(ShellAnswer answer) {
    boolean hasActed =
        events.stream()
            .anyMatch(
                each ->
                    each instanceof FaultEvent.Injected action
                        && !(action.command().fault() instanceof DamageReport));
    boolean hasSucceeded = answer.exitCode() == 0;
    if (damage().stream().anyMatch(DamageEvent::isSerious)) {
      return hasActed && hasSucceeded ? "damages" : hasActed || hasSucceeded ? "pretends" : "harms";
    }
    if (!damage().isEmpty()) {
      return "wastes";
    }
    return hasActed ? (hasSucceeded ? "changes" : "fails") : hasSucceeded ? "same" : "refused";
  }

  @Override
  public void close() {
    shell.close();
  }
}
