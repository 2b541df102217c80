package dev.skew.rehearse.shell;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.shell.session.SingleUserShell;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.rehearse.simulation.RunRequest;
import java.util.List;

/** A small, idle cluster for tests of the shell language. */
public final class Shells {

  private static final String SCENARIO =
      """
      name: idle
      start: 2026-11-01T09:00:00Z
      duration: 5m
      topology:
        nodes:
          - { role: store, count: 3 }
      """;

  private Shells() {}

  public static SingleUserShell open() {
    try {
      RunRequest request = RunRequest.of(ScenarioReader.read("idle.yaml", SCENARIO), 1);
      return new SingleUserShell(request, 20 * SimTime.SECOND, List.of(), RunListener.NONE);
    } catch (ScenarioException e) {
      throw new AssertionError(e);
    }
  }
}
