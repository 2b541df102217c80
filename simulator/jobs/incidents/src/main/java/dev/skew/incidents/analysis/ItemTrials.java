package dev.skew.incidents.analysis;

import dev.skew.alerts.coverage.PresumedPages;
import dev.skew.incidents.document.Incident;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.input.BadInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs the action items of one request. A single item shares its run with the regression check. */
final class ItemTrials {

  private final ActionItems replay;
  private final List<String> items;
  private final SimulationRunner runner;
  private @Nullable MonitoredRun withAllItems;

  ItemTrials(ActionItems replay, List<String> items, SimulationRunner runner) {
    this.replay = replay;
    this.items = items;
    this.runner = runner;
  }

  static int runs(List<String> items, boolean savesCheck) {
    int compared = items.isEmpty() ? 0 : 1 + items.size();
    return savesCheck && items.size() != 1 ? compared + 1 : compared;
  }

  String regressionCheck() {
    try {
      return replay.regressionCheck(items, run(items));
    } catch (UntestableItemException e) {
      throw new BadInputException(String.valueOf(e.getMessage()));
    }
  }

  /** Compares each item with the replay as it happened. */
  WhatIf compare(Incident incident) {
    MonitoredRun base = asItHappened();
    List<ActionItems.Outcome> outcomes = replay.compare(items, base, this::run);
    Check check = Check.of(incident.document(), base);
    String verdicts =
        outcomes.stream()
            .skip(1)
            .map(each -> each.item() + ": " + each.verdict() + ".")
            .collect(Collectors.joining(" "));
    List<String> warnings = new ArrayList<>(base.warnings());
    PresumedPages.note(replay.alerting(), incident.scenario()).ifPresent(warnings::add);
    return new WhatIf(
        base.report().seed(),
        check.qualify(verdicts),
        check,
        0,
        incident.document().duration(),
        List.of(),
        List.of(),
        List.of(),
        warnings,
        outcomes);
  }

  private MonitoredRun asItHappened() {
    try {
      return run(List.of());
    } catch (UntestableItemException e) {
      throw new BadInputException(String.valueOf(e.getMessage()));
    }
  }

  private MonitoredRun run(List<String> applied) {
    if (!applied.equals(items)) {
      return replay.run(applied, runner);
    }
    if (withAllItems == null) {
      withAllItems = replay.run(items, runner);
    }
    return withAllItems;
  }
}
